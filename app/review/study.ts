// Loads the cards of one review from the database.
import { lessonBySlug } from '#lib/node/content/lessons.ts';
import { deckCards } from '#lib/node/server/deck.ts';
import { deckOf } from '#lib/node/server/due-cards.ts';
import type { LocalDay } from '#lib/study/day.ts';
import { upToIn } from '#lib/study/review.ts';
import type { Query } from '../query.ts';
import { fromAddress } from './address.ts';
import { chosenStudy, dueStudy, type Study } from './pick-study.ts';

export async function studyOf(userId: string, query: Query, today: LocalDay): Promise<Study> {
  const asked = fromAddress(query);
  const upTo = upToIn(query.more);
  const due = await deckOf(userId, today, upTo);
  if (asked.kind !== 'choice') return dueStudy(due, asked, upTo);
  const { choice } = asked;
  const deck = await deckCards(userId, today, { lesson: choice.lesson });
  return chosenStudy(due, deck, choice, today, lessonBySlug(choice.lesson ?? '')?.title);
}
