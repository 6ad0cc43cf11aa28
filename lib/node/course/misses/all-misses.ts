// Everything that pages can report as a miss.
import { drills } from '#content/drills.ts';
import { situations } from '#content/misses/predictions.ts';
import { allExercises } from '#content/puzzles/exercises.ts';
import { breakPuzzles, repairPuzzles } from '#content/puzzles/index.ts';
import { retiredPredictions } from '#content/retired-predictions.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { allBlanksIn, missOfBlank } from '#lib/practice/template/missed-blank.ts';
import { allLessons, type Lesson } from '../lessons.ts';
import { allQuestions as allPractice } from '../practice/questions.ts';
import { allQuestions } from '../quiz/bank.ts';
import { allRetired } from '../retired.ts';

const ofQuiz = ({ id }: { readonly id: string }): Miss => ({ kind: 'quiz', id, isShared: true });

const predictionsIn = ({ predictions }: Lesson): readonly Miss[] =>
  predictions.map(({ demo, question }) => ({ kind: 'prediction', id: question, of: demo }));

/** Without its histories, whose card only the server can name. */
export const missesOnPage = (lesson: Lesson): readonly Miss[] => [
  ...lesson.quizzes.filter(({ kind }) => kind !== 'trace').map(ofQuiz),
  ...predictionsIn(lesson),
];

/** These return as their question. Retired ones are among them, since learners keep their cards. */
export function missesWithOptions(): readonly Miss[] {
  return [
    ...[...allQuestions(), ...allRetired().filter(({ quiz }) => quiz)].map(ofQuiz),
    ...allLessons().flatMap(predictionsIn),
    ...Object.keys(situations).flatMap((of) =>
      (retiredPredictions[of] ?? []).map((id): Miss => ({ kind: 'prediction', id, of })),
    ),
    ...allPractice().flatMap(({ id: of, points }) => points.map(({ id }): Miss => ({ kind: 'point', id, of }))),
    ...allPractice().flatMap(({ id, answers }) =>
      allBlanksIn(answers).map(({ answer, blank }) => missOfBlank(id, answer, blank)),
    ),
    ...allExercises.filter(({ review }) => review).map(({ id }): Miss => ({ kind: 'exercise', id })),
  ];
}

/** These return as a recall card. */
export const missesWithoutOptions: readonly Miss[] = [
  ...drills.map(({ id }): Miss => ({ kind: 'drill', id })),
  ...[...breakPuzzles, ...repairPuzzles].map(({ id }): Miss => ({ kind: 'level', id })),
];
