// What happened to one card of a learner.
import 'server-only';
import { type HistoryStep, historyOf } from '#lib/study/fold.ts';
import { logOf } from '../card-log.ts';
import { database } from '../db.ts';
import { rulesOf } from '../rule-change.ts';

/** Oldest first, without undone grades. */
export async function cardHistory(userId: string, cardId: string): Promise<readonly HistoryStep[]> {
  const db = await database();
  return historyOf(cardId, await logOf(db, { userId, cardId }), await rulesOf(db, userId));
}
