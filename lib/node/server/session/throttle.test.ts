// The time is an argument, so the tests need not wait.
import { expect, test } from 'vitest';
import { makeThrottle, type Throttle } from './throttle.ts';

const quarter = 15 * 60_000;
const start = Date.UTC(2026, 0, 1);

/** After ten tries for `key`, one a second. */
function exhausted(): Throttle {
  const throttle = makeThrottle(quarter);
  for (let at = 0; at < 10; at += 1) expect(throttle.take('key', 10, start + at * 1_000)).toBe(true);
  return throttle;
}

test('one more try is allowed when the oldest one is a quarter of an hour old', () => {
  const { take } = exhausted();
  expect([quarter - 1, quarter, quarter].map((later) => take('key', 10, start + later))).toEqual([false, true, false]);
});

test('tries for one key do not block another', () => {
  expect(exhausted().take('other', 10, start + 10_000)).toBe(true);
});

test('a refund gives one try back, and clearing gives all', () => {
  const { take, refund, clear } = exhausted();
  refund('key');
  expect([take('key', 10, start), take('key', 10, start)]).toEqual([true, false]);
  clear('key');
  expect(take('key', 1, start)).toBe(true);
});

test('tries that a wrong clock dated in the future do not block', () => {
  expect(exhausted().take('key', 10, start - 2 * quarter)).toBe(true);
});

test('a flood of invented keys does not use more and more memory, and the oldest are forgotten first', () => {
  const { take } = exhausted();
  for (let at = 0; at < 10_001; at += 1) take(`flood-${at}`, 10, start + 10_000);
  expect(take('key', 10, start + 10_000)).toBe(true);
});
