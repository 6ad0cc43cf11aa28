// All cards from which a browser picks a review by itself.
import 'server-only';
import type { DeckCard } from '#lib/cards/deck/choice.ts';
import type { Entry } from '#lib/cards/schedule/priority.ts';
import type { Learner } from '#lib/cards/schedule/review.ts';
import type { LocalDay } from '#lib/day.ts';
import { reader } from '../reader.ts';
import { activityOf, withActivity } from './card-states.ts';
import { deckCards } from './deck.ts';

export async function wholeDeck(
  userId: string,
  today: LocalDay,
  learner: Learner,
): Promise<readonly (DeckCard & Entry)[]> {
  const cards = await deckCards(userId, today, { planned: learner.planned?.cards });
  const done = activityOf(await reader(), userId, today);
  return cards.map((item) => withActivity(item, done, today));
}
