// The checker judges every program of the exercises, so that no right answer is marked wrong and no wrong one passes.
// @module-tag slow

import { describe, expect, test } from 'vitest';
import type { Goal } from '#lib/code/question.ts';
import { exercises, starterSource } from './index.ts';
import { usualLock } from './pieces.ts';
import { linesOf, programOf } from './program.ts';
import { hasBug, verdictOf, violationOf } from './verdict.fixture.ts';

function expectToPass(source: string, goals: readonly Goal[]): void {
  const holding = goals.map((goal) => ({ ...goal, kind: 'holds' }));
  expect(verdictOf(source, goals)).toMatchObject({ kind: 'checked', findings: expect.arrayContaining(holding) });
}

function fails(source: string, goals: readonly Goal[]): boolean {
  const outcome = verdictOf(source, goals);
  return outcome.kind === 'rejected' || violationOf(outcome) !== undefined;
}

const uselessPrograms = {
  'never locks': programOf({ acquire: '', work: 'await work(await redis.incr("fence"));', release: '' }),
  'always gives up': 'export async function withLock() { return false; }',
  'locks and never works': programOf({ ...usualLock, work: '' }),
};

test('there are ten, of which two are right and the last is empty', () => {
  expect(exercises.map(({ review }) => (review ? review.lines.length > 0 : null))).toEqual([
    true,
    true,
    true,
    true,
    false,
    true,
    true,
    false,
    true,
    null,
  ]);
});

test('neither its place nor its length gives the right option away', () => {
  const lists = exercises.flatMap(({ review }) => (review?.lines.length ? [review.options] : []));
  expect(new Set(lists.map((options) => options.findIndex(({ isRight }) => isRight))).size).toBe(3);
  const longest = lists.map((options) => options.reduce((a, b) => (b.text.length > a.text.length ? b : a)));
  expect(longest.filter(({ isRight }) => isRight).length).toBeLessThan(lists.length / 2);
});

test('a line of a review must occur exactly once in its program', () => {
  expect(linesOf('a\n  b\nc', 'c', 'a\nb')).toEqual([1, 2, 3]);
  expect(() => linesOf('a\na', 'a')).toThrow('Not exactly once');
  expect(() => linesOf('a', 'b')).toThrow('Not exactly once');
});

test('the free page opens with a lock that is right', () => {
  expectToPass(starterSource, exercises[0]!.goals);
});

describe.each(exercises)('$id', ({ source, goals, review, repairs }) => {
  test('offers three wrong and two right repairs, all different, in lines that fit a phone', () => {
    const sources = [source, ...repairs.map((repair) => repair.source)];
    expect(new Set(sources).size).toBe(sources.length);
    expect(new Set(repairs.map(({ label }) => label)).size).toBe(repairs.length);
    expect(repairs.filter(({ isRight }) => !isRight).length).toBeGreaterThanOrEqual(3);
    expect(repairs.filter(({ isRight }) => isRight).length).toBeGreaterThanOrEqual(2);
    expect(sources.flatMap((code) => code.split('\n')).filter((line) => line.length > 44)).toEqual([]);
  });

  if (review === null) {
    test('does not pass as given', () => expect(verdictOf(source, goals).kind).toBe('rejected'));
  } else {
    test('has one right option, which is “Nothing breaks” exactly if no line is wrong', () => {
      expect(review.options.filter(({ isRight }) => isRight)).toHaveLength(1);
      expect(review.options.at(-1)).toEqual({ text: 'Nothing breaks', isRight: review.lines.length === 0 });
    });
    if (review.lines.length === 0) test('passes as given', () => expectToPass(source, goals));
    else {
      test('breaks its first goal, in a run through a wrong line', () => {
        const found = violationOf(verdictOf(source, goals));
        expect(found).toMatchObject({ ...goals[0], isUnavoidable: false });
        const visited = found!.run.frames.flatMap(({ cursors }) => cursors.map(({ line }) => line));
        expect(review.lines.filter((line) => visited.includes(line))).not.toEqual([]);
      });
    }
  }

  for (const repair of repairs) {
    test(`${repair.isRight ? 'passes' : 'catches'} ${repair.label}`, () => {
      if (repair.isRight) expectToPass(repair.source, goals);
      else expect(verdictOf(repair.source, goals)).toSatisfy(hasBug);
    });
  }

  for (const [what, code] of Object.entries(uselessPrograms)) {
    test(`fails a program that ${what}`, () => expect(fails(code, goals)).toBe(true));
  }
});
