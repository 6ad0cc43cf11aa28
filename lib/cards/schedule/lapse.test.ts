// A miss is a lapse: it never makes its card due later, or better known.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { dayMs } from '#lib/time.ts';
import { intervalsOf } from '../stats/intervals.ts';
import { seriesOf } from '../stats/series.ts';
import { type CardEvent, fold, historyOf } from './fold.ts';
import { type GradeNumber, type Memory, retrievability } from './schedule.ts';

const hour = 3_600_000;
const start = Date.UTC(2026, 0, 1, 19);

type Press = GradeNumber | 'miss' | 'bring';

function eventOf(press: Press, at: number, seen = 0): CardEvent {
  const base = { id: `${press} ${at} ${seen}`, at, seen };
  return typeof press === 'number' ? { ...base, kind: 'grade', grade: press } : { ...base, kind: press };
}

const on = (press: Press, ...days: number[]): CardEvent[] => days.map((at) => eventOf(press, start + at * dayMs));
const memoryOf = (log: readonly CardEvent[]): Memory => fold('fencing-who-checks', log, null)!;

test('a miss anywhere in any history never makes the card due later, more stable or more likely to be recalled', async () => {
  const gap = fc.oneof(
    fc.constant(0),
    ...[hour, 14 * hour, 4 * dayMs, 400 * dayMs].map((max) => fc.noBias(fc.nat(max))),
  );
  const presses = fc.array(fc.tuple(fc.constantFrom<Press>(1, 2, 3, 3, 4, 'miss', 'miss', 'bring'), gap), {
    minLength: 2,
    maxLength: 25,
    size: 'max',
  });
  const property = fc.property(presses, fc.nat(), gap, fc.string(), (all, place, later, cardId) => {
    let now = start;
    const added = place % all.length;
    const log = all.map(([press, passed], seen) => {
      now += passed;
      return eventOf(seen === added ? 'miss' : press, now, seen);
    });
    const missed = fold(cardId, log, null)!;
    const plain = fold(cardId, log.toSpliced(added, 1), null)!;
    expect(missed.due).toBeLessThanOrEqual(plain.due);
    expect(missed.stability).toBeLessThanOrEqual(plain.stability);
    expect(retrievability(missed, now + later)).toBeLessThanOrEqual(retrievability(plain, now + later));
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test.each([
  { knew: [0, 1], wrong: [], due: 10 },
  { knew: [0, 1, 5], wrong: [4], due: 8 },
  { knew: [0, 1, 3, 5, 7], wrong: [2, 4, 6], due: 8 },
])('known on days $knew and missed on $wrong, a card is due on day $due', ({ knew, wrong, due }) => {
  const log = [...on(3, ...knew), ...on('miss', ...wrong)];
  const { stability, difficulty } = memoryOf([...on(3, ...knew), ...on(1, ...wrong)]);
  expect(memoryOf(log)).toMatchObject({ due: start + due * dayMs, lapses: wrong.length, stability, difficulty });
});

test('only the first miss of a day weakens the card, and a right answer on that day does not strengthen it', () => {
  const log = [...on(3, 0, 1), ...on('miss', 4)];
  const { stability } = memoryOf(log);
  expect(memoryOf([...log, ...on('miss', 4.1)]).stability).toBe(stability);
  expect(memoryOf([...log, ...on(3, 4.1)])).toMatchObject({ stability, scheduledDays: 1 });
  expect(memoryOf([...log, ...on('miss', 5)]).stability).toBeLessThan(stability);
});

test('a history shows when the card really returns, not the minutes of a learning step', () => {
  const history = historyOf('fencing-who-checks', [...on(3, 0, 1, 60.01), ...on(1, 60), ...on('miss', 70)], null);
  expect(history[3]!.after.scheduledDays).toBeGreaterThan(1);
  expect(intervalsOf('fencing-who-checks', history, dayAt(start, 'UTC'))).toEqual([
    '1 day',
    '9 days',
    'within 1 day',
    '1 day',
    'within 1 day',
  ]);
});

test('the statistics and the fit read each lapse as Again, once the card is studied', () => {
  const gradesOf = (log: readonly CardEvent[]): number[] =>
    seriesOf(log).flatMap(({ reviews }) => reviews.map(({ grade }) => grade));
  const log = [...on('miss', 0, 4, 4.1), ...on(3, 1, 5)];
  expect(gradesOf(log)).toEqual([1, 3, 1, 3]);
  expect(gradesOf(on('miss', 0))).toEqual([]);
});
