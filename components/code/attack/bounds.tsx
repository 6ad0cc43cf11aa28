// What held in an attack, and the bounds that this rests on.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Goal } from '#lib/code/question.ts';
import { byGuarantee, type Checked } from './findings.ts';
import { guaranteeWords, troublesText } from './words.ts';

export function GuaranteeList({ goals }: { goals: readonly Goal[] }): ReactNode {
  return (
    <ul>
      {byGuarantee(goals).map(([guarantee, own]) => (
        <li key={guarantee} className="border-b border-line py-2">
          <span className="block font-medium">{guaranteeWords[guarantee].held}</span>
          <span className="text-sm text-muted">with {troublesText(own.map(({ trouble }) => trouble))}</span>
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
