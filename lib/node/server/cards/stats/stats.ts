// Everything that the page of card statistics shows.
import 'server-only';
import type { Card } from '#lib/cards/card.ts';
import { type StudyDays, studyDays } from '#lib/cards/stats/days.ts';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { reviewCount } from '#lib/cards/stats/series.ts';
import type { LocalDay } from '#lib/day.ts';
import { giveWay } from '#lib/node/give-way.ts';
import { findFit } from '#lib/node/store/fits.ts';
import { findCard } from '../cards.ts';
import { type Seen, seenCards } from '../seen-cards.ts';
import { allSeries } from './history.ts';

type Statistics = {
  readonly days: StudyDays;
  readonly reviews: number;
  readonly cards: number;
  /** The reviews that the days count, by how they ended. */
  readonly known: number;
  readonly missed: number;
  readonly hardest: readonly { readonly card: Card; readonly lapses: number }[];
  readonly fit: Fit | null;
};

const hardestShown = 5;

async function loadHardest(userId: string, seen: readonly Seen[]): Promise<Statistics['hardest']> {
  const found = seen.slice(0, hardestShown).map(async ({ id, lapses }) => {
    const card = lapses > 0 && (await findCard(userId, id));
    return card ? [{ card, lapses }] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Null before the first review. */
export async function loadStatistics(userId: string, today: LocalDay): Promise<Statistics | null> {
  const all = await allSeries(userId);
  const seen = await seenCards(userId);
  const fit = await findFit(userId);
  if (all.length === 0 && seen.length === 0 && !fit) return null;
  await giveWay();
  const days = studyDays(all, today);
  await giveWay();
  const answers = all.flatMap(({ reviews }) => reviews.filter(({ isBeforeStudy }) => !isBeforeStudy));
  const missed = answers.filter(({ grade }) => grade === 1).length;
  return {
    days,
    reviews: reviewCount(all),
    cards: all.length,
    known: answers.length - missed,
    missed,
    hardest: await loadHardest(userId, seen),
    fit,
  };
}
