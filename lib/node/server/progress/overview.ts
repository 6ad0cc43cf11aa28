// All that a learner has done and can continue. Home and Progress both ask here, so they agree.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import type { LocalDay } from '#lib/day.ts';
import { listPredictions, type StoredPrediction } from '#lib/node/store/predictions.ts';
import { readInWords } from '#lib/plan/progress/marks.ts';
import { type NextStep, nextStepsOf } from '#lib/plan/progress/next-steps.ts';
import type { Evening } from '#lib/plan/types.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { loadDeck } from '../plan/due-cards.ts';
import { readExerciseResults, readPuzzlesWon } from '../request/reads.ts';
import { readSlugs } from './progress.ts';
import { loadReadiness, type ReadinessNow } from './readiness.ts';

export type Overview = ReadinessNow & {
  readonly due: number;
  readonly inDeck: number;
  /** The cards of the open mistakes, the newest first. */
  readonly mistakes: readonly Card[];
  readonly steps: readonly NextStep[];
  /** The slugs of all lessons that were read, also of the reference. */
  readonly read: readonly string[];
  readonly predictions: readonly StoredPrediction[];
  readonly puzzlesWon: ReadonlySet<string>;
  readonly exercisesPassed: ReadonlySet<string>;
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
  const [ready, { cards, inDeck }, open, read, predictions, won, results] = await Promise.all([
    loadReadiness(userId, coming, now, day),
    loadDeck(userId, day),
    loadOpenMistakes(userId, day),
    readSlugs(userId),
    listPredictions(userId),
    readPuzzlesWon(userId),
    readExerciseResults(userId),
  ]);
  const due = cards.length;
  const begun = ready.rows.filter(({ reading }) => reading !== 'unread');
  const work = [begun, ready.answers, ready.quizzed, read, predictions, won, results];
  return {
    ...ready,
    due,
    inDeck,
    mistakes: open.map(({ card }) => card),
    steps: nextStepsOf({
      ...ready,
      read,
      due,
      mistakes: cards.filter(({ front }) => front).length,
      allMistakes: open.length,
    }),
    read,
    predictions,
    puzzlesWon: new Set(won.map(({ puzzle }) => puzzle)),
    exercisesPassed: new Set(results.flatMap(({ exercise, isPassed }) => (isPassed ? exercise : []))),
    hasBegun: inDeck > 0 || work.some(({ length }) => length > 0),
    readWords: readInWords(
      ready.rows.map(({ reading }) => reading),
      ready.readsAll,
    ),
  };
}
