// Which cards an evening asks, and how long they take. Due cards come before new ones.
import { isOwnId } from '#lib/cards/card.ts';
import { secondsToGrade } from '#lib/cards/schedule/effort.ts';
import { highestFirst, inTurns, urgencyOf } from '#lib/cards/schedule/priority.ts';
import { isDue, isLearning, isNew } from '#lib/cards/schedule/queue.ts';
import { type GradeNumber, graded, retrievability } from '#lib/cards/schedule/schedule.ts';
import type { Day } from '#lib/day.ts';
import type { PlanCard } from '../types.ts';

/** A plan asks a card once in an evening. */
const secondsOf = (card: PlanCard): number => secondsToGrade(card, isNew(card));

export const secondsOfAll = (cards: readonly PlanCard[]): number =>
  cards.reduce((sum, card) => sum + secondsOf(card), 0);

/** The first cards that fit. The last one may end a little after the time, as often as it ends a little before. */
export function cardsWithin(cards: readonly PlanCard[], seconds: number): readonly PlanCard[] {
  let left = seconds;
  const end = cards.findIndex((card, at) => {
    left -= secondsOf(card);
    // Otherwise a short evening would never have room for a long card.
    const spare = at === 0 ? (card.extraSeconds ?? 0) / 2 : 0;
    return left + spare + secondsOf(card) / 2 < 0;
  });
  return end < 0 ? cards : cards.slice(0, end);
}

/** Cards being learnt first, then the others by what matters. A card that was graded today waits for tomorrow. */
export function dueCards(cards: readonly PlanCard[], today: Day): readonly PlanCard[] {
  const due = cards.filter(
    (card) => !isNew(card) && isDue(card.memory!, today) && card.memory!.lastReview! < today.start,
  );
  const ranked = highestFirst(due, ({ memory, importance = 1 }) => importance * urgencyOf(memory!, today));
  return highestFirst(
    inTurns(ranked, ({ id }) => id),
    ({ first, memory }) => (first ? 2 : Number(isLearning(memory!))),
  );
}

/** How much a review `now` is expected to add to the chance of knowing a begun card at `when`. */
function gainOf(card: PlanCard, now: number, when: number): number {
  // The planner has no personal parameters, so both chances follow the standard curve.
  const { decay: _, ...memory } = card.memory!;
  const after = (grade: GradeNumber): number => retrievability(graded(card.id, memory, grade, now), when);
  const chance = retrievability(memory, now);
  return chance * after(3) + (1 - chance) * after(1) - retrievability(memory, when);
}

/** Begun cards, by what each second spent on them adds at `when`. Those that the learner asked for stay first. */
export function mostUsefulFirst(cards: readonly PlanCard[], now: number, when: number): readonly PlanCard[] {
  // A core card gets no bonus here, or the questions that the learner once missed would never have a turn.
  const ranked = highestFirst(
    cards,
    (card) => (Math.min(1, card.importance ?? 1) * gainOf(card, now, when)) / secondsOf(card),
  );
  return highestFirst(
    inTurns(ranked, ({ id }) => id),
    ({ first }) => Number(first === true),
  );
}

/** The course's cards that were not asked today, least likely to be known at `when` first. */
export function fadedCards(cards: readonly PlanCard[], today: Day, when: number): readonly PlanCard[] {
  const begun = cards.filter((card) => !isNew(card) && !isOwnId(card.id) && card.memory!.lastReview! < today.start);
  return highestFirst(begun, ({ memory }) => -retrievability(memory!, when));
}
