// The learner says the built answer from memory.
import type { ReactNode } from 'react';
import { Question } from '#components/question/question.tsx';
import { Fold } from '#components/ui/fold.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { AnswerTemplate, Filling } from '#lib/practice/template/template.ts';
import { BuiltAnswer } from './built-answer.tsx';
import type { RecalledTries } from './use-tries.ts';

/** `children` is the field. */
type Props = { template: AnswerTemplate; filling: Filling; tries: RecalledTries; children: ReactNode };

export function FromMemory({ template: { points, asks, prompt }, filling, tries, children }: Props): ReactNode {
  const cues = points.filter(({ id }) => filling.asked.some(({ blank }) => blank.points.includes(id)));
  const hasToolCue = filling.asked.slice(0, 2).some(({ blank }) => blank.points.length > 0);
  const isAgain = tries.text !== undefined;
  return (
    <div className="template-columns">
      <Question title={isAgain ? 'Say it from memory again' : 'Say it from memory'}>
        <p className="mt-1 font-serif text-[1.0625rem]/snug sm:mt-3 sm:text-xl/snug">{`“${asks}”`}</p>
        <p className="mt-2 text-sm text-muted sm:mt-5 sm:text-base">
          {hasToolCue ? 'Type or say an answer that covers:' : 'Say which tool you’d use and why, and cover:'}
        </p>
        <ul
          aria-label="What to cover"
          className="mt-0.5 -mb-1 list-disc pl-5 text-sm sm:mt-1 sm:mb-0 sm:space-y-1 sm:text-base"
        >
          {cues.map(({ id, label }) => (
            <li key={id}>
              <InlineCode text={label} />
              {tries.now[id] === false && <b className="font-[600] text-wrong"> (missed last time)</b>}
            </li>
          ))}
        </ul>
        {children}
      </Question>
      <div>
        <Fold heading="Show the whole case" style={{ margin: 0 }}>
          <p className="pb-3 font-serif text-[1.0625rem]/[1.4]">{prompt}</p>
        </Fold>
        <Fold heading="Show the answer that you built" style={{ margin: 0 }}>
          <BuiltAnswer filling={filling} />
        </Fold>
      </div>
    </div>
  );
}
