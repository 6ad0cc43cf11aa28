// The time that a review is expected to take.
import { describe, expect, test } from 'vitest';
import { extraSecondsFor, minutesFor } from './effort.ts';

describe('minutesFor', () => {
  test('the recall table of eight cards is about three minutes', () => {
    expect(minutesFor(8)).toBe(3);
  });

  test('is at least one minute, always whole, and never shrinks as cards are added', () => {
    for (let cards = 0; cards < 200; cards += 1) {
      expect(minutesFor(cards)).toBeGreaterThanOrEqual(1);
      expect(Number.isInteger(minutesFor(cards))).toBe(true);
      expect(minutesFor(cards + 1)).toBeGreaterThanOrEqual(minutesFor(cards));
    }
  });
});

test('a line takes no extra time, a screen on a phone most of a minute, and a chapter five minutes', () => {
  expect([40, 450, 1500, 21_000].map(extraSecondsFor)).toEqual([0, 0, 42, 300]);
});
