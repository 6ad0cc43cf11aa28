// Marks what the reader decided about an option, not whether the option is true. Only a choice gets a tick or a cross.
import type { ReactNode } from 'react';
import { Verdict, verdictTint } from '#components/ui/verdict.tsx';

type Decision = { readonly right: boolean; readonly chosen: boolean };

/** Where `several` options can be chosen, leaving one empty is a decision too. */
export function OptionVerdict({ right, chosen, several = false }: Decision & { several?: boolean }): ReactNode {
  if (chosen) {
    return (
      <Verdict right={right} className="block text-sm">
        {right ? 'Right' : 'Wrong'}, your answer
      </Verdict>
    );
  }
  if (!right) return several && <span className="block text-sm text-muted">Rightly left empty</span>;
  if (several) return <b className="block text-sm font-[600] text-wrong">You missed this one</b>;
  return <b className="block text-sm font-[600]">The right answer</b>;
}

/** A right option that was not chosen is outlined, since green would look like a success. */
export function optionTint({ right, chosen }: Decision): string {
  if (chosen) return verdictTint(right);
  return right ? 'outline-1 -outline-offset-1 outline-ink outline-dashed' : '';
}
