// What every exercise keeps track of, whatever its kind: the screen that it is on, and the review.
import type { ReactNode } from 'react';
import { saveReview, useExerciseResult } from '#lib/browser/code/results.ts';
import type { AnyExercise } from '#lib/practice/code/kinds.ts';
import type { ExerciseResult, ReviewAnswer } from '#lib/practice/code/result.ts';
import type { Lines } from '../listing/tokens.ts';
import { type ExerciseStage, opening, useStage } from './use-stage.ts';

export type PlayProps<Kind = AnyExercise> = {
  readonly exercise: Kind & { readonly lines: Lines };
  /** The way out of the exercise, shown from the first attack on. */
  readonly onward: (isPassed: boolean) => ReactNode;
};

export type LiveExercise = PlayProps & {
  readonly stage: ExerciseStage;
  readonly setStage: (next: ExerciseStage) => void;
  readonly result: ExerciseResult;
  readonly isOpening: boolean;
  /** The given code is right. */
  readonly isSound: boolean;
  /** Returns whether the review was right. */
  readonly check: (answer: ReviewAnswer) => boolean;
  readonly mend: () => void;
};

export function useExercise(props: PlayProps): LiveExercise {
  const { exercise } = props;
  const [stage, setStage] = useStage(exercise);
  const result = useExerciseResult(exercise.id);
  const isSound = exercise.review?.lines.length === 0;

  return {
    ...props,
    stage,
    setStage,
    result,
    isSound,
    isOpening: stage === opening,
    check(answer) {
      setStage({ name: 'predict', ...answer });
      return saveReview(exercise, answer);
    },
    mend: () => setStage({ name: 'mend' }),
  };
}
