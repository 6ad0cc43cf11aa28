// The end of a Redis exercise whose code has held. Its children say what was tried.
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { Actions, Heading } from '#components/ui/screen.tsx';
import type { LiveExercise } from './use-exercise.ts';

type Props = {
  readonly live: LiveExercise;
  readonly children: ReactNode;
};

export function ResultScreen({ live, children }: Props): ReactNode {
  const { isSound, result } = live;
  return (
    <div className="flex max-w-[46rem] grow flex-col">
      <Heading isLong>{isSound ? 'Nothing broke' : 'Passed: nothing broke'}</Heading>
      {isSound && !result.isPassed && (
        <p className="mt-2 text-muted">
          Only a right review passes this exercise.{' '}
          <button
            type="button"
            onClick={() => live.setStage({ name: 'pick', line: null })}
            className="-my-3 min-h-11 text-accent underline underline-offset-4"
          >
            Review it again
          </button>
        </p>
      )}
      {children}
      <Actions>
        {live.onward(true)}
        <Button variant="plain" onClick={live.mend}>
          Try a change
        </Button>
      </Actions>
    </div>
  );
}
