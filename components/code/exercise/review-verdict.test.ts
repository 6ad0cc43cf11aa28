import { expect, test } from 'vitest';
import { exerciseById } from '#content/puzzles/exercises.ts';
import { reviewVerdictOf } from './review-verdict.ts';

const source = `${'a();\n'.repeat(6)}b(\n  c);`;
const bug = 0;
const other = 1;
const nothing = 2;

test.each([
  [[], null, nothing, 'Right: this code has no bug.'],
  [[], 3, bug, 'Wrong: this code has no bug.'],
  [[], null, bug, 'Wrong: your two answers disagree, and this code has no bug.'],
  [[], 3, nothing, 'Wrong: your two answers disagree, and this code has no bug.'],
  [[6, 4], null, nothing, 'Wrong: the bug is in line 6.'],
  [[6, 4], 6, nothing, 'Wrong: your two answers disagree, and the bug is in line 6.'],
  [[6, 4], 6, bug, 'Right statement: the bug is in line 6.'],
  [[6, 4], 4, bug, 'Right statement: your pick is part of the bug in line 6.'],
  [[6, 4], 6, other, 'Wrong prediction, but the bug is in line 6.'],
  [[8, 7], 7, bug, 'Right statement: the bug is in lines 7 to 8.'],
  [[6, 4], 5, bug, 'Wrong statement: the bug is in line 6.'],
])('with wrong lines %j, line %s and option %s hear “%s”', (lines, line, option, words) => {
  const right = lines.length > 0 ? bug : nothing;
  const options = [bug, other, nothing].map((at) => ({ text: '', isRight: at === right }));
  expect(reviewVerdictOf(source, { lines, options, why: '', card: '' }, { line, option })).toBe(words);
});

test.each([
  ['cache-rebuild', 'redis.del('],
  ['email-digest', 'redis.del('],
  ['invoice-run', 'redis.setnx('],
  ['nightly-backup', 'end > ctx.now()'],
  ['payout-batch', 'redis.del('],
  ['ticket-sale', 'redis.set('],
  ['video-encoder', 'redis.incr('],
])('the main line of %s has %s', (id, code) => {
  const { source, review } = exerciseById(id)!;
  expect(source.split('\n')[review!.lines[0]! - 1]).toContain(code);
});
