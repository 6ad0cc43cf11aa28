// Loads the cards of one review from the database.
import 'server-only';
import { dueStudy, type Study, selectedStudy } from '#lib/cards/review/pick-study.ts';
import { upToIn } from '#lib/cards/schedule/review.ts';
import type { LocalDay } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { Query } from '#lib/query.ts';
import { loadDeck } from '../../plan/due-cards.ts';
import { loadSelection } from '../list/selection.ts';
import { fromAddress } from './address.ts';

export async function loadStudy(userId: string, query: Query, today: LocalDay): Promise<Study> {
  const asked = fromAddress(query);
  const upTo = upToIn(query.more);
  const due = await loadDeck(userId, today, upTo);
  if (asked.kind !== 'choice') return dueStudy(due, asked, upTo);
  const { choice } = asked;
  const selection = await loadSelection(userId, choice, today);
  return selectedStudy(due, selection, choice, today, lessonBySlug(choice.lesson ?? '')?.title);
}
