// Whole programs to choose from, so that an exercise can be finished without typing.
import { Fragment, type ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Exercise } from '#lib/code/exercise.ts';
import { shownOrder } from '#lib/quiz/quiz.ts';

type Props = {
  readonly exercise: Pick<Exercise, 'id' | 'repairs' | 'source'>;
  readonly chosen: string;
  /** What the learner has typed, where there is an editor. */
  readonly own?: string | null;
  readonly onChoose: (text: string) => void;
};

/** Below a desktop's width they are tiles in two columns, which leaves room for the code. */
const choiceClass =
  'relative flex min-h-11.5 flex-1 items-center gap-3 border-line px-2 -outline-offset-2 outline-accent lg:border-b lg:py-2.5 ' +
  'max-lg:rounded-[3px] max-lg:border max-lg:py-1 max-lg:text-sm/[1.125rem] max-lg:has-checked:border-accent max-lg:has-checked:bg-accent-soft ' +
  'max-lg:has-checked:shadow-[inset_3px_0_var(--accent)] max-lg:has-focus-visible:outline-2 max-lg:forced-colors:has-checked:outline-2';

export function RepairChoice({
  exercise: { id, repairs, source: given },
  chosen,
  own = null,
  onChoose,
}: Props): ReactNode {
  const choice = (label: string, text: string): ReactNode => (
    <label className={choiceClass}>
      <input
        type="radio"
        name="repair"
        checked={text === chosen}
        onChange={() => onChoose(text)}
        className="shrink-0 accent-accent max-lg:absolute max-lg:inset-0 max-lg:size-full max-lg:opacity-0 lg:size-4"
      />
      <span>
        <InlineCode text={label} />
      </span>
    </label>
  );
  const shown = shownOrder({ id: `${id} repairs`, kind: 'single', options: repairs }).flatMap(
    (at) => repairs[at] ?? [],
  );
  return (
    <fieldset aria-label="Changes" className="grid min-w-0 max-lg:grid-cols-2 max-lg:gap-1">
      {shown.map(({ label, source: text }) => (
        <Fragment key={label}>{choice(label, text)}</Fragment>
      ))}
      {/* One place for both, so that the editor does not move at the first key. */}
      {own === null ? choice('No change', given) : choice('Your own code', own)}
    </fieldset>
  );
}
