// The essential cards that the last three evenings and the last morning ask directly after the mistakes.
import { highestFirst } from '#lib/cards/schedule/priority.ts';
import { isDue } from '#lib/cards/schedule/queue.ts';
import { dayMs } from '#lib/time.ts';
import type { PlanCard, Progress } from '../types.ts';
import { fadedCards, mostUsefulFirst } from './card-choice.ts';
import { distinct, isClosedQuestion } from './waiting-cards.ts';

const lastDays = 3;
const cardsOnTheDay = 10;

/** The essential cards of taught passages that were never graded. */
const passedOver = ({ passedOver, cards, essentialCards }: Progress): readonly PlanCard[] =>
  passedOver
    .filter(({ id }) => essentialCards.includes(id))
    .map((card) => cards.find(({ id }) => id === card.id) ?? { ...card, memory: null })
    .filter(({ isMistake }) => !isMistake);

/** For an interview in `days` days. Each card is asked once in the last three, and again if it is due. */
export function essentialsToAsk(progress: Progress, days: number, morning: number): readonly PlanCard[] {
  const { cards, essentialCards, today, now } = progress;
  if (days > lastDays) return [];
  const begun = fadedCards(
    cards.filter(({ id, isMistake }) => essentialCards.includes(id) && !isMistake),
    today,
    morning,
  );
  const isUnasked = ({ memory }: PlanCard): boolean => memory!.lastReview! < today.start - (lastDays - days) * dayMs;
  const wanted = begun.filter((card) => isUnasked(card) || isDue(card.memory!, today));
  return [...passedOver(progress), ...mostUsefulFirst(wanted, now, morning)];
}

/** Orders the cards of one of the last days: the mistakes, the essential ones, and then the others. */
export function essentialsFirst(
  { essentialCards }: Progress,
  days: number,
  cards: readonly PlanCard[],
): readonly PlanCard[] {
  if (days > lastDays) return cards;
  return highestFirst(cards, ({ id, isMistake }) => (isMistake ? 2 : Number(essentialCards.includes(id))));
}

/** The morning's cards beside its mistakes: the quick recall cards, and then those that have faded most. */
export function warmUpCards(progress: Progress, untaught: readonly PlanCard[]): readonly PlanCard[] {
  const { cards, essentialCards, morningCards, today, now } = progress;
  const faded = fadedCards(
    cards.filter((card) => !card.isMistake && !isClosedQuestion(card)),
    today,
    now,
  );
  const placeOf = ({ id }: PlanCard): number => (morningCards.includes(id) ? 0 : essentialCards.includes(id) ? 1 : 2);
  const unbegun = untaught.filter(({ id }) => !cards.some((card) => card.id === id && card.isMistake));
  return distinct([...unbegun, ...passedOver(progress), ...faded])
    .toSorted((one, two) => placeOf(one) - placeOf(two))
    .slice(0, cardsOnTheDay);
}
