import { expect, test } from 'vitest';
import { chooseExercise, describeCode, reviewOutcomeOf } from './code-review.ts';

const fresh = { isPassed: false, isReviewed: false, isTaught: true, isOnPath: false };

test.each([
  [{ isPassed: true }, { isReviewed: true, isTaught: false, isOnPath: true }],
  [{ isReviewed: true }, { isTaught: false, isOnPath: true }],
  [{ isTaught: false }, { isOnPath: true }],
  [{ isOnPath: true }, {}],
])('an exercise with %j gives way to one with %j', (worse, better) => {
  const candidates = [
    { ...fresh, ...worse, exercise: 'worse' },
    { ...fresh, ...better, exercise: 'better' },
  ];
  expect(chooseExercise(candidates)).toBe('better');
});

test('the last mock’s exercise comes again only if all others are passed', () => {
  const withOther = (isPassed: boolean) => [
    { ...fresh, exercise: 'last' },
    { ...fresh, exercise: 'other', isReviewed: true, isPassed },
  ];
  expect([false, true].map((isPassed) => chooseExercise(withOther(isPassed), 'last'))).toEqual(['other', 'last']);
});

const options = [true, false].map((isRight) => ({ text: '', isRight }));

test.each([
  [[4, 5], 5, 0, 'Found the bug. Your repair held'],
  [[4, 5], 5, 1, 'Found the line, but not what breaks. Your repair held'],
  [[4, 5], 6, 0, 'Missed the wrong line. Your repair held'],
  [[4, 5], null, 0, 'Missed the wrong line. Your repair held'],
  [[], null, 0, 'Saw that the code is right'],
  [[], null, 1, 'Saw a bug in code that is right'],
  [[], 4, 0, 'Saw a bug in code that is right'],
])('with the wrong lines %j, line %s and option %i, the report says “%s”', (lines, line, option, words) => {
  const outcome = reviewOutcomeOf({ lines, options, why: '', card: '' }, { line, option });
  expect(describeCode({ exercise: '', outcome, isPassed: true })).toBe(words);
});
