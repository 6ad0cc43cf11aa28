// Turns the points that an answer missed into cards in the learner's deck.
import 'server-only';
import { type Card, depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { pointCard } from '#lib/node/course/practice/point-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import type { Transaction } from '#lib/node/store/database.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { bringCards } from '../cards/reviews.ts';

/** More would let one weak answer fill the next review. */
const maxCards = 3;

/**
 * Adds the cards of the heaviest missed points that the learner's level expects to today's review, and returns them.
 * Repeating it adds nothing twice, because the ids of its rows are derived from the attempt's id.
 */
export async function bringPointCards(
  tx: Transaction,
  questionId: string,
  pointIds: readonly string[],
  attemptId: string,
  now: number,
): Promise<readonly Card[]> {
  const depth = await findDepth(tx);
  const cards = (questionById(questionId)?.points ?? [])
    .filter(({ id, level }) => pointIds.includes(id) && !isBeyond(level, depth))
    .sort((one, two) => two.weight - one.weight || depths.indexOf(one.level) - depths.indexOf(two.level))
    .slice(0, maxCards)
    .map((point) => pointCard(questionId, point));
  await bringCards(
    tx,
    cards.map(({ id }) => id),
    attemptId,
    now,
  );
  return cards;
}
