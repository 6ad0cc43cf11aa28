'use client';
// The exercise at the end of a mock. Its screens are fetched when the mock gets here.
import dynamic from 'next/dynamic';
import type { ReactNode } from 'react';
import { Button } from '#components/ui/button.tsx';
import { MainButton } from '#components/ui/screen.tsx';
import type { ShownExercise } from '#lib/node/course/code/shown-exercise.ts';
import type { ReviewAnswer } from '#lib/practice/code/result.ts';
import { reviewOutcomeOf } from '#lib/practice/mock/code-review.ts';
import type { LiveInterview } from './use-interview.ts';

const notice = (text: string): ReactNode => (
  <p role="status" className="text-muted">
    {text}
  </p>
);

// Without a network the mock can still be ended.
const NotLoaded = (): ReactNode => notice('The code did not load. Check your connection, and reload the page.');

const ExercisePlay = dynamic(
  () =>
    import('#components/code/exercise/exercise-play.tsx').then(
      (loaded) => loaded.ExercisePlay,
      () => NotLoaded,
    ),
  { loading: () => notice('Opening the code…') },
);

type Props = { live: LiveInterview; exercise: ShownExercise; finish: () => void };

export function CodeScreen({ live: { press, interview }, exercise, finish }: Props): ReactNode {
  function reviewed(answer: ReviewAnswer): void {
    if (exercise.review) press({ kind: 'review-code', outcome: reviewOutcomeOf(exercise.review, answer) });
  }
  const onward = (isPassed: boolean): ReactNode => (
    <span data-leaves-code="" className="contents">
      {isPassed ? (
        <MainButton onClick={finish}>Show my result</MainButton>
      ) : (
        <Button onClick={finish}>Show my result</Button>
      )}
    </span>
  );
  return (
    <ExercisePlay
      exercise={exercise}
      eyebrow="Last question"
      isAnswered={interview.mock?.code?.outcome !== undefined}
      onReviewed={reviewed}
      onDone={() => press({ kind: 'pass-code' })}
      onward={onward}
    />
  );
}
