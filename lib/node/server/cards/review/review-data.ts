// Everything that the review shows to the viewer of this request.
import 'server-only';
import { moreIn, moreOf, moreUpTo } from '#lib/cards/review/more.ts';
import { drilledIds, dueStudy, type Study, selectedStudy } from '#lib/cards/review/pick-study.ts';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import type { LocalDay } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import type { Query } from '#lib/query.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { loadDeck, loadMore, loadToday, withEssentialsOf } from '../../plan/due-cards.ts';
import { viewer } from '../../session/viewer.ts';
import { learnerDay } from '../../session/zone.ts';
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
  if (asked.kind !== 'choice') return withEssentialsOf(userId, dueStudy(due, asked, more), today);
  const { choice } = asked;
  const selection = await loadSelection(userId, choice, today, drilledIds(asked, allCards(), learner));
  const study = selectedStudy(due, selection, choice, today, lessonBySlug(choice.lesson ?? '')?.title);
  return withEssentialsOf(userId, study, today);
}

/** The ids of the cards that the end of this review offers. */
export async function loadOffer(userId: string, { cards }: Study, today: LocalDay): Promise<readonly string[] | null> {
  const { entries, learner } = await loadToday(userId, today);
  return moreOf(entries, allCards(), learner, today, cards);
}

/** With no time on any day, a released page draws no chart. */
const emptyWeek = { dues: [], minutes: [0, 0, 0, 0, 0, 0, 0] };

/** A visitor gets cards too, and becomes a guest with the first grade. */
export async function reviewData(query: Query): Promise<ReviewData> {
  const viewerId = (await viewer())?.id ?? visitorId;
  const now = Date.now();
  const today = await learnerDay(now);
  const study = await loadStudy(viewerId, query, today);
  const interview = (await loadToday(viewerId, today)).learner.planned?.interview;
  const more = await loadOffer(viewerId, study, today);
  return {
    kind: 'cards',
    viewerId,
    now,
    today,
    ...study,
    more,
    week: emptyWeek,
    interview,
    ...(await loadExtras(viewerId, study.cards)),
  };
}
