// A short question that settles a doubt. The options stay in place after the pick, so the focus does too.
import { type ReactNode, use, useId, useState } from 'react';
import { ChoiceAnswer } from '#components/quiz/choice-answer.tsx';
import { OptionVerdict, optionTint } from '#components/quiz/option-verdict.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import type { Turn } from '#lib/practice/interview/interview.ts';
import { optionsOf, rightOption } from '#lib/practice/interview/options.ts';
import type { Gap } from '#lib/practice/rubric.ts';
import { barMessageClass } from './answer-field.tsx';
import { AttemptContext, type LiveInterview } from './use-interview.ts';

export type PickOption = (id: string, option: number) => void;

/** Among the findings, where the bar leads on, one press picks an option. */
export function TestQuestion({ gap, turn, onPick }: { gap: Gap; turn: Turn; onPick: PickOption }): ReactNode {
  const id = useId();
  const picked = turn.picks?.[gap.id];
  const isOver = picked !== undefined;
  return (
    <fieldset aria-labelledby={id} className="my-1 min-w-0 font-sans text-[0.9375rem]">
      <p id={id} className="mb-2 font-medium">
        <InlineCode text={gap.ask} />
      </p>
      {optionsOf(gap, use(AttemptContext).attemptId).map(({ value, text }) => {
        const decision = { right: value === rightOption, chosen: value === picked };
        const look = isOver ? `border-line ${optionTint(decision)}` : 'border-muted hover:border-ink hover:bg-raised';
        return (
          <button
            key={value}
            type="button"
            aria-disabled={isOver}
            onClick={() => isOver || onPick(gap.id, value)}
            className={`mb-1.5 block min-h-11 w-full rounded-[3px] border px-3 py-2 text-left ${look}`}
          >
            <InlineCode text={text} /> {isOver && <OptionVerdict {...decision} />}
          </button>
        );
      })}
    </fieldset>
  );
}

type MainProps = {
  live: LiveInterview;
  id: string;
  ask: string;
  /** The right one is first. */
  options: readonly { readonly text: string; readonly why: string }[];
  picked: number | undefined;
  /** The main button's words after the check. */
  onward: string;
  /** What shows after the check. */
  children: ReactNode;
};

/** A test that is the task of its screen, so the thumb's bar checks it. */
export function MainTest({
  live: { attemptId, press },
  id,
  ask,
  options,
  picked,
  onward,
  children,
}: MainProps): ReactNode {
  const titleId = useId();
  const [chosen, choose] = useState<number>();
  const [isEarly, setEarly] = useState(false);
  const isOver = picked !== undefined;
  const shown = picked ?? chosen;
  const next = (): void => press({ kind: 'next' });
  const check = (): void => (chosen === undefined ? setEarly(true) : press({ kind: 'pick', id, option: chosen }));
  const marked = options.map((option, at) => ({ ...option, correct: at === rightOption }));
  return (
    <div aria-live="polite">
      <p id={titleId} className="mt-5 mb-1 font-medium">
        {ask}
      </p>
      <ChoiceAnswer
        quiz={{ id: `${attemptId}${id}`, kind: 'single', options: marked }}
        given={shown === undefined ? null : [shown]}
        answered={isOver}
        choose={(given) => choose(Array.isArray(given) ? given[0] : undefined)}
        titleId={titleId}
      />
      {isOver && children}
      <Actions>
        {isEarly && chosen === undefined && <p className={barMessageClass}>Pick an answer first.</p>}
        <MainButton onClick={isOver ? next : check}>{isOver ? onward : 'Check'}</MainButton>
        {!isOver && (
          <Button variant="plain" onClick={next}>
            Skip
          </Button>
        )}
      </Actions>
    </div>
  );
}
