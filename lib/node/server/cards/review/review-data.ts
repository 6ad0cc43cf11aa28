// Everything that the review shows to the viewer of this request.
import 'server-only';
import { withEssentials } from '#lib/cards/review/essentials.ts';
import { moreIn, moreOf, moreUpTo } from '#lib/cards/review/more.ts';
import { drilledIds, dueStudy, type Study, selectedStudy } from '#lib/cards/review/pick-study.ts';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import type { LocalDay } from '#lib/day.ts';
import { allCards, recallTable } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { Query } from '#lib/query.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { loadDeck, loadMore, loadToday } from '../../plan/due-cards.ts';
import { readLessons } from '../../request/reads.ts';
import { viewer } from '../../session/viewer.ts';
import { learnerDay } from '../../session/zone.ts';
import { loadWeek } from '../coming-days.ts';
import { loadSelection } from '../list/selection.ts';
import { fromAddress } from './address.ts';
import { loadExtras } from './card-extras.ts';

/** Loads the cards of one review from the database. */
export async function loadStudy(userId: string, query: Query, today: LocalDay): Promise<Study> {
  const asked = fromAddress(query);
  const more = moreIn(query.more);
  const { entries, learner } = await loadToday(userId, today);
  const ids = [...more, ...moreUpTo(query.more, entries, learner, today)];
  const due = await (ids.length > 0 ? loadMore(userId, today, ids) : loadDeck(userId, today));
  const standing = { deck: entries, learner, hasRead: (await readLessons(userId)).size > 0, today };
  if (asked.kind !== 'choice') return withEssentials(dueStudy(due, asked, more), recallTable(), standing);
  const { choice } = asked;
  const selection = await loadSelection(userId, choice, today, drilledIds(asked, allCards(), learner));
  const study = selectedStudy(due, selection, choice, today, lessonBySlug(choice.lesson ?? '')?.title);
  return withEssentials(study, recallTable(), standing);
}

/** The ids of the cards that the end of this review offers. */
export async function loadOffer(userId: string, { cards }: Study, today: LocalDay): Promise<readonly string[] | null> {
  const { entries, learner } = await loadToday(userId, today);
  return moreOf(entries, allCards(), learner, today, cards);
}

/** A visitor gets cards too, and becomes a guest with the first grade. */
export async function reviewData(query: Query): Promise<ReviewData> {
  const viewerId = (await viewer())?.id ?? visitorId;
  const now = Date.now();
  const today = await learnerDay(now);
  const study = await loadStudy(viewerId, query, today);
  const week = await loadWeek(viewerId, study.cards, today);
  const interview = (await loadToday(viewerId, today)).learner.planned?.interview;
  const more = await loadOffer(viewerId, study, today);
  return {
    kind: 'cards',
    viewerId,
    now,
    today,
    ...study,
    more,
    week,
    interview,
    ...(await loadExtras(viewerId, study.cards)),
  };
}
