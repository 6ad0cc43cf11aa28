// All cards from which a browser picks a review by itself.
import 'server-only';
import type { DeckCard } from '#lib/study/choice.ts';
import type { LocalDay } from '#lib/study/day.ts';
import type { Entry } from '#lib/study/priority.ts';
import type { Learner } from '#lib/study/review.ts';
import { activityOf, withActivity } from './card-states.ts';
import { deckCards } from './deck.ts';
import { reader } from './reader.ts';

export async function wholeDeck(
  userId: string,
  today: LocalDay,
  learner: Learner,
): Promise<readonly (DeckCard & Entry)[]> {
  const cards = await deckCards(userId, today, { planned: learner.planned?.cards });
  const done = activityOf(await reader(), userId, today);
  return cards.map((item) => withActivity(item, done, today));
}
