// No learner passes “Which is yours?” by a habit.
import { expect, test } from 'vitest';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { levels } from '../rubric.ts';
import { habits, learntHabit } from '../template/habits.fixture.ts';
import { offeredWays } from '../template/options.ts';
import { beginInterview } from './begin.ts';
import { findingsOf, isOpen, isSettled } from './findings.ts';
import { hearing, next, tryMove } from './interview.fixture.ts';
import { turnOf } from './interview.ts';
import { wayListsOf, waysToPick } from './picks.ts';

const seeds = Array.from({ length: 20 }, (_, at) => `attempt-${at}`);

/** A habit takes a group by its name, as it takes a way by its words. */
function wayBy(habit, lists) {
  const groups = lists.map(({ name = '', ways }) => ({ says: name, ways, flaw: ways.every(({ flaw }) => flaw) }));
  return habit(habit(groups).ways);
}

function getsAllPoints(question, level, habit, seed, untaught = []): boolean {
  let now = beginInterview(question, turnOf('Words.', hearing()), level, { untaught });
  while (now.stage === 'follow-up') now = tryMove(now, next, question);
  while (now.stage !== 'end') {
    const { point } = findingsOf(question, now).find(isOpen);
    now = tryMove(
      now,
      { kind: 'choose', point: point.id, way: wayBy(habit, waysToPick(question, now, point, seed)).id },
      question,
    );
  }
  return findingsOf(question, now).every(isSettled);
}

test.each(Object.keys(habits))(
  '“%s” gets all points in at most one question, at each level',
  { tags: 'slow' },
  (name) => {
    for (const level of levels) {
      const passed = allQuestions().filter((question) => getsAllPoints(question, level, habits[name], seeds[0]));
      expect(passed.length, `${level}: ${passed.map(({ id }) => id)}`).toBeLessThanOrEqual(1);
    }
  },
);

test.each(['first', 'last'])('“%s” never gets all points, even of a single one', { tags: 'slow' }, (name) => {
  for (const question of allQuestions())
    for (const seed of seeds) {
      const untaught = question.points.slice(1).map(({ id }) => id);
      for (const level of levels) expect(getsAllPoints(question, level, habits[name], seed)).toBe(false);
      expect(getsAllPoints(question, 'staff', habits[name], seed, untaught)).toBe(false);
    }
});

test('word counts from the other questions pick a right way at most 15 points more often than chance', () => {
  const results = allQuestions().flatMap((question) => {
    const habit = learntHabit(
      allQuestions().flatMap((one) => (one === question ? [] : one.points.flatMap(offeredWays))),
    );
    return question.points.map(offeredWays).map((ways) => {
      const chance = ways.filter(({ flaw }) => !flaw).length / ways.length;
      return Number(!habit(ways).flaw) - chance;
    });
  });
  expect(results.reduce((sum, lead) => sum + lead) / results.length).toBeLessThanOrEqual(0.15);
});

test('every offered way is shown, among at most six, in an order that differs between attempts', () => {
  for (const question of allQuestions())
    for (const point of question.points) {
      const begun = beginInterview(question, turnOf('Words.', hearing()), 'staff', {});
      const orders = seeds.map((seed) =>
        waysToPick(question, begun, point, seed).map(({ ways }) => ways.map(({ id }) => id)),
      );
      for (const order of orders) {
        expect(new Set(order.flat())).toEqual(new Set(offeredWays(point).map(({ id }) => id)));
        expect(Math.max(order.length, ...order.map(({ length }) => length))).toBeLessThanOrEqual(6);
      }
      expect(new Set(orders.map(String)).size, point.id).toBeGreaterThan(offeredWays(point).length > 3 ? 4 : 2);
    }
});

test('a point has flaws in every group, so that no group passes by itself', () => {
  for (const point of allQuestions().flatMap(({ points }) => points))
    for (const { name, ways } of wayListsOf(point))
      expect(
        ways.some(({ flaw }) => flaw),
        `${point.id}: ${name}`,
      ).toBe(true);
});
