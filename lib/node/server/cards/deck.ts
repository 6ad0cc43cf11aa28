// A learner's whole deck: their own cards, then those of the course. plan/due-cards.ts says which are asked today.
import 'server-only';
import { type DeckCard, forgottenDays } from '#lib/cards/deck/choice.ts';
import { withMistake } from '#lib/cards/schedule/mistake.ts';
import type { DeckEntry } from '#lib/cards/schedule/priority.ts';
import type { Learner } from '#lib/cards/schedule/review.ts';
import type { Day } from '#lib/day.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import { listOwnCards } from '#lib/node/store/own-cards.ts';
import { findForgotten } from '#lib/node/store/review-log.ts';
import { inChunks } from '#lib/node/store/sql.ts';
import type { DeckView } from '#lib/node/store/summaries/own-groups.ts';
import { dayMs } from '#lib/time.ts';
import { courseDeck, withActivity } from '../plan/candidates.ts';
import { readActivity, readMistakes } from '../request/reads.ts';

export async function loadView(userId: string, today: Day): Promise<DeckView> {
  const forgotten = await findForgotten(userId, today.end - forgottenDays * dayMs);
  return { userId, today, forgotten, mistakes: await readMistakes(userId, today) };
}

export function asDeckCard(item: Omit<DeckCard, 'forgotten'>, { today, forgotten, mistakes }: DeckView): DeckCard {
  return { ...withMistake(item, mistakes.get(item.card.id), today), forgotten: forgotten.has(item.card.id) };
}

/** `planned` adds cards of unread lessons. */
export async function deckCards(
  userId: string,
  today: Day,
  planned: readonly string[] = [],
): Promise<readonly DeckCard[]> {
  const view = await loadView(userId, today);
  const own = [];
  for await (const cards of givingWay(inChunks(await listOwnCards(userId)))) {
    const states = await findStates(
      userId,
      cards.map(({ id }) => id),
    );
    own.push(...cards.map((card) => ({ card, ...(states.get(card.id) ?? unstarted) })));
  }
  return [...own, ...(await courseDeck(userId, planned))].map((item) => asDeckCard(item, view));
}

/** All cards from which a browser picks a review by itself. */
export async function wholeDeck(
  userId: string,
  today: Day,
  learner: Learner,
): Promise<readonly (DeckCard & DeckEntry)[]> {
  const cards = await deckCards(userId, today, learner.planned?.cards);
  const done = await readActivity(userId, today);
  return cards.filter(({ paused }) => !paused).map((item) => withActivity(item, done, today));
}
