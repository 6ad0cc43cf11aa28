// The answer from memory, and then each built sentence beside what the learner recalled of it.
import type { ReactNode } from 'react';
import { Question } from '#components/question/question.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { alignedRecall, wordsAround } from '#lib/practice/template/recall.ts';
import type { AnswerTemplate, Filling } from '#lib/practice/template/template.ts';
import { ownWordsClass } from '../interview/step.tsx';
import { RightWords, Sentence } from '../whole-answer.tsx';
import { BuiltAnswer } from './built-answer.tsx';

/** `children` is the field. */
type Props = { template: AnswerTemplate; filling: Filling; children: ReactNode };

export function Recall({ template: { points, prompt }, filling, children }: Props): ReactNode {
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

function Row({ recalled, children }: { recalled: string; children: ReactNode }): ReactNode {
  return (
    <div className="grid gap-x-8 gap-y-1.5 border-t border-line py-3 first:border-0 sm:grid-cols-2">
      <dt className={ownWordsClass}>{children}</dt>
      <dd className="border-l-2 border-line pl-3 text-[0.9375rem] whitespace-pre-wrap wrap-anywhere">
        <span className="text-muted">{recalled ? 'You said: ' : 'No matching words found.'}</span>
        {recalled}
      </dd>
    </div>
  );
}

export function Comparison({ filling, recalled }: { filling: Filling; recalled: string }): ReactNode {
  const sentences = filling.answer.paragraphs.flat();
  const { beside, rest } = alignedRecall(sentences.map(wordsAround), recalled);
  return (
    <Question title="Compare the bold parts">
      <p className="mt-1 mb-3 text-sm text-muted">
        Your words are only sorted, not judged. Did you say the same thing?
      </p>
      <dl className="raised-sheet py-1 sm:py-4">
        {sentences.map((parts, at) => (
          <Row key={at} recalled={beside[at]!}>
            <Sentence
              parts={parts}
              show={(blank) => (
                <span className="font-[620]">
                  <RightWords blank={blank} />
                </span>
              )}
            />
          </Row>
        ))}
        {rest && (
          <Row recalled={rest}>
            <span className="font-sans text-[0.9375rem] text-muted">Your other words</span>
          </Row>
        )}
      </dl>
    </Question>
  );
}
