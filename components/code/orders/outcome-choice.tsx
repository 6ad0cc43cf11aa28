// What the deciding statement may do. The choices take the place of the sessions' buttons, so a tap only selects one:
// a learner who taps quickly must not answer by accident.
import type { ReactNode } from 'react';
import { keyOf } from '#components/ui/shortcut.ts';
import type { LiveOrder } from './use-order.ts';

const choiceClass =
  'relative flex min-h-11 items-center rounded-[3px] border border-muted px-2 text-sm/[1.125rem] outline-accent hover:border-ink ' +
  'has-checked:border-accent has-checked:bg-accent-soft has-checked:shadow-[inset_3px_0_var(--accent)] has-focus-visible:outline-2 forced-colors:has-checked:outline-2';

export function OutcomeChoice({ order: { question, choose, check } }: { order: LiveOrder }): ReactNode {
  if (!question) return null;
  const { session, sql } = question.step[question.about]!;
  return (
    <fieldset aria-label={`What does ${session}’s ${sql} do?`} className="col-span-2 grid min-w-0 grid-cols-2 gap-1">
      {question.choices.map((words, at) => (
        <label key={words} className={choiceClass}>
          <input
            type="radio"
            name="outcome"
            checked={question.guess === at}
            onChange={() => choose(at)}
            onKeyDown={(event) => {
              if (keyOf(event.nativeEvent) !== 'Enter') return;
              // Otherwise this Enter also presses the button that takes the focus.
              event.preventDefault();
              check();
            }}
            className="absolute inset-0 size-full cursor-pointer opacity-0"
          />
          {words}
        </label>
      ))}
    </fieldset>
  );
}
