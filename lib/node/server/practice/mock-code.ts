// Chooses the exercise that ends a learner's next mock, of the kind that fits its case.
import 'server-only';
import { extras } from '#content/path.ts';
import { allExercises } from '#content/puzzles/exercises.ts';
import { passageAt } from '#lib/node/course/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findMockBefore } from '#lib/node/store/attempts.ts';
import { listEvenings } from '#lib/node/store/evenings.ts';
import { listExerciseResults } from '#lib/node/store/exercise-work.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { exerciseKindOf } from '#lib/practice/code/kinds.ts';
import type { MockCode } from '#lib/practice/interview/mock.ts';
import { chooseExercise, kindFitting } from '#lib/practice/mock/code-review.ts';
import { passagesRead } from '../plan/taught.ts';

/** Only an exercise that has code to review: a mock has no time to write a lock from nothing. */
export async function nextMockCode(userId: string, questionId: string, now: number): Promise<MockCode | undefined> {
  const [results, level, evenings, last] = await Promise.all([
    listExerciseResults(userId),
    findDepth(userId),
    listEvenings(userId),
    findMockBefore(userId, new Date(now)),
  ]);
  const read = await passagesRead(userId, level, evenings);
  const kind = kindFitting(questionById(questionId)!.model.lock ?? 'none');
  const candidates = allExercises
    .filter((one) => one.review !== null && exerciseKindOf(one) === kind)
    .map(({ id, lesson }) => {
      const result = results.find(({ exercise }) => exercise === id);
      return {
        exercise: id,
        isPassed: result?.isPassed ?? false,
        isReviewed: Boolean(result?.review),
        isTaught: read.has(passageAt(lesson).key),
        isOnPath: extras.some((extra) => 'exercise' in extra && extra.exercise === id),
      };
    });
  const exercise = chooseExercise(candidates, last?.interview?.mock?.code?.exercise);
  return exercise === undefined ? undefined : { exercise };
}
