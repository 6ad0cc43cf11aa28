import { expect, test } from 'vitest';
import { depthWord, isBeyond } from './depth.ts';

test('a depth contains itself and those before it', () => {
  expect(isBeyond('staff', 'senior')).toBe(true);
  expect(isBeyond('senior', 'senior')).toBe(false);
  expect(isBeyond('mid', 'senior')).toBe(false);
});

test('the basic depth has no label', () => {
  expect(['mid', 'senior', 'staff'].map((depth) => depthWord(depth as 'mid'))).toEqual(['', ', senior', ', staff']);
});
