// Opens a mistake for each point that an answer missed.
import 'server-only';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { bringMissedCards } from '../cards/reviews.ts';

/** Repeating it adds nothing twice, because the ids of its rows are derived from the attempt's id. */
export function bringPointCards(
  tx: Transaction,
  questionId: string,
  pointIds: readonly string[],
  attemptId: string,
  now: number,
): Promise<void> {
  const cardIds = pointIds.flatMap((id) => cardOfMiss({ kind: 'point', id, of: questionId }) ?? []);
  return bringMissedCards(tx, cardIds, attemptId, now);
}
