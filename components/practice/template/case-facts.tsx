// The interviewer's question. A narrow screen has its main facts, and the whole of it one press away.
import type { ReactNode } from 'react';
import type { AnswerTemplate } from '#lib/practice/template/template.ts';
import { withUnits } from '#lib/units.ts';

export function CaseFacts({ brief, prompt }: Pick<AnswerTemplate, 'brief' | 'prompt'>): ReactNode {
  return (
    <>
      <details className="group -mt-1.5 mb-1.5 text-sm/[1.35] lg:hidden">
        <summary className="block min-h-11 cursor-pointer content-center text-muted">
          <span>{withUnits(brief)} </span>
          <span className="whitespace-nowrap text-accent group-open:hidden">Whole case</span>
          <span className="hidden text-accent group-open:inline">Less</span>
        </summary>
        <p className="mt-1 mb-2 border-l-2 border-line pl-3">{prompt}</p>
      </details>
      <p className="mb-4 font-serif text-[1.0625rem]/[1.4] max-lg:hidden">{prompt}</p>
    </>
  );
}
