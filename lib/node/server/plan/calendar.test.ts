// Reads the calendar file back as a phone would: joins folded lines, then removes the escapes.
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { type CalendarInput, calendarFile, isTimeOfDay, startsAt } from './calendar.ts';

type Event = ReadonlyMap<string, string>;

function eventsIn(file: string): readonly Event[] {
  const lines = file.replaceAll('\r\n ', '').split('\r\n');
  const events: Map<string, string>[] = [];
  let inAlarm = false;
  for (const line of lines) {
    if (line === 'BEGIN:VEVENT') events.push(new Map());
    if (line.endsWith(':VALARM')) inAlarm = line.startsWith('BEGIN');
    const [, name = '', value = ''] = /^([A-Z-]+)(?:;[^:]*)?:(.*)$/.exec(line) ?? [];
    events.at(-1)?.set(inAlarm ? `ALARM ${name}` : name, value);
  }
  return events;
}

const plainText = (value = '') => value.replaceAll(/\\(.)/g, (_, letter) => (letter === 'n' ? '\n' : letter));

const input: CalendarInput = {
  userId: 'one',
  evenings: [
    { date: '2026-03-28', minutes: 25, about: 'Redlock, payments aloud' },
    { date: '2026-03-29', minutes: 40, about: 'Cards' },
  ],
  interview: '2026-03-30',
  at: '20:00',
  site: 'https://fencepost.example/',
  now: Date.parse('2026-03-01T12:00:00Z'),
};
const read = (change: Partial<CalendarInput> = {}) => eventsIn(calendarFile({ ...input, ...change }));

describe('the calendar file', () => {
  test('has an event for each evening, with a reminder at its start, and the interview as a whole day', () => {
    const [first, second, interview, ...more] = read();
    expect(more).toEqual([]);
    expect(first?.get('DTSTART')).toBe('20260328T200000');
    expect(first?.get('DTEND')).toBe('20260328T202500');
    expect(first?.get('SUMMARY')).toBe('Fencepost\\, 25 min');
    expect(plainText(first?.get('DESCRIPTION'))).toBe('Redlock, payments aloud\nhttps://fencepost.example');
    expect(first?.get('URL')).toBe('https://fencepost.example');
    expect(first?.get('ALARM TRIGGER')).toBe('PT0S');
    expect(second?.get('DTEND')).toBe('20260329T204000');
    expect(interview?.get('DTSTART')).toBe('20260330');
    expect(interview?.get('SUMMARY')).toBe('Interview');
  });

  test('has the alarm after all properties of its event', () => {
    const file = calendarFile({ ...input, site: `https://${'long.'.repeat(20)}example` });
    expect(file.match(/(?<=END:VALARM\r\n).*/g)).toEqual(['END:VEVENT', 'END:VEVENT']);
  });

  test('an evening after midnight is on the next date', () => {
    expect(read({ at: '00:30' })[0]?.get('DTSTART')).toBe('20260329T003000');
    expect(read({ at: '23:50' })[0]?.get('DTEND')).toBe('20260329T001500');
  });

  test('a later file updates the events of an earlier one, and never those of another learner', () => {
    const before = read();
    const after = read({ now: input.now + 60_000, at: '21:00' });
    const other = read({ userId: 'two' });
    const ids = (events: readonly Event[]) => events.map((event) => event.get('UID'));
    expect(ids(after)).toEqual(ids(before));
    expect(new Set([...ids(before), ...ids(other)]).size).toBe(6);
    expect(Number(after[0]?.get('SEQUENCE'))).toBeGreaterThan(Number(before[0]?.get('SEQUENCE')));
    expect(read({ interview: '2026-04-02' }).at(-1)?.get('UID')).toBe(before.at(-1)?.get('UID'));
  });

  test('has the chosen hour on every date, whatever this machine’s time zone, and keeps every letter', {
    tags: 'slow',
  }, async () => {
    const evening = fc.record({
      days: fc.integer({ min: 0, max: 800 }),
      minutes: fc.integer({ min: 5, max: 180 }),
      about: fc.string({ unit: 'grapheme', maxLength: 120 }).filter((text) => !/[\p{Cc}\p{Zl}\p{Zp}]/u.test(text)),
    });
    const time = fc
      .tuple(fc.integer({ min: 4, max: 23 }), fc.integer({ min: 0, max: 59 }))
      .map((parts) => parts.map((part) => String(part).padStart(2, '0')).join(':'));
    const zone = process.env.TZ;
    onTestFinished(() => {
      if (zone === undefined) delete process.env.TZ;
      else process.env.TZ = zone;
    });
    await fc.assert(
      fc.property(evening, time, fc.constantFrom('UTC', 'Europe/Berlin', 'America/New_York'), (one, at, TZ) => {
        process.env.TZ = TZ;
        const date = addDays('2026-01-01', one.days);
        const file = calendarFile({ ...input, evenings: [{ ...one, date }], at });
        const [event] = eventsIn(file);
        expect(event?.get('DTSTART')).toBe(`${date}T${at}00`.replaceAll(/[-:]/g, ''));
        expect(plainText(event?.get('DESCRIPTION'))).toBe(`${one.about}\nhttps://fencepost.example`);
        expect(file.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
        expect(file.endsWith('END:VCALENDAR\r\n')).toBe(true);
        const longest = Math.max(...file.split('\r\n').map((line) => Buffer.byteLength(line)));
        expect(longest).toBeLessThanOrEqual(75);
      }),
      { seed: 8, numRuns: 300 },
    );
  });
});

test('a time of day has two digits each for the hour and the minutes', () => {
  expect(['20:00', '00:00', '23:59'].filter(isTimeOfDay)).toHaveLength(3);
  expect(['24:00', '8:00', '20:60', '20:00:00', '', 'noon', '20:00\n'].filter(isTimeOfDay)).toEqual([]);
});

test('tonight begins at that hour in the learner’s time zone, and after midnight if the hour is early', () => {
  const day = dayAt(Date.parse('2026-12-18T12:00:00Z'), 'Europe/Berlin');
  expect(startsAt(day, '20:00')).toBe(Date.parse('2026-12-18T20:00:00+01:00'));
  expect(startsAt(day, '04:00')).toBe(day.start);
  expect(startsAt(day, '00:30')).toBe(Date.parse('2026-12-19T00:30:00+01:00'));
});
