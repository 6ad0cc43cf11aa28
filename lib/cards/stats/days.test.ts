import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dateAt, dayAt, daysBetween } from '#lib/day.ts';
import type { CardEvent } from '../schedule/fold.ts';
import type { GradeNumber } from '../schedule/schedule.ts';
import { dayCounter, streakOf, studyDays } from './days.ts';
import { retentionByPeriod, retentionOver, verdictOn } from './retention.ts';
import { type Series, seriesOf } from './series.ts';

const tokyo = (time: string): number => Date.parse(`2027-${time}+09:00`);
const today = dayAt(tokyo('03-31T20:00'), 'Asia/Tokyo');
const card = (grades: Readonly<Record<string, GradeNumber>>): Series => ({
  reviews: Object.entries(grades).map(([time, grade]) => ({ at: tokyo(time), grade })),
  reviewedBefore: null,
});

test('a review falls on the learner’s day in any zone, also when the clocks change', async () => {
  const zones = fc.constantFrom('Europe/Berlin', 'America/Los_Angeles', 'Australia/Lord_Howe', 'Asia/Kathmandu');
  const halfHours = fc.array(fc.nat(30 * 48), { minLength: 60, maxLength: 60 });
  const now = Date.UTC(2027, 3, 8);
  const property = fc.property(zones, halfHours, (zone, ages) => {
    const day = dayAt(now, zone);
    const times = ages.map((age) => now - age * 1_800_000);
    expect(times.map(dayCounter(day))).toEqual(times.map((at) => daysBetween(dateAt(at, zone), day.date)));
  });
  await fc.assert(property, { numRuns: 20 });
});

test('only a card’s first review of a day counts, never on the day it was new, and Hard passes', () => {
  const grades = card({ '03-29T20:00': 1, '03-29T20:01': 3, '03-30T23:00': 1, '03-31T03:59': 3, '03-31T04:00': 2 });
  const days = studyDays([grades], today);
  expect(retentionByPeriod(days).map(([name, { all }]) => [name, all.passed, all.of])).toEqual([
    ['Today', 1, 1],
    ['Yesterday', 0, 1],
    ['7 days', 1, 2],
  ]);
  expect([2, 1, 0].map((ago) => days.get(ago)?.reviews)).toEqual([2, 2, 1]);
});

test('a card is mature after 21 days, and a period ends with its last day', () => {
  const days = studyDays(
    [card({ '03-05T20:00': 3, '03-25T20:00': 3 }), card({ '03-03T20:00': 3, '03-24T20:00': 1 })],
    today,
  );
  expect(retentionOver(days, 30)).toMatchObject({ young: { passed: 1, of: 1 }, mature: { passed: 0, of: 1 } });
  expect(retentionOver(days, 7).all).toEqual({ passed: 1, of: 1 });
});

test('an imported card counts from its last review elsewhere, and not at all if it was made new', () => {
  const before = tokyo('01-01T20:00');
  const imported = tokyo('03-30T20:00');
  const now = tokyo('03-31T19:00');
  const event = (at: number, fields: object) => ({ id: String(at), at, seen: 0, ...fields }) as CardEvent;
  const grade = (at: number, grade: number) => event(at, { kind: 'grade', grade });
  const importedWith = (lastReview: number | null) => event(imported, { kind: 'set', memory: { lastReview } });
  const known = seriesOf([importedWith(before), grade(now, 3)]);
  const reset = seriesOf([grade(before, 3), importedWith(null), grade(now, 1)]);
  expect(retentionOver(studyDays([...known, ...reset], today), 1).mature).toEqual({ passed: 1, of: 1 });
});

test('a streak lasts until a whole day is missed', () => {
  const studied = card({ '03-27T20:00': 3, '03-29T20:00': 3, '03-30T20:00': 3 });
  expect(streakOf(studyDays([studied], today))).toBe(2);
  expect(streakOf(studyDays([studied], dayAt(today.end, today.zone)))).toBe(0);
});

test.each([
  [5, 19, 'too-few'],
  [16, 20, 'unsure'],
  [20, 20, 'above'],
  [22, 25, 'near'],
  [160, 200, 'below'],
  [8_900, 10_000, 'near'],
  [194, 200, 'above'],
])('%d of %d against the goal is %s', (passed, of, verdict) => {
  expect(verdictOn({ passed, of })).toBe(verdict);
});
