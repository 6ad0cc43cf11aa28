// The records judge every program, so that no right repair is marked wrong and no wrong one passes.
// e2e/conformance/exercises checks the records themselves.

import { describe, expect, test } from 'vitest';
import { type SqlSession, sourcesOf } from '#lib/code/sql/exercise.ts';
import { countOrders, eventsOf, playOrder, type SqlRun, shortestBreakingOrder } from '#lib/code/sql/orders.ts';
import { statementsOf } from '#lib/code/statements.ts';
import { checksumOf } from './checksum.fixture.ts';
import { sqlExerciseById, sqlExercises } from './index.ts';
import { wrongLinesOf } from './listing.ts';
import { loadSqlRecord } from './load-record.ts';

const play = async (id: string, order: string, program = 0): Promise<SqlRun> =>
  playOrder(await loadSqlRecord(id), program, [...order] as SqlSession[]);

test('seven have a bug, and one is right', () => {
  expect(sqlExercises.map(({ id }) => sqlExerciseById(id))).toEqual(sqlExercises);
  expect(sqlExercises.filter(({ review }) => review.lines.length > 0)).toHaveLength(7);
  expect(sqlExercises.filter(({ review }) => review.lines.length === 0)).toHaveLength(1);
});

test('neither its place nor its length gives the right option away', () => {
  const lists = sqlExercises.flatMap(({ review }) => (review.lines.length > 0 ? [review.options] : []));
  expect(new Set(lists.map((options) => options.findIndex(({ isRight }) => isRight))).size).toBe(3);
  const longest = lists.map((options) => options.reduce((a, b) => (b.text.length > a.text.length ? b : a)));
  expect(longest.filter(({ isRight }) => isRight).length).toBeLessThan(lists.length / 2);
});

test('the wrong lines start with the main one, and each piece must occur exactly once', () => {
  expect(wrongLinesOf('a\n  b\n  c\nb', 'c', 'b\nc')).toEqual([3, 2]);
  expect(() => wrongLinesOf('a\na', 'a')).toThrow('Not exactly once');
  expect(() => wrongLinesOf('a', 'b')).toThrow('Not exactly once');
});

describe.each(sqlExercises)('$id', async (exercise) => {
  const { review, repairs } = exercise;
  const sources = sourcesOf(exercise);
  const record = await loadSqlRecord(exercise.id);
  const isRight = [review.lines.length === 0, ...repairs.map((repair) => repair.isRight)];

  test('has a record of exactly these programs', () => {
    expect(record.checksum, 'Run e2e/conformance/exercises with PUBLISH=1.').toBe(checksumOf(exercise));
    expect(record.starts).toHaveLength(sources.length);
  });

  test('offers two wrong and two right repairs, all different, in lines that fit a phone', () => {
    expect(repairs.map((repair) => repair.isRight).sort()).toEqual([false, false, true, true]);
    expect(new Set(sources).size).toBe(sources.length);
    expect(sources.flatMap((code) => code.split('\n')).filter((line) => line.length > 44)).toEqual([]);
  });

  test('has one right option, which is “Nothing breaks” exactly if no line is wrong', () => {
    expect(review.options.filter((option) => option.isRight)).toHaveLength(1);
    expect(review.options.at(-1)).toEqual({ text: 'Nothing breaks', isRight: isRight[0] });
  });

  test('at most three statements count as the wrong one, and at least half do not', () => {
    const statements = statementsOf(exercise.source);
    const wrong = statements.filter(([first]) => review.lines.includes(first));
    expect(wrong.length).toBeLessThanOrEqual(Math.min(3, statements.length / 2));
  });

  test('a right program holds in every order, and a wrong one only in some', () => {
    const counts = sources.map((_, program) => countOrders(record, program));
    expect(counts.map(({ breaking }) => breaking === 0)).toEqual(isRight);
    expect(counts.filter(({ all, breaking }) => breaking === all)).toEqual([]);
  });

  test('a right program never ends in an error', () => {
    const events = sources.flatMap((_, program) => (isRight[program] ? eventsOf(record, program) : []));
    expect(events.filter(({ answer }) => answer === 'error')).toEqual([]);
  });

  test('each recorded statement is in the lines that it names', () => {
    for (const [program, source] of sources.entries()) {
      for (const { lines, sql } of eventsOf(record, program)) {
        const code = source.split('\n').slice(lines[0] - 1, lines[1]);
        const shown = /^[^`]*sql`([^`]+)`;$/.exec(code.join(''))![1]!;
        const pattern = shown.replace(/\s/g, '').replace(/\$\{.+?\}|[()*+]/g, (it) => (it[1] ? '.+' : `\\${it}`));
        expect(sql.replace(/\s/g, '')).toMatch(new RegExp(`^${pattern}$`));
      }
    }
  });

  if (!isRight[0]) {
    test('breaks in an order that runs the main wrong line', () => {
      const main = review.lines[0]!;
      const events = playOrder(record, 0, shortestBreakingOrder(record, 0)!).steps.map(({ sent }) => sent);
      expect(events.some(({ lines }) => lines[0] <= main && main <= lines[1])).toBe(true);
    });
  }
});

describe('the records show what the exercises teach', () => {
  test('FOR UPDATE keeps its lock only inside a transaction', async () => {
    const locksIn = ({ tables }: SqlRun) => tables[0]!.rows.map(({ lockedBy }) => lockedBy);
    expect(locksIn(await play('flash-sale', 'A'))).toEqual([[], []]);
    expect(locksIn(await play('flash-sale', 'AA', 3))).toEqual([[], ['A']]);
  });

  test('FOR UPDATE on no rows stops no session, and an insert is pending until its commit', async () => {
    const { steps, tables } = await play('meeting-room', 'AAABBBA');
    expect(steps[4]!.sent).toMatchObject({ session: 'B', kind: 'done', result: 'no rows' });
    expect(tables[1]!.rows).toEqual([
      { committed: ['Ann', 'Oak', 10], pending: null, lockedBy: [] },
      { committed: null, pending: { by: 'B', values: ['Ben', 'Oak', 10] }, lockedBy: [] },
      { committed: ['Eve', 'Oak', 9], pending: null, lockedBy: [] },
    ]);
  });

  test('a deadlock aborts the session that closes the cycle, and discards its debit', async () => {
    const { steps, tables } = await play('wallet-transfer', 'AABBAB');
    expect(steps.slice(-2)).toMatchObject([
      { sent: { session: 'A', kind: 'waits' }, woken: null },
      { sent: { result: 'deadlock detected', answer: 'error' }, woken: { session: 'A', result: '1 row changed' } },
    ]);
    expect(tables[0]!.rows.map(({ pending }) => pending)).toEqual([
      { by: 'A', values: ['Ann', 20] },
      { by: 'A', values: ['Ben', 180] },
    ]);
  });

  test('an unlock before COMMIT lets the next holder read the old value, and an unlock after it does not', async () => {
    const early = await play('loyalty-points', 'AAAABBAB');
    expect(early.steps.slice(-3)).toMatchObject([
      { sent: { result: 'waits for A' } },
      { sent: { result: 'unlocked' }, woken: { result: 'has the lock' } },
      { sent: { result: 'points = 100' } },
    ]);
    expect((await play('loyalty-points', 'AAAABBAAB', 3)).steps.at(-1)!.sent.result).toBe('points = 120');
  });

  test('after a serialization failure, the retry sees the other doctor’s change', async () => {
    const { steps } = await play('on-call', 'AAABBBABBBBB', 3);
    expect(steps[7]!.sent).toMatchObject({ sql: 'COMMIT', kind: 'fails', answer: null });
    expect(steps.at(-1)!.sent.answer).toBe('must stay');
  });
});

test.each([
  ['concert-seat', 'SELECT sold'],
  ['concert-seat', 'INSERT INTO'],
  ['flash-sale', 'UPDATE products'],
  ['loyalty-points', 'pg_advisory_lock'],
])('in %s, “%s” is a right pick, since the bug can be repaired there', (id, code) => {
  const { source, review } = sqlExerciseById(id)!;
  expect(review.lines).toContain(source.split('\n').findIndex((line) => line.includes(code)) + 1);
});
