// A cache gives the results of its function, and calls it once for each pair.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Cache, newCache, recall } from './cache.ts';

const keys = fc.oneof(fc.integer({ min: -3, max: 3 }), fc.integer());

test('each pair is computed once and keeps its result while the cache grows', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(keys, keys), { maxLength: 200, size: 'max' }), (pairs) => {
      const asked: string[] = [];
      const cache = newCache((list: string[], a, b) => list.push(`${a} ${b}`));
      for (const [a, b] of [...pairs, ...pairs]) expect(asked[recall(cache, asked, a, b) - 1]).toBe(`${a} ${b}`);
      expect(new Set(asked).size).toBe(asked.length);
    }),
  );
});

test('the function can use its own cache', () => {
  const sums: Cache<null> = newCache((_, n) => (n === 1 ? 1 : n + recall(sums, null, n - 1, 0)));
  expect([recall(sums, null, 100, 0), recall(sums, null, 10, 0), sums.size]).toEqual([5050, 55, 100]);
});

test('a result that would look like a free slot is refused', () => {
  expect(() =>
    recall(
      newCache(() => 0),
      null,
      1,
      2,
    ),
  ).toThrow('cannot store');
});
