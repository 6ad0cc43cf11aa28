// The sentence for one step of a story. All sentences share one cell, so that the buttons below stay where they are.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';

type Props = { readonly steps: readonly { readonly words: string }[]; readonly at: number; readonly isBroken: boolean };

export function StepSentence({ steps, at, isBroken }: Props): ReactNode {
  const cell = 'col-start-1 row-start-1 border-l-[3px] pl-3 font-medium';
  const verdict = isBroken ? 'border-broken' : 'border-held';
  return (
    <div className="grid">
      {steps.map(({ words }, place) => (
        <p key={place} aria-hidden="true" className={`${cell} invisible`}>
          <InlineCode text={words} />
        </p>
      ))}
      <p role="status" data-frame={at} className={`${cell} ${at === steps.length - 1 ? verdict : 'border-line'}`}>
        <InlineCode text={steps[at]?.words ?? ''} />
      </p>
    </div>
  );
}
