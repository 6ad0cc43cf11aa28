// What held in an attack, and the bounds that this rests on.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Checked, Goal } from '#lib/code/question.ts';
import { byGuarantee, guaranteeWords, troublesText } from '#lib/code/verdict/guarantee-words.ts';

export function GuaranteeList({ goals }: { goals: readonly Goal[] }): ReactNode {
  return (
    <ul>
      {byGuarantee(goals).map(([guarantee, own]) => (
        <li key={guarantee} className="border-b border-line py-2">
          <span className="block font-medium">{guaranteeWords[guarantee].held}</span>
          <span className="text-sm text-muted">with {troublesText(own)}</span>
        </li>
      ))}
    </ul>
  );
}

export function Bounds({ outcome }: { outcome: Checked }): ReactNode {
  return (
    <ul aria-label="Bounds" data-bounds="" className="mt-3 space-y-1 text-sm text-muted">
      {outcome.bounds.map((sentence) => (
        <li key={sentence}>
          <InlineCode text={sentence} />
        </li>
      ))}
    </ul>
  );
}
