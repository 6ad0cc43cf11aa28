// All that a browser needs to pick the cards of a review by itself.
import 'server-only';
import type { DeckCard } from '#lib/study/choice.ts';
import type { LocalDay } from '#lib/study/day.ts';
import type { Entry } from '#lib/study/priority.ts';
import type { Learner } from '#lib/study/review.ts';
import { activityOf, withActivity } from './card-states.ts';
import { deckCards } from './deck.ts';
import { todayOf } from './due-cards.ts';
import { reader } from './reader.ts';

type WholeDeck = { readonly deck: readonly (DeckCard & Entry)[]; readonly learner: Learner };

export async function wholeDeck(userId: string, today: LocalDay): Promise<WholeDeck> {
  const { learner } = await todayOf(userId, today);
  const cards = await deckCards(userId, today, { planned: learner.planned?.cards });
  const done = activityOf(await reader(), userId, today);
  return { deck: cards.map((item) => withActivity(item, done, today)), learner };
}
