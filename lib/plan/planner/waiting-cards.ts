// The cards that wait for tonight, in the order in which a sitting asks them: mistakes, due cards, new cards.
import { isQuestionId } from '#lib/cards/card.ts';
import { isNew, newCardsPerDay } from '#lib/cards/schedule/queue.ts';
import { daysBetween } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { week } from '../dates.ts';
import type { PlanCard, Progress } from '../types.ts';
import { cardsWithin, dueCards } from './card-choice.ts';

/** The share of an evening for imported cards and those of other lessons, so that they do not become the plan. */
const maxForExtras = 0.2;

export const mistakesOf = ({ cards }: Progress): readonly PlanCard[] => cards.filter(({ isMistake }) => isMistake);

/** A missed question that was right on a later day. It is as long as two cards, so it gets only time that is left. */
export const isClosedQuestion = ({ id, isMistake, first }: PlanCard): boolean =>
  isQuestionId(id) && !isMistake && !first;

/** A closed question rests on the next evening, unless a week has passed. Its due date stays as it is. */
export function withoutResting(progress: Progress): Progress {
  const { cards, today, lastEvening } = progress;
  const since = today.start - dayMs * Math.min(week, lastEvening ? daysBetween(lastEvening, today.date) : 1);
  const rests = (card: PlanCard): boolean => isClosedQuestion(card) && (card.memory?.lastReview ?? 0) >= since;
  return { ...progress, cards: cards.filter((card) => !rests(card)) };
}

/** New cards are those that the learner kept or passed over, and on an evening that `teaches` some extra ones. */
export function waitingCards(progress: Progress, minutes: number, teaches: boolean): readonly PlanCard[] {
  const { begunToday, today } = progress;
  const mistakes = mistakesOf(progress);
  const cards = progress.cards.filter((card) => !card.isMistake && !isClosedQuestion(card));
  const due = dueCards(cards, today);
  const brought = cards.filter((card) => isNew(card) && (card.memory !== null || card.first));
  const taken = new Set([...mistakes, ...brought].map(({ id }) => id));
  const passedOver = progress.passedOver
    .filter(({ id }) => !taken.has(id))
    .map((card): PlanCard => ({ ...card, memory: null }));
  const others = cards.filter((card) => teaches && card.extra && card.memory === null && !card.first);
  const limited = due.filter(({ extra, first }) => extra && !first);
  const shared = cardsWithin(
    [...limited, ...others.slice(0, Math.max(0, newCardsPerDay - begunToday))],
    60 * minutes * maxForExtras,
  );
  return distinct([
    ...mistakes,
    ...due.filter((card) => shared.includes(card) || !limited.includes(card)),
    ...[...brought, ...passedOver].slice(0, newCardsPerDay),
    ...shared.filter(isNew),
  ]);
}

/** The deck's due cards, and as many new ones as the day allows beside those that are `waiting`. */
export function spareCards({ cards, begunToday, today }: Progress, waiting: readonly PlanCard[]): readonly PlanCard[] {
  const taken = new Set(waiting.map(({ id }) => id));
  const others = cards.filter(({ id }) => !taken.has(id));
  const room = Math.max(0, newCardsPerDay - begunToday - waiting.filter(isNew).length);
  return [...dueCards(others, today), ...others.filter(isNew).slice(0, room)];
}

/** Each card at its first place. */
export const distinct = (cards: readonly PlanCard[]): readonly PlanCard[] => [
  ...new Map(cards.map((card) => [card.id, card])).values(),
];
