// Repeatable random numbers: the same seed gives the same numbers, and similar seeds give different ones.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chance, shuffled } from './seeded-random.ts';

const drawn = (seed: number, below: number, times = 20) => {
  const next = chance(seed);
  return Array.from({ length: times }, () => next(below));
};

test('the same seed gives the same whole numbers, all below the bound', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 1, max: 1000 }), (seed, below) => {
      const numbers = drawn(seed, below);
      expect(drawn(seed, below)).toEqual(numbers);
      for (const number of numbers) expect(Number.isInteger(number) && number >= 0 && number < below).toBe(true);
    }),
  );
});

test('about half of many neighbouring seeds begin with heads', () => {
  const heads = Array.from({ length: 2000 }, (_, seed) => drawn(seed, 2, 1)[0]).filter((one) => one === 0).length;
  expect(heads).toBeGreaterThan(900);
  expect(heads).toBeLessThan(1100);
});

test('shuffling keeps every item, does not change its input, and can give any order', () => {
  const things = ['a', 'b', 'c'];
  const orders = new Set(Array.from({ length: 200 }, (_, seed) => shuffled(things, chance(seed)).join('')));
  expect([...orders].sort()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
  expect(things).toEqual(['a', 'b', 'c']);
});
