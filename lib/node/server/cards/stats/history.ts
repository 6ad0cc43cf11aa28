// What happened to a learner's cards.
import 'server-only';
import { type HistoryStep, historyOf } from '#lib/cards/schedule/fold.ts';
import { type Series, seriesOf } from '#lib/cards/stats/series.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { findLog } from '#lib/node/store/review-log.ts';
import { eachLog } from '../card-log.ts';

/** Oldest first, without undone grades. */
export async function cardHistory(userId: string, cardId: string): Promise<readonly HistoryStep[]> {
  return historyOf(cardId, await findLog(userId, cardId), await findWeights(userId));
}

export async function allSeries(userId: string): Promise<readonly Series[]> {
  const all: Series[] = [];
  const weights = await findWeights(userId);
  for await (const [, log] of eachLog(userId)) all.push(...seriesOf(log, weights));
  return all;
}
