// A learner's day. It begins at 4 in the morning in their time zone, so an evening that runs past midnight is one
// evening. A date is plain text, `2026-12-18`, which means the same in every time zone.
import { TZDate } from '@date-fns/tz';
import { makeMemo } from './memo.ts';
import { dayMs, type EpochMs } from './time.ts';

export type Day = {
  readonly date: string;
  readonly start: EpochMs;
  /** When the next day starts. A day has 23 or 25 hours when the clocks change. */
  readonly end: EpochMs;
};

/** A day with its time zone, so that later moments can be dated in the same zone. */
export type LocalDay = Day & { readonly zone: string };

export const firstHour = 4;

/** Making a format takes long, and every request names a zone. */
const zones = makeMemo<string | null>(100);

/** The time zone as this machine spells it, or null if it does not know the name. */
export function zoneNamed(name: string): string | null {
  return zones(name, () => {
    try {
      return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
    } catch {
      return null;
    }
  });
}

export const isZone = (name: string) => zoneNamed(name) !== null;

/** Whether this is a real date, written as `2026-12-18`. */
export function isDate(text: string): boolean {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) return false;
  const at = Date.parse(`${text}T00:00:00Z`);
  return Number.isFinite(at) && new Date(at).toISOString().startsWith(text);
}

/** One plan counts with the same few dates thousands of times. */
const midnights = makeMemo<EpochMs>(1000);
const dates = makeMemo<string>(1000);

const midnightOf = (date: string): EpochMs => midnights(date, () => Date.parse(date));

export function addDays(date: string, days: number): string {
  return dates(`${date} ${days}`, () =>
    new Date(Date.parse(`${date}T00:00:00Z`) + days * dayMs).toISOString().slice(0, 10),
  );
}

/** Days from `from` to `to`; negative if `to` is earlier. */
export function daysBetween(from: string, to: string): number {
  return Math.round((midnightOf(to) - midnightOf(from)) / dayMs);
}

const starts = makeMemo<EpochMs>(2000);

function startOf(date: string, zone: string): EpochMs {
  return starts(`${date} ${zone}`, () => {
    const [year, month, day] = date.split('-').map(Number) as [number, number, number];
    return new TZDate(year, month - 1, day, firstHour, zone).getTime();
  });
}

/** The date of the learner's day at this moment in this time zone. No zone is more than a day from UTC. */
export function dateAt(at: EpochMs, zone: string): string {
  const date = addDays('1970-01-01', Math.floor(at / dayMs));
  if (at < startOf(date, zone)) return addDays(date, -1);
  return at < startOf(addDays(date, 1), zone) ? date : addDays(date, 1);
}

/** The learner's day at this moment in this time zone. */
export function dayAt(now: EpochMs, zone: string): LocalDay {
  const date = dateAt(now, zone);
  return { date, start: startOf(date, zone), end: startOf(addDays(date, 1), zone), zone };
}

const formats = {
  weekday: new Intl.DateTimeFormat('en-GB', { weekday: 'long', timeZone: 'UTC' }),
  date: new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' }),
  dateAndYear: new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'UTC' }),
};

/** `today`, `tomorrow`, `Thursday`, `15 October`, or in another year `15 October 2027`. */
export function dayName(date: string, today: string): string {
  const days = daysBetween(today, date);
  if (days <= 0) return 'today';
  if (days === 1) return 'tomorrow';
  const isSameYear = date.slice(0, 4) === today.slice(0, 4);
  const format = days < 7 ? formats.weekday : isSameYear ? formats.date : formats.dateAndYear;
  return format.format(Date.parse(date));
}
