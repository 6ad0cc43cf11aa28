// How many of the chapters' cards a learner will probably recall: today, and at the interview or in four weeks.
import { dayMs } from '#lib/time.ts';
import type { Readiness } from './readiness.ts';

export type RecallForecast = { readonly today: number; readonly later: number };

const daysWithoutDate = 28;
const dayAndMonth = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

export function recallOf(
  readinessAt: (when: number) => Readiness,
  now: number,
  interviewAt: number | null,
): RecallForecast {
  function cardsAt(when: number): number {
    const { expected, cards } = readinessAt(when);
    return Math.round(expected * cards);
  }
  return { today: cardsAt(now), later: cardsAt(interviewAt ?? now + daysWithoutDate * dayMs) };
}

/** Empty while there is nothing to recall. On the day of the interview there is no later. */
export function recallInWords({ today, later }: RecallForecast, interview: string | null, date: string): string {
  if (today === 0) return '';
  const now = `Today you would recall about ${today} of the course’s cards.`;
  if (interview === date || later === today) return now;
  const when = interview ? `on ${dayAndMonth.format(Date.parse(interview))}` : 'in four weeks';
  return `${now} If you stop reviewing, that falls to ${later || 'none'} ${when}.`;
}
