// Everything that today's pages can report as a miss.
import { drills } from '#content/drills.ts';
import { allExercises } from '#content/puzzles/exercises.ts';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { allLessons } from '../lessons.ts';
import { allQuestions as allPractice } from '../practice/questions.ts';
import { allQuestions } from '../quiz/bank.ts';

export function allMisses(): readonly Miss[] {
  return [
    ...allQuestions().map(({ id }): Miss => ({ kind: 'quiz', id, isShared: true })),
    ...drills.map(({ id }): Miss => ({ kind: 'drill', id })),
    ...[...breakPuzzles, ...repairPuzzles].map(({ id }): Miss => ({ kind: 'level', id })),
    ...allExercises.filter(({ review }) => review).map(({ id }): Miss => ({ kind: 'exercise', id })),
    ...allLessons().flatMap(({ predictions }) =>
      predictions.map(({ demo, question }): Miss => ({ kind: 'prediction', id: question, of: demo })),
    ),
    ...allPractice().flatMap(({ id: of, points, mistakes }) => [
      ...points.map(({ id }): Miss => ({ kind: 'point', id, of })),
      ...mistakes.map(({ id }): Miss => ({ kind: 'follow-up', id, of })),
    ]),
  ];
}
