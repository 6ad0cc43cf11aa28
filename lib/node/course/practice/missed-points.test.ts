import { expect, test } from 'vitest';
import { keyPoints, missedPointsOf } from './missed-points.ts';
import { allQuestions, questionById } from './questions.ts';

const { points } = questionById('cron')!;
const lacking = (...ids: readonly string[]) => ({
  questionId: 'cron',
  ticked: points.flatMap(({ id }, at) => (ids.includes(id) ? [] : [at])),
  mistakes: 0,
});
const advice = (id: string): string => points.find((point) => point.id === id)!.advice;

test('only the last answer counts, up to the learner’s level, heaviest first', () => {
  const scores = [lacking('resume'), lacking('lock-gap', 'run-key')];
  expect(missedPointsOf(scores, 'senior')).toEqual([advice('run-key'), advice('lock-gap')]);
  expect(missedPointsOf(scores, 'mid')).toEqual([advice('run-key')]);
  expect(missedPointsOf([...scores, lacking()], 'staff')).toEqual([]);
});

test('there are five at most, and an unscored answer or a retired question adds none', () => {
  const empty = allQuestions().map(({ id }) => ({ questionId: id, ticked: [], mistakes: 0 }));
  expect(missedPointsOf(empty, 'staff')).toHaveLength(5);
  const ignored = [
    { questionId: 'cron', ticked: [], mistakes: null },
    { questionId: 'gone', ticked: [], mistakes: 0 },
  ];
  expect(missedPointsOf(ignored, 'staff')).toEqual([]);
  expect(keyPoints()).toHaveLength(5);
});
