// The learner says the built answer from memory.
import type { ReactNode } from 'react';
import { Question } from '#components/question/question.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { AnswerTemplate, Filling } from '#lib/practice/template/template.ts';
import { BuiltAnswer } from './built-answer.tsx';

/** `children` is the field. */
type Props = { template: AnswerTemplate; filling: Filling; children: ReactNode };

export function FromMemory({ template: { points, prompt }, filling, children }: Props): ReactNode {
  const cues = filling.asked.flatMap(({ blank }) => points.find(({ id }) => blank.points.includes(id))?.label ?? []);
  return (
    <div className="template-columns">
      <Question title="Say it from memory">
        <p className="mt-1.5 text-sm">Type your answer, or say it aloud against the clock. Cover these:</p>
        <ul aria-label="What to cover" className="mt-1 -mb-3 list-disc pl-5 text-sm text-muted">
          {['Your tool, and why', ...cues].map((cue) => (
            <li key={cue}>
              <InlineCode text={cue} />
            </li>
          ))}
        </ul>
        {children}
      </Question>
      <div>
        <p className="mb-3 text-sm text-muted lg:text-[0.9375rem]/normal">{prompt}</p>
        <Fold heading="Show the answer that you built" style={{ margin: 0 }}>
          <BuiltAnswer filling={filling} />
        </Fold>
      </div>
    </div>
  );
}
