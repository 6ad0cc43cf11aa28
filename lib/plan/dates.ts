// What the evenings of a plan are for, by their distance from its start and from the interview.
import { addDays, type Day, daysBetween } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';

/** Asking, the conversation with its repair, and the report. A shorter evening has no mock. */
export const mockMinutes = 12;

export const week = 7;
const hourMs = 3_600_000;
/** An interview is expected at 9 in the morning. The learner's day begins at 4. */
const afterDayStart = 5 * hourMs;

/** How many evenings before the interview are meant for practice. The last of them has a mock interview. */
export function reviewEvenings(startedOn: string, interview: string): number {
  const length = daysBetween(startedOn, interview);
  return length >= week ? 2 : Number(length >= 4);
}

/** Whether the interview is on this date or the next. A plan that starts then has one sitting. */
export const isImminent = (interview: string | null, date: string): boolean =>
  interview !== null && interview >= date && daysBetween(date, interview) <= 1;

/** From this date on, the mock in the middle is due; null in a plan of less than a week. */
export function middleOf(startedOn: string, interview: string): string | null {
  const length = daysBetween(startedOn, interview);
  return length >= week ? addDays(startedOn, Math.floor(length / 2)) : null;
}

/** Nine in the morning on the day of the interview; null without a date and after it. */
export function interviewMorning(interview: string | null, day: Day, now: number): number | null {
  if (interview === null || interview < day.date) return null;
  return Math.max(now, day.start + daysBetween(day.date, interview) * dayMs + afterDayStart);
}

/** Interviews are over by six in the evening. The learner's day ends ten hours later. */
export const isOver = (interview: string | null, day: Day, now: number): boolean =>
  interview !== null && (interview < day.date || (interview === day.date && day.end - now < 10 * hourMs));
