'use client';
// An exercise as a puzzle. It leads on to the next puzzle, or to the next step of the evening.
import type { ReactNode } from 'react';
import { StepEnd } from '#components/plan/step-end.tsx';
import { NextPuzzleButton, PuzzleFrame } from '#components/puzzles/puzzle-frame.tsx';
import type { ShownExercise } from '#lib/node/course/code/shown-exercise.ts';
import type { PuzzlePlace } from '#lib/puzzles/listed.ts';
import { ExercisePlay } from './exercise-play.tsx';

export function ExercisePage({ exercise, place }: { exercise: ShownExercise; place: PuzzlePlace }): ReactNode {
  const onward = (isPassed: boolean): ReactNode =>
    isPassed ? <NextPuzzleButton place={place} /> : <StepEnd kind="exercise" id={exercise.id} />;
  return (
    <PuzzleFrame place={place} title={exercise.title}>
      <ExercisePlay exercise={exercise} onward={onward} />
    </PuzzleFrame>
  );
}
