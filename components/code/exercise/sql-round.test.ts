import { describe, expect, test } from 'vitest';
import { sqlExerciseById, sqlExercises } from '#content/exercises/sql/index.ts';
import { loadSqlRecord } from '#content/exercises/sql/load-record.ts';
import { attemptOf, type SqlTurn, turnsOf, turnsTextOf } from '#lib/code/sql/attempt.ts';
import type { SqlSession } from '#lib/code/sql/exercise.ts';
import { ordersOf, playOrder } from '#lib/code/sql/orders.ts';
import { questionOf, type SqlProgram, type SqlQuestion } from '#lib/code/sql/predictions.ts';
import { replayNoteOf, roundOf, shortfallOf } from './sql-round.ts';

type Learner = (question: SqlQuestion) => number;

const load = async (id: string) => ({ ...sqlExerciseById(id)!, record: await loadSqlRecord(id) });

const answer = (of: SqlProgram, order: readonly SqlSession[], learner: Learner): readonly SqlTurn[] =>
  order.map((session, at) => {
    const question = questionOf(of, order.slice(0, at + 1));
    return { session, ...(question && { guess: learner(question) }) };
  });

describe.each(sqlExercises)('$id', async ({ id, repairs }) => {
  const exercise = await load(id);
  const first = roundOf(exercise);
  const orders = ordersOf(exercise.record, 0).flatMap(({ order, holds }) => (holds === first.isSound ? [order] : []));
  const programs = (isRight: boolean) => repairs.flatMap((one, at) => (one.isRight === isRight ? at + 1 : []));
  const ways = orders.flatMap((order) =>
    (first.isSound ? [undefined] : programs(true)).map((tried) => ({ order, tried })),
  );

  function shortfall({ order, tried }: (typeof ways)[number], learner: Learner) {
    const turns = turnsOf(turnsTextOf(answer(first, order, learner)));
    if (tried === undefined) return shortfallOf(first, attemptOf(first, turns), true);
    const round = roundOf(exercise, tried, turns);
    return shortfallOf(round, attemptOf(round, answer(round, round.replay, learner)), true);
  }

  test('in every order, right predictions pass, and differ in their place and in their words', { tags: 'slow' }, () => {
    for (const way of ways) {
      const asked: SqlQuestion[] = [];
      expect(shortfall(way, (question) => asked.push(question) && question.right)).toBeNull();
      const name = `${way.order.join('')} on ${way.tried}`;
      expect(new Set(asked.map(({ right }) => right)).size, name).toBeGreaterThan(1);
      expect(new Set(asked.map(({ choices, right }) => choices[right])).size, name).toBeGreaterThan(1);
      expect(asked.filter(({ choices, right }) => choices.length > 4 || right < 0)).toEqual([]);
    }
  });

  test.each([0, 1, 2, 3])('always choice %i does not pass', (guess) => {
    expect(shortfall(ways[0]!, () => guess)).toMatch(/prediction/);
  });

  test('a right repair always asks, and a wrong one is always shown breaking', { tags: 'slow' }, () => {
    for (const order of [[], ...orders]) {
      for (const [at, { isRight }] of repairs.entries()) {
        const round = roundOf(exercise, at + 1, turnsOf(order.join('')));
        const { run, hasMiss } = attemptOf(round, turnsOf(round.replay.join('')));
        expect([run.verdict?.holds, hasMiss]).toEqual([isRight, isRight]);
      }
    }
  });
});

test.each([
  ['', 'order'],
  ['AB', 'order'],
  ['AAB', 'order'],
  ['AAAAAA1', 'order'],
  ['ABAB', 'earlier-prediction'],
  ['ABAB9', 'earlier-prediction'],
  ['ABAB1', null],
])('after the turns “%s”, a rightly predicted replay lacks %s', async (turns, lack) => {
  const round = roundOf(await load('wallet-payment'), 3, turnsOf(turns));
  const replayed = answer(round, round.replay, ({ right }) => right);
  expect(shortfallOf(round, attemptOf(round, replayed), true)).toBe(lack);
});

test.each([
  ['wallet-payment', 4, /balance = 20/],
  ['flash-sale', 3, /stock = 0/],
  ['concert-seat', 4, /sold = true/],
  ['meeting-room', 3, /who = /],
  ['loyalty-points', 3, /points = 1[23]0/],
  ['loyalty-points', 4, /points = 1[23]0/],
])(
  'on %s with repair %i, the later reader of each breaking order waits, then reads %s',
  { tags: 'slow' },
  async (id, tried, value) => {
    const exercise = await load(id);
    const { record } = exercise;
    for (const { order } of ordersOf(record, 0).filter(({ holds }) => !holds)) {
      const later = playOrder(record, 0, order).steps.findLast(({ sent }) => sent.sql.includes('FROM'))!.sent.session;
      const { steps } = playOrder(record, tried, roundOf(exercise, tried, turnsOf(order.join(''))).replay);
      const results = steps
        .flatMap(({ sent, woken }) => [sent, woken])
        .flatMap((one) => (one?.session === later ? one.result : []));
      expect(results.join().split('waits for')[1], order.join('')).toMatch(value);
    }
  },
);

test.each([
  ['ABAAAABBBB', 'This is your order, replayed.'],
  ['ABABABAABB', 'Your order holds with this change, so this is another one.'],
  ['', undefined],
])('after the order “%s”, a wrong repair says whose order breaks it', async (turns, note) => {
  const round = roundOf(await load('concert-seat'), 2, turnsOf(turns));
  expect(replayNoteOf(round, round.replay)).toBe(note);
  expect(replayNoteOf(round, round.replay.toReversed())).toBeUndefined();
});
