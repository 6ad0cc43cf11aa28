// Everything that the review shows to the viewer of this request.
import 'server-only';
import { dueStudy, type Study, selectedStudy } from '#lib/cards/review/pick-study.ts';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { upToIn } from '#lib/cards/schedule/review.ts';
import type { LocalDay } from '#lib/day.ts';
import { recallTable } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { Query } from '#lib/query.ts';
import { loadDeck } from '../../plan/due-cards.ts';
import { viewer } from '../../session/viewer.ts';
import { learnerDay } from '../../session/zone.ts';
import { loadSelection } from '../list/selection.ts';
import { fromAddress } from './address.ts';
import { loadExtras } from './card-extras.ts';

/** Loads the cards of one review from the database. */
export async function loadStudy(userId: string, query: Query, today: LocalDay): Promise<Study> {
  const asked = fromAddress(query);
  const upTo = upToIn(query.more);
  const due = await loadDeck(userId, today, upTo);
  if (asked.kind !== 'choice') return dueStudy(due, asked, upTo);
  const { choice } = asked;
  const selection = await loadSelection(userId, choice, today);
  return selectedStudy(due, selection, choice, today, lessonBySlug(choice.lesson ?? '')?.title);
}

export async function reviewData(query: Query): Promise<ReviewData> {
  const who = await viewer();
  const now = Date.now();
  const today = await learnerDay(now);
  const study = who && (await loadStudy(who.id, query, today));
  if (!who || !study?.inDeck) return { kind: 'empty', starter: recallTable().map(({ id }) => id) };
  return { kind: 'cards', viewerId: who.id, now, today, ...study, ...(await loadExtras(who.id, study.cards)) };
}
