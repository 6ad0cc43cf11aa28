// The floors of the rates in content/manual/figures.md.
// @module-tag slow
import { expect, test } from 'vitest';
import { blindMeasures } from './blind.fixture.ts';

test.each([
  ['a fatal detail is named', 0.2, 1],
  ['another right design is mostly heard', 0.9, 1],
  ['right text is called wrong', 0, 0.03],
  ['a clarifying question gets the right fact', 0.85, 1],
  ['a clarifying question gets a wrong fact', 0, 0.05],
])('%s at a rate from %d to %d', { timeout: 180_000 }, (name, min, max) => {
  const results = blindMeasures[name]();
  const rate = results.filter(Boolean).length / results.length;
  expect(rate).toBeGreaterThanOrEqual(min);
  expect(rate).toBeLessThanOrEqual(max);
});
