// All that a learner has done. Home and Progress both ask here, so they agree.
import 'server-only';
import type { LocalDay } from '#lib/day.ts';
import { listPredictions, type StoredPrediction } from '#lib/node/store/predictions.ts';
import type { Evening } from '#lib/plan/types.ts';
import { readInWords } from '#lib/progress/marks.ts';
import { loadOpenMistakes, type OpenMistake } from '../cards/mistakes.ts';
import { loadToday } from '../plan/due-cards.ts';
import { readExerciseResults, readLessons, readPuzzlesWon } from '../request/reads.ts';
import { loadReadiness, type ReadinessNow } from './readiness.ts';

export type Overview = ReadinessNow & {
  /** The newest first. */
  readonly mistakes: readonly OpenMistake[];
  /** When each lesson was read, also of the reference. The latest is last. */
  readonly read: ReadonlyMap<string, { readonly at: number }>;
  readonly predictions: readonly StoredPrediction[];
  /** Whether the learner has done anything at all. */
  readonly hasBegun: boolean;
  /** Such as `3 of 12 chapters read`. Empty until a chapter, a core or a summary is read. */
  readonly readWords: string;
};

/** `coming` has the evenings of a plan, if there is one. */
export async function loadOverview(
  userId: string,
  coming: readonly Evening[],
  now: number,
  day: LocalDay,
): Promise<Overview> {
  const [ready, { inDeck }, mistakes, read, predictions, won, results] = await Promise.all([
    loadReadiness(userId, coming, now, day),
    loadToday(userId, day),
    loadOpenMistakes(userId, day),
    readLessons(userId),
    listPredictions(userId),
    readPuzzlesWon(userId),
    readExerciseResults(userId),
  ]);
  const begun = ready.rows.filter(({ reading }) => reading !== 'unread');
  const work = [begun, ready.answers, ready.quizzed, predictions, won, results];
  return {
    ...ready,
    mistakes,
    read,
    predictions,
    hasBegun: inDeck + read.size + ready.places.size > 0 || work.some(({ length }) => length > 0),
    readWords: readInWords(
      ready.rows.map(({ reading }) => reading),
      ready.readsAll,
    ),
  };
}
