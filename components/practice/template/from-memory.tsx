// The built answer from memory, and the verdict on it.
import type { ReactNode } from 'react';
import { Question } from '#components/question/question.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { AnswerTemplate, Filling } from '#lib/practice/template/template.ts';
import type { ShownVerdict } from '#lib/practice/verdict/rows.ts';
import { Said } from '../interview/follow-up.tsx';
import { Verdict } from '../interview/verdict.tsx';
import { BuiltAnswer } from './built-answer.tsx';

/** `children` is the field. */
type Props = { template: AnswerTemplate; filling: Filling; children: ReactNode };

export function FromMemory({ template: { points, prompt }, filling, children }: Props): ReactNode {
  const cues = filling.asked.flatMap(({ blank }) => points.find(({ id }) => blank.points.includes(id))?.label ?? []);
  return (
    <div className="template-columns">
      <Question title="Say it from memory">
        <ul aria-label="What to cover" className="mt-2 -mb-3 list-disc pl-5 text-sm text-muted">
          {['Your tool, and why', ...cues].map((cue) => (
            <li key={cue}>
              <InlineCode text={cue} />
            </li>
          ))}
        </ul>
        {children}
      </Question>
      <div>
        <Fold heading="Show the words" note={null} style={{ margin: 0 }}>
          <BuiltAnswer filling={filling} />
        </Fold>
        <p className="mt-3 text-sm text-muted lg:text-[0.9375rem]/normal">{prompt}</p>
      </div>
    </div>
  );
}

/** `recalled` is empty if it was only said aloud. The server gives the `verdict`, once it has the words. */
type ResultProps = { filling: Filling; recalled: string; verdict: ShownVerdict | undefined };

export function FromMemoryResult({ filling, recalled, verdict }: ResultProps): ReactNode {
  const basis = recalled
    ? 'The site has not heard your words yet.'
    : 'You said it aloud, so the site has no words to judge.';
  const shown = verdict ?? { heading: 'Compare with what you said', basis, rows: [] };
  return (
    <div className="max-w-[46rem]">
      <Verdict key={shown.rows.length} {...shown} />
      {recalled && (
        <Fold heading="All that you said" note={null} open={!verdict} style={{ margin: 0 }}>
          <div className="pb-3">
            <Said reply={recalled} />
          </div>
        </Fold>
      )}
      <Fold heading="The answer that you built" note={null} open={!verdict} style={{ margin: 0 }}>
        <BuiltAnswer filling={filling} />
      </Fold>
    </div>
  );
}
