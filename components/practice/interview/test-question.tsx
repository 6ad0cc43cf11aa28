// A short question that settles a doubt. The options stay in place after the pick, so the focus does too.
import { type ReactNode, use, useId, useState } from 'react';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Actions, MainButton } from '#components/ui/screen.tsx';
import type { Turn } from '#lib/practice/interview/interview.ts';
import { optionsOf, rightOption, type Tested } from '#lib/practice/interview/options.ts';
import { barMessageClass } from './answer-field.tsx';
import { AttemptContext } from './use-interview.ts';

export type PickOption = (id: string, option: number) => void;

/** `lead` replaces the question, where the screen shows that already. `chosen` still waits for its check. */
type Props = {
  gap: Tested;
  turn: { readonly picks?: Turn['picks'] };
  onPick: PickOption;
  lead?: string;
  chosen?: number | null;
};

export function TestQuestion({ gap, turn, onPick, lead = gap.ask, chosen }: Props) {
  const id = useId();
  const picked = turn.picks?.[gap.id];
  const isOver = picked !== undefined;
  return (
    <fieldset aria-labelledby={id} className="my-1 min-w-0 font-sans text-[0.9375rem]">
      <p id={id} className="mb-2 font-medium">
        <InlineCode text={lead} />
      </p>
      {optionsOf(gap, use(AttemptContext).attemptId).map(({ value, text }) => {
        const isMissed = isOver && value === rightOption && value !== picked;
        const isRight = value === rightOption && value === picked;
        const look = isRight
          ? 'border-held'
          : value === picked || isMissed
            ? 'border-ink'
            : isOver
              ? 'border-line text-muted'
              : 'border-muted hover:border-ink hover:bg-raised';
        return (
          <button
            key={value}
            type="button"
            aria-disabled={isOver}
            aria-pressed={chosen === undefined || isOver ? undefined : value === chosen}
            onClick={() => isOver || onPick(gap.id, value)}
            className={`mb-1.5 block min-h-11 w-full rounded-[3px] border px-3 py-2 text-left aria-pressed:border-accent aria-pressed:bg-accent-soft aria-pressed:shadow-[inset_0_0_0_1px_var(--accent)] ${look}`}
          >
            <InlineCode text={text} />
            {isRight && <b className="ml-2 font-medium whitespace-nowrap text-held">✓ Right</b>}
            {isMissed && <b className="ml-2 font-medium whitespace-nowrap">The right answer</b>}
            {!isRight && value === picked && <b className="ml-2 font-medium whitespace-nowrap">✕ Your pick</b>}
          </button>
        );
      })}
    </fieldset>
  );
}

/** `next` is the main button after the check. */
type MainProps = Omit<Props, 'chosen'> & { onSkip: () => void; next: ReactNode; children: ReactNode };

/** A test that is the task of its screen, so the thumb's bar checks it. `children` show after the check. */
export function MainTest({ onPick, onSkip, next, children, ...test }: MainProps): ReactNode {
  const [chosen, choose] = useState<number | null>(null);
  const [isEarly, setEarly] = useState(false);
  const isOver = test.turn.picks?.[test.gap.id] !== undefined;
  return (
    <>
      <TestQuestion {...test} chosen={chosen} onPick={(_, option) => choose(option)} />
      <div aria-live="polite">{isOver && children}</div>
      <Actions>
        {isEarly && chosen === null && (
          <p role="alert" className={barMessageClass}>
            Pick an answer first.
          </p>
        )}
        {isOver ? (
          next
        ) : (
          <MainButton onClick={() => (chosen === null ? setEarly(true) : onPick(test.gap.id, chosen))}>
            Check
          </MainButton>
        )}
        {!isOver && (
          <Button variant="plain" onClick={onSkip}>
            Skip
          </Button>
        )}
      </Actions>
    </>
  );
}
