// The address of a quiz round: every round can be written and read back, and a bad value gives a message.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { depths } from '#lib/cards/card.ts';
import type { Query } from '#lib/query.ts';
import { fromAddress, maxRoundSeed, numberIn, ownLessons, toAddress, usualRound } from './address.ts';

const queryOf = (address: string): Query => Object.fromEntries(new URL(address, 'http://x').searchParams);
const names = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,8}(-[a-z0-9]{1,5})?$/), { minLength: 1, maxLength: 20 });

test('a round is the same after it was written to an address and read back', async () => {
  await fc.assert(
    fc.property(
      fc.record({
        seed: fc.option(fc.integer({ min: 0, max: maxRoundSeed })),
        count: fc.integer({ min: 1, max: 20 }),
        depth: fc.constantFrom(...depths),
        of: fc.oneof(fc.constant(null), fc.constant('all' as const), names),
        only: fc.option(names),
        ask: fc.option(names, { nil: undefined }),
        clock: fc.boolean(),
      }),
      (round) => {
        fc.pre(Array.isArray(round.of) ? !['all', ownLessons].includes(round.of.join('.')) : true);
        expect(fromAddress(queryOf(toAddress(round)))).toEqual({ kind: 'round', round });
      },
    ),
  );
});

test('an empty address asks for the usual round', () => {
  for (const query of [{}, { utm_source: 'x' }, { of: ownLessons }])
    expect(fromAddress(query)).toEqual({ kind: 'round', round: usualRound });
});

test('without a number, a round has ten questions, at every depth', () => {
  expect(fromAddress({ seed: '7' })).toMatchObject({ round: { seed: 7, count: 10, depth: 'staff', of: null } });
});

test('a new round has the learner’s level, and a shared round keeps its own', () => {
  expect(fromAddress({ n: '5' })).toMatchObject({ round: { depth: 'senior' } });
  expect(fromAddress({ n: '5' }, 'mid')).toMatchObject({ round: { depth: 'mid' } });
  expect(fromAddress({ depth: 'staff' }, 'mid')).toMatchObject({ round: { depth: 'staff' } });
  expect(fromAddress({ seed: '7' }, 'mid')).toMatchObject({ round: { depth: 'staff' } });
});

describe('a bad value gives a message', () => {
  test.each<[Query, RegExp]>([
    [{ seed: '-1' }, /seed/],
    [{ seed: '1e3' }, /seed/],
    [{ seed: '1000000' }, /seed/],
    [{ seed: '' }, /seed/],
    [{ seed: "'; DROP TABLE", n: '10' }, /seed/],
    [{ seed: ['1', '2'] }, /seed/],
    [{ n: '0' }, /number of questions/],
    [{ n: '21' }, /number of questions/],
    [{ n: '99999999999999999999' }, /number of questions/],
    [{ n: 'ten' }, /number of questions/],
    [{ n: '5', depth: 'constructor' }, /depth/],
    [{ n: '5', of: '../../etc' }, /chapters/],
    [{ ask: '' }, /questions/],
    [{ n: '5', of: '' }, /chapters/],
    [{ n: '5', only: ['a', 'b'] }, /questions/],
    [{ n: '5', only: Array.from({ length: 101 }, (_, at) => `q${at}`).join('.') }, /questions/],
  ])('%j', (query, why) => {
    const read = fromAddress(query);
    expect(read.kind === 'bad' && read.why).toMatch(why);
  });
});

test('a number consists only of digits and is within its bounds', () => {
  expect(numberIn('12', 0, 20)).toBe(12);
  for (const text of [undefined, ['1'], '', ' 1', '1.0', '+1', '0x1', '21', '٣'])
    expect(numberIn(text, 0, 20)).toBeNull();
});
