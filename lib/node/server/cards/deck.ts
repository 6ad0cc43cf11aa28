// A learner's whole deck: their own cards, then those of the course. plan/due-cards.ts says which are asked today.
import 'server-only';
import { type DeckCard, forgottenDays } from '#lib/cards/deck/choice.ts';
import type { Entry } from '#lib/cards/schedule/priority.ts';
import type { Learner } from '#lib/cards/schedule/review.ts';
import type { Day } from '#lib/day.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import { listOwnCards } from '#lib/node/store/own-cards.ts';
import { findActivity, findForgotten } from '#lib/node/store/review-log.ts';
import { courseDeck, withActivity } from '../plan/candidates.ts';

type Part = {
  /** Leaves out the own cards of other lessons, which may be thousands. */
  readonly lesson?: string | undefined;
  /** Adds these cards of unread lessons. */
  readonly planned?: readonly string[] | undefined;
};

export async function deckCards(
  userId: string,
  today: Day,
  { lesson, planned = [] }: Part = {},
): Promise<readonly DeckCard[]> {
  const forgotten = await findForgotten(userId, today.end - forgottenDays * 86_400_000);
  const cards = await listOwnCards(userId, lesson);
  const states = await findStates(
    userId,
    cards.map(({ id }) => id),
  );
  const own = cards.map((card) => ({ card, ...(states.get(card.id) ?? unstarted) }));
  return [...own, ...(await courseDeck(userId, planned))].map((item) => ({
    ...item,
    forgotten: forgotten.has(item.card.id),
  }));
}

/** All cards from which a browser picks a review by itself. */
export async function wholeDeck(userId: string, today: Day, learner: Learner): Promise<readonly (DeckCard & Entry)[]> {
  const cards = await deckCards(userId, today, { planned: learner.planned?.cards });
  const done = await findActivity(userId, today);
  return cards.filter(({ paused }) => !paused).map((item) => withActivity(item, done, today));
}
