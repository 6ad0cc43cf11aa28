// What a forecast needs to know about a learner's coming days.
import 'server-only';
import type { DueCard } from '#lib/cards/review/pick-study.ts';
import { type Week, weekDays, weekEndOf, weekOf } from '#lib/cards/review/week.ts';
import { secondsPerCard } from '#lib/cards/schedule/effort.ts';
import { dueAsMistake } from '#lib/cards/schedule/mistake.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { type DueForecast, forecastOf } from '#lib/cards/stats/forecast.ts';
import type { LocalDay } from '#lib/day.ts';
import { type CardStatus, findOwnSoonest } from '#lib/node/store/card-states.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { dayPlan } from '../plan/day-plan.ts';
import { loadDeck, loadToday } from '../plan/due-cards.ts';
import { readMistakes, readSettings } from '../request/reads.ts';
import { seenCards } from './seen-cards.ts';

/** The minutes that the other steps of an evening leave for cards. */
export async function loadCardMinutes(userId: string, today: LocalDay): Promise<(daysAhead: number) => number> {
  const { learner } = await loadToday(userId, today);
  const settings = await readSettings(userId);
  const later = settings ? (await dayPlan(userId, today, settings)).later : [];
  return (day) =>
    Math.max(0, learner.minutes - minutesOf(later[day - 1]?.steps.filter(({ kind }) => kind !== 'cards') ?? []));
}

export async function loadWeek(userId: string, round: readonly DueCard[], today: LocalDay): Promise<Week> {
  const { entries, learner, inDeck } = await loadToday(userId, today);
  const asked = [...round, ...(await loadDeck(userId, today)).cards];
  // Today's entries have only a part of a large deck. Cards beyond those that fill the week would change no bar.
  const room = Math.ceil((weekDays * learner.minutes * 60) / secondsPerCard) + asked.length;
  const deck = new Map<string, CardStatus>(
    inDeck > entries.length ? await findOwnSoonest(userId, weekEndOf(today), room) : [],
  );
  for (const entry of entries) deck.set(entry.card.id, entry);
  return weekOf(deck, asked, learner, today, await loadCardMinutes(userId, today));
}

export async function loadForecast(userId: string, today: LocalDay): Promise<DueForecast> {
  const { entries, learner } = await loadToday(userId, today);
  const asked = new Set(reviewOf(entries, learner, today).cards.map(({ card }) => card.id));
  const mistakes = await readMistakes(userId, today);
  const seen = await seenCards(userId);
  const dues = seen.flatMap((one) => (asked.has(one.id) ? [] : [dueAsMistake(one, mistakes.get(one.id), today).due]));
  return forecastOf(asked.size, dues, await loadCardMinutes(userId, today), today);
}
