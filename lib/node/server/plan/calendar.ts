// The remaining evenings as a calendar file, so that the learner's phone reminds them. Times have no zone: 20:00 is
// 20:00 wherever the phone is.
import 'server-only';
import { createHash } from 'node:crypto';
import ical, { ICalAlarmType, ICalEventTransparency } from 'ical-generator';
import { addDays, type Day } from '#lib/day.ts';

type CalendarEvening = {
  /** The learner's day, `2026-12-18`. */
  readonly date: string;
  readonly minutes: number;
  /** The plan in a few words. */
  readonly about: string;
};

export type CalendarInput = {
  readonly userId: string;
  readonly evenings: readonly CalendarEvening[];
  readonly interview: string;
  /** When evenings begin, `20:00`. */
  readonly at: string;
  /** The address of the site: `https://fencepost.example`. */
  readonly site: string;
  /** Where the events lead, if not to `site`. */
  readonly link?: string | null;
  readonly now: number;
};

export const usualTime = '20:00';
const dayBegins = '04:00';
const minuteMs = 60_000;

/** Whether this is a time of day, written as `20:00`. */
export function isTimeOfDay(text: string): boolean {
  return /^([01]\d|2[0-3]):[0-5]\d$/.test(text);
}

/** The library writes a time without zone from its UTC numbers, so pass the local time as if it were UTC. */
const floating = (date: string, time: string) => new Date(`${date}T${time}:00Z`);

/** A learner's day ends at 4 in the morning, so an evening at 00:30 is on the next calendar date. */
const calendarDate = (date: string, at: string) => (at < dayBegins ? addDays(date, 1) : date);

export function startsAt({ start }: Day, at: string): number {
  const minutes = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
  const sinceDayBegan = (minutes(at) - minutes(dayBegins) + 24 * 60) % (24 * 60);
  return start + sinceDayBegan * minuteMs;
}

/** RFC 5545, 3.6.1 puts an event's properties before its alarms, but the library writes the URL after them. */
const withAlarmsLast = (file: string): string =>
  file.replace(/^(BEGIN:VALARM\r\n.*?^END:VALARM\r\n)(.*?)(?=^END:VEVENT)/gms, '$2$1');

export function calendarFile({ userId, evenings, interview, at, site, link, now }: CalendarInput): string {
  const { hostname } = new URL(site);
  const { origin } = URL.parse(link ?? '') ?? new URL(site);
  // The same in every file of one learner, so that a new file updates the old events. Different for each learner,
  // because a family may share a calendar.
  const owner = createHash('sha256').update(userId).digest('hex').slice(0, 16);
  // Calendars keep the event with the higher number.
  const written = { sequence: Math.floor(now / minuteMs), stamp: new Date(now) };
  const calendar = ical({ name: 'Fencepost', prodId: { company: 'Fencepost', product: 'Evenings', language: 'EN' } });
  for (const { date, minutes, about } of evenings) {
    const start = floating(calendarDate(date, at), at);
    calendar.createEvent({
      ...written,
      id: `evening-${date}-${owner}@${hostname}`,
      floating: true,
      start,
      end: new Date(start.getTime() + minutes * minuteMs),
      summary: `Fencepost, ${minutes} min`,
      // Some calendars show only an event's text and not its link.
      description: `${about}\n${origin}`,
      url: origin,
      alarms: [{ type: ICalAlarmType.display, trigger: 0, description: `Fencepost, ${minutes} min: ${about}` }],
    });
  }
  calendar.createEvent({
    ...written,
    id: `interview-${owner}@${hostname}`,
    floating: true,
    allDay: true,
    start: floating(interview, '00:00'),
    summary: 'Interview',
    // The hour is unknown, so do not block the whole day.
    transparency: ICalEventTransparency.TRANSPARENT,
  });
  // Each line must end with a line break, but the library omits the last one.
  return `${withAlarmsLast(calendar.toString()).trimEnd()}\r\n`;
}
