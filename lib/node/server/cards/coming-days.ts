// How many cards each of a learner's coming days asks.
import 'server-only';
import { dueAsMistake } from '#lib/cards/schedule/mistake.ts';
import { isNew } from '#lib/cards/schedule/queue.ts';
import { isTakenUp } from '#lib/cards/schedule/review.ts';
import { type DueForecast, forecastOf } from '#lib/cards/stats/forecast.ts';
import type { LocalDay } from '#lib/day.ts';
import { minutesOf } from '#lib/plan/minutes.ts';
import { dayPlan } from '../plan/day-plan.ts';
import { dueCount, loadDeck, loadToday } from '../plan/due-cards.ts';
import { readMistakes, readSettings } from '../request/reads.ts';
import { seenCards } from './seen-cards.ts';

/** The minutes that the other steps of an evening leave for cards. */
async function loadCardMinutes(userId: string, today: LocalDay): Promise<(daysAhead: number) => number> {
  const { learner } = await loadToday(userId, today);
  const settings = await readSettings(userId);
  const later = settings ? (await dayPlan(userId, today, settings)).later : [];
  return (day) =>
    Math.max(0, learner.minutes - minutesOf(later[day - 1]?.steps.filter(({ kind }) => kind !== 'cards') ?? []));
}

export async function loadForecast(userId: string, today: LocalDay): Promise<DueForecast> {
  const { entries, learner } = await loadToday(userId, today);
  const asked = new Set((await loadDeck(userId, today)).cards.map(({ card }) => card.id));
  const mistakes = await readMistakes(userId, today);
  const brought = new Map(entries.map(({ card, broughtAt }) => [card.id, broughtAt ?? 0]));
  // After a plan has ended, only the cards that the learner has taken up since then come back.
  const seen = (await seenCards(userId)).filter((memory) => {
    const entry = { memory, missedAt: mistakes.get(memory.id), broughtAt: brought.get(memory.id) ?? 0 };
    return isTakenUp(entry, learner.planned?.stoppedAt ?? 0);
  });
  const dues = seen.flatMap((one) => (asked.has(one.id) ? [] : [dueAsMistake(one, mistakes.get(one.id), today).due]));
  // A missed question has a date before its first grade.
  const unseen = entries.filter((one) => isNew(one) && one.missedAt !== undefined && !asked.has(one.card.id));
  const all = [...dues, ...unseen.map(() => today.end)];
  return forecastOf(await dueCount(userId, today), all, await loadCardMinutes(userId, today), today);
}
