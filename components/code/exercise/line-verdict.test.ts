import { expect, test } from 'vitest';
import { lineVerdictOf } from './line-verdict.ts';

test.each([
  [[], null, 'Right: this code has no bug.'],
  [[], 3, 'Wrong: this code has no bug.'],
  [[4], null, 'Wrong: there is a bug in line 4.'],
  [[4, 5, 6], 5, 'Right line: the bug is in lines 4 to 6.'],
  [[4, 5, 7], 6, 'Wrong line: the bug is in lines 4, 5 and 7.'],
])('with wrong lines %j, the pick %s hears “%s”', (lines, picked, words) => {
  expect(lineVerdictOf(lines, picked)).toBe(words);
});
