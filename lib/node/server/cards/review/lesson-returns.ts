import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { type Returns, returnsInLesson } from '#lib/cards/review/returns.ts';
import type { LocalDay } from '#lib/day.ts';
import { unstarted } from '#lib/node/store/card-states.ts';
import { findWeights } from '#lib/node/store/fits.ts';
import { loadToday } from '../../plan/due-cards.ts';

/** When a card of the course returns, if the learner grades it in its lesson now. */
export async function loadReturns(userId: string, card: Card, now: number, today: LocalDay): Promise<Returns | null> {
  const { entries, learner } = await loadToday(userId, today);
  const entry = entries.find((one) => one.card.id === card.id) ?? unstarted;
  return returnsInLesson({ ...entry, card }, { learner, weights: await findWeights(userId), now, today });
}
