// What an attack on an exercise has found: a run that breaks the code, a pass with its bounds, or no verdict yet.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Actions, Heading } from '#components/ui/screen.tsx';
import type { Goal } from '#lib/code/question.ts';
import { AttackBar } from '../attack/attack-bar.tsx';
import { Bounds, GuaranteeList } from '../attack/bounds.tsx';
import { isPass, violationsOf } from '../attack/findings.ts';
import type { AttackState } from '../attack/use-code-attack.ts';
import type { Lines } from '../listing/tokens.ts';
import { RunScreen } from '../run/run-screen.tsx';

type Props = {
  readonly goals: readonly Goal[];
  readonly lines: Lines;
  /** The given code has a bug, so code that holds is the learner's work. */
  readonly isMended: boolean;
  /** Set while the exercise still needs a right review to pass. */
  readonly onReview: (() => void) | undefined;
  readonly state: AttackState | null;
  readonly onStart: () => void;
  readonly onStop: () => void;
  readonly onEdit: () => void;
  readonly onward: (isPassed: boolean) => ReactNode;
};

export function ResultScreen(props: Props): ReactNode {
  const { goals, lines, isMended, state, onStart, onStop, onEdit, onReview, onward } = props;
  if (state?.kind === 'checked' && isPass(state, goals)) {
    return (
      <div key="pass" className="flex max-w-[46rem] grow flex-col">
        <Heading isLong>{isMended ? 'Passed: nothing broke' : 'Nothing broke'}</Heading>
        {onReview && (
          <p className="mt-2 text-muted">
            Only a right review passes this exercise.{' '}
            <button
              type="button"
              onClick={onReview}
              className="-my-3 min-h-11 text-accent underline underline-offset-4"
            >
              Review it again
            </button>
          </p>
        )}
        <div className="mt-3 border-t border-ink">
          <GuaranteeList goals={state.findings} />
        </div>
        <h2 className="mt-4 -mb-2 text-sm font-semibold">Within these bounds</h2>
        <Bounds outcome={state} />
        <Actions>
          {onward(true)}
          <Button variant="plain" onClick={onEdit}>
            Try a change
          </Button>
        </Actions>
      </div>
    );
  }
  const [violation] = state?.kind === 'checked' ? violationsOf(state) : [];
  if (violation) return <RunScreen violation={violation} lines={lines} leave={{ label: 'Mend it', onClick: onEdit }} />;
  return (
    <>
      <Heading isLong>The attack</Heading>
      <AttackBar state={state} onStart={onStart} onStop={onStop}>
        <Button variant="plain" onClick={onEdit}>
          Edit the code
        </Button>
      </AttackBar>
    </>
  );
}
