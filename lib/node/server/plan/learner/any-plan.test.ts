// The rules of every plan, in lives of odd lengths, minutes and dates. The other tests here lead the usual ones.
// @module-tag slow

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import { isDue } from '#lib/cards/schedule/queue.ts';
import { justClosedIn, rulesOfAnyPlan } from './any-plan.fixture.ts';
import { live } from './life.fixture.ts';

const shortEvenings = [
  { days: 3, minutes: 5, level: 'senior', missed: [1] },
  { days: 11, minutes: 9, level: 'mid', missed: [] },
];
const drawn = await fc.sample(
  fc.record({
    days: fc.integer({ min: 2, max: 24 }),
    minutes: fc.integer({ min: 5, max: 90 }),
    level: fc.constantFrom(...depths),
    missed: fc.uniqueArray(fc.integer({ min: 1, max: 23 }), { maxLength: 8 }),
    seed: fc.nat(),
    start: fc.nat(800),
  }),
  { seed: 31, numRuns: 12 },
);

describe('any plan', async () => {
  const lived = [];
  for (const life of [...shortEvenings, ...drawn]) lived.push({ life, ...(await live(life)) });

  for (const [rule, check] of Object.entries(rulesOfAnyPlan)) test(rule, () => check(lived));

  test('among these has a question that is due on the evening after it was closed', () => {
    const closed = lived.flatMap(({ evenings }) => justClosedIn(evenings));
    expect(closed.filter(({ memory, today }) => isDue(memory, today))).not.toEqual([]);
  });
});
