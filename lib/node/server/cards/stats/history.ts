// What happened to one card of a learner.
import 'server-only';
import { type HistoryStep, historyOf } from '#lib/cards/schedule/fold.ts';
import { reader } from '../../reader.ts';
import { logOf } from '../card-log.ts';
import { rulesOf } from '../rule-change.ts';

/** Oldest first, without undone grades. */
export async function cardHistory(userId: string, cardId: string): Promise<readonly HistoryStep[]> {
  const read = await reader();
  return historyOf(cardId, logOf(read, { userId, cardId }), rulesOf(read, userId));
}
