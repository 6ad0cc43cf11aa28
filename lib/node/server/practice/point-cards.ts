// Turns the points that an answer missed into cards in the learner's deck.
import 'server-only';
import { type Card, depths } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { pointCard } from '#lib/node/course/practice/point-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { appendEvent } from '../cards/reviews.ts';
import { depthOf } from '../plan/depth.ts';

/** More would let one weak answer fill the next review. */
const mostCards = 3;

/**
 * Adds the cards of the heaviest missed points that the learner's level expects to today's review, and returns them. Repeating it adds
 * nothing twice, because the ids of its rows are derived from the attempt's id.
 */
export async function bringPointCards(
  userId: string,
  questionId: string,
  pointIds: readonly string[],
  attemptId: string,
  now: number,
): Promise<readonly Card[]> {
  const depth = await depthOf(userId);
  const cards = (questionById(questionId)?.points ?? [])
    .filter(({ id, level }) => pointIds.includes(id) && !isBeyond(level, depth))
    .sort((one, two) => two.weight - one.weight || depths.indexOf(one.level) - depths.indexOf(two.level))
    .slice(0, mostCards)
    .map((point) => pointCard(questionId, point));
  for (const { id } of cards) {
    await appendEvent(userId, { id: `${attemptId} ${id}`, cardId: id, kind: 'bring', seenVersion: 'any' }, now);
  }
  return cards;
}
