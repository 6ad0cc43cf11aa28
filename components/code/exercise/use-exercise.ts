// What every exercise keeps track of, whatever its kind: the screen that it is on, the review and the pass.
import type { ReactNode } from 'react';
import { savePass, saveReview, useExerciseResult } from '#lib/browser/code/results.ts';
import type { AnyExercise } from '#lib/practice/code/kinds.ts';
import type { ExerciseResult, ReviewAnswer } from '#lib/practice/code/result.ts';
import type { Lines } from '../listing/tokens.ts';
import { type ExerciseStage, opening, useStage } from './use-stage.ts';

export type PlayProps<Kind = AnyExercise> = {
  readonly exercise: Kind & { readonly lines: Lines };
  /** The line above the heading, where no frame has one. */
  readonly eyebrow?: ReactNode;
  /** Uses the learner's draft, and lets them skip a review that they have done. */
  readonly mayResume?: boolean;
  /** The review is over, so the exercise opens with the attack. */
  readonly isAnswered?: boolean;
  readonly onReviewed?: (answer: ReviewAnswer) => void;
  /** The exercise is passed. */
  readonly onDone?: () => void;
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
  readonly check: (answer: ReviewAnswer) => void;
  /** Call it when the learner's repair has held. */
  readonly noteHeld: () => void;
  readonly mend: () => void;
};

export function useExercise(props: PlayProps): LiveExercise {
  const { exercise, mayResume = false, isAnswered = false, onReviewed, onDone } = props;
  const first: ExerciseStage = isAnswered ? { name: 'result', source: exercise.source } : opening;
  const [stage, setStage] = useStage(exercise, first, mayResume);
  const result = useExerciseResult(exercise.id);
  // Code that is right holds whatever the learner does, so only a right review passes it.
  const isSound = exercise.review?.lines.length === 0;

  function pass(): void {
    savePass(exercise.id);
    onDone?.();
  }

  return {
    ...props,
    stage,
    setStage,
    result,
    isSound,
    // Without `mayResume` the exercise follows another screen, so it takes the focus.
    isOpening: mayResume && stage === opening,
    check(answer) {
      setStage({ name: 'predict', ...answer });
      const isRight = saveReview(exercise, answer);
      onReviewed?.(answer);
      if (isSound && isRight) pass();
    },
    noteHeld() {
      if (!isSound) pass();
    },
    mend: () => setStage({ name: 'mend' }),
  };
}
