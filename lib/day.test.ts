// A learner's day, from 4 in the morning to 4 in the morning local time, in every time zone and when the clocks change.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { addDays, dateAt, dayAt, dayName, daysBetween, isDate, isZone, zoneNamed } from './day.ts';

const hour = 3_600_000;
const zones = [
  'UTC',
  'Europe/Berlin',
  'America/Los_Angeles',
  'Asia/Kolkata',
  'Asia/Tokyo',
  'Australia/Lord_Howe',
  'Pacific/Kiritimati',
  'Pacific/Pago_Pago',
  'America/St_Johns',
  'Africa/Casablanca',
  'Asia/Kathmandu',
];
const zone = fc.constantFrom(...zones);
const moment = fc.integer({ min: Date.UTC(2025, 0, 1), max: Date.UTC(2035, 0, 1) });

/** The local time there: `2026-12-18 04:00`. */
const wall = (at: number, timeZone: string) =>
  new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' }).format(at);

describe('a day', () => {
  test('has every moment from its start to its end, and then the next one starts', async () => {
    await fc.assert(
      fc.property(moment, zone, (now, where) => {
        const today = dayAt(now, where);
        expect(today.start).toBeLessThanOrEqual(now);
        expect(today.end).toBeGreaterThan(now);
        expect(dayAt(today.start, where)).toEqual(today);
        expect(dayAt(today.end - 1, where)).toEqual(today);
        const next = dayAt(today.end, where);
        expect(next.start).toBe(today.end);
        expect(next.date).toBe(addDays(today.date, 1));
      }),
      { numRuns: 500 },
    );
  });

  test('starts at 4 in the morning local time', async () => {
    await fc.assert(
      fc.property(moment, zone, (now, where) => {
        const { date, start } = dayAt(now, where);
        expect(wall(start, where)).toBe(`${date} 04:00`);
      }),
      { numRuns: 500 },
    );
  });

  test.each([
    ['Europe/Berlin', '2026-12-18T02:59:59Z', '2026-12-17', 24],
    ['Europe/Berlin', '2026-12-18T03:00:00Z', '2026-12-18', 24],
    ['America/Los_Angeles', '2026-12-18T11:59:59Z', '2026-12-17', 24],
    ['Asia/Tokyo', '2026-12-17T19:00:00Z', '2026-12-18', 24],
    // The clocks change in the night to Sunday, before 4.
    ['Europe/Berlin', '2027-03-27T12:00:00Z', '2027-03-27', 23],
    ['Europe/Berlin', '2026-10-24T12:00:00Z', '2026-10-24', 25],
    ['Australia/Lord_Howe', '2026-10-03T06:00:00Z', '2026-10-03', 23.5],
  ])('in %s it is at %s still or already %s, a day of %d hours', (where, now, date, hours) => {
    const today = dayAt(Date.parse(now), where);
    expect(today.date).toBe(date);
    expect((today.end - today.start) / hour).toBe(hours);
    expect(dateAt(Date.parse(now), where)).toBe(date);
  });
});

describe('the name of a day', () => {
  test.each([
    ['2026-12-17', 'today'],
    ['2026-12-18', 'today'],
    ['2026-12-19', 'tomorrow'],
    ['2026-12-20', 'Sunday'],
    ['2026-12-24', 'Thursday'],
    ['2026-12-25', '25 December'],
    ['2027-01-05', '5 January 2027'],
  ])('%s is “%s” on Friday, 18 December 2026', (date, name) => {
    expect(dayName(date, '2026-12-18')).toBe(name);
  });
});

test('days can be added and counted, across months and years', async () => {
  await fc.assert(
    fc.property(moment, fc.integer({ min: -800, max: 800 }), (now, days) => {
      const { date } = dayAt(now, 'UTC');
      expect(daysBetween(date, addDays(date, days))).toBe(days);
    }),
  );
});

test('unknown time zones and impossible dates are recognised', () => {
  expect(['Europe/Berlin', 'UTC'].every(isZone)).toBe(true);
  expect(['', 'Mars/Base', 'undefined', '../etc/passwd', 'x'.repeat(5_000)].some(isZone)).toBe(false);
  expect(zoneNamed('europe/berlin')).toBe('Europe/Berlin');
  expect(['2026-12-18', '2028-02-29'].every(isDate)).toBe(true);
  expect(['2026-02-29', '2026-13-01', '18.12.2026', '2026-12-18T00:00', ''].some(isDate)).toBe(false);
});
