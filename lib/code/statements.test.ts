import { expect, test } from 'vitest';
import { allExercises, exerciseById } from '#content/puzzles/exercises.ts';
import { statementAt, statementsOf } from './statements.ts';

test.each([
  ['a schema, a query and an early return', 'meeting-room', '1-2 4-4 5-9 10-13 14-16 17-17 18-18'],
  [
    'a script and a call with a callback',
    'video-encoder',
    '1-5 7-10 13-13 14-15 16-16 17-17 18-21 23-23 25-25 26-26 28-28',
  ],
])('%s are one statement each', (_, id, spans) => {
  expect(statementsOf(exerciseById(id)!.source).map((span) => span.join('-'))).toEqual(spans.split(' '));
});

test('a line names its statement, also inside a block, or else itself', () => {
  const { source } = exerciseById('nightly-backup')!;
  expect(statementAt(source, 14)).toEqual([13, 14]);
  expect(statementAt(source, 6)).toEqual([6, 6]);
});

test.each(allExercises.filter(({ review }) => review?.lines.length))(
  'the bug of $id can be picked, and all lines of a statement are judged alike',
  ({ source, review }) => {
    const { lines } = review!;
    expect(statementsOf(source)).toContainEqual(statementAt(source, lines[0]!));
    for (const [first, last] of statementsOf(source))
      expect([0, last - first + 1]).toContain(lines.filter((line) => first <= line && line <= last).length);
  },
);
