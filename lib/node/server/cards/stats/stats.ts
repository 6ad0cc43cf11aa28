// Everything that the page of card statistics shows.
import 'server-only';
import { type Card, isOwnId } from '#lib/cards/card.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { type StudyDays, studyDays } from '#lib/cards/stats/days.ts';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { type Forecast, forecastOf } from '#lib/cards/stats/forecast.ts';
import { reviewCount } from '#lib/cards/stats/series.ts';
import type { LocalDay } from '#lib/day.ts';
import { cardById } from '#lib/node/course/cards.ts';
import { namedLevels } from '#lib/node/course/path.ts';
import { type Database, database } from '../../db.ts';
import { dayPlan } from '../../plan/day-plan.ts';
import { todayOf } from '../../plan/due-cards.ts';
import { settingsOf } from '../../plan/plan.ts';
import { inMs, reader } from '../../reader.ts';
import { findCard } from '../cards.ts';
import { allSeries } from './log.ts';
import { fitOf } from './store.ts';

type Statistics = {
  readonly forecast: Forecast;
  readonly days: StudyDays;
  readonly reviews: number;
  readonly hardest: readonly { readonly card: Card; readonly lapses: number }[];
  readonly fit: Fit | null;
};
type Seen = readonly [cardId: string, due: number, lapses: number];

const hardestShown = 5;

/** The reviewed cards that are still asked, hardest first. */
async function seenCards(userId: string): Promise<readonly Seen[]> {
  const sql = `SELECT cardId, ${inMs('due')}, lapses FROM CardState
    WHERE userId = :userId AND state > 0 AND NOT aside ORDER BY lapses DESC, difficulty DESC`;
  return (await reader())<Seen>(sql, { userId }).filter(([id]) => isOwnId(id) || cardById(id));
}

async function forecastFor(userId: string, seen: readonly Seen[], today: LocalDay): Promise<Forecast> {
  const { entries, learner } = await todayOf(userId, today);
  const asked = new Set(reviewOf(entries, learner, today).cards.map(({ card }) => card.id));
  const dues = seen.flatMap(([id, due]) => (asked.has(id) ? [] : [due]));
  const settings = await settingsOf(userId);
  const later = settings ? (await dayPlan(userId, today, settings, namedLevels)).later : [];
  return forecastOf(asked.size, dues, (day) => later[day - 1]?.cards ?? learner.minutes, today);
}

async function hardestOf(db: Database, userId: string, seen: readonly Seen[]): Promise<Statistics['hardest']> {
  const found = seen.slice(0, hardestShown).map(async ([id, , lapses]) => {
    const card = lapses > 0 && findCard(db.direct.read, userId, id);
    return card ? [{ card, lapses }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Null before the first review. */
export async function statisticsOf(userId: string, today: LocalDay): Promise<Statistics | null> {
  const db = await database();
  const [all, seen, fit] = [await allSeries(db, userId), await seenCards(userId), await fitOf(db, userId)];
  if (all.length === 0 && seen.length === 0 && !fit) return null;
  return {
    forecast: await forecastFor(userId, seen, today),
    days: studyDays(all, today),
    reviews: reviewCount(all),
    hardest: await hardestOf(db, userId, seen),
    fit,
  };
}
