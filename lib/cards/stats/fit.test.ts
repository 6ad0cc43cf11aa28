import { FSRSBinding, FSRSBindingItem, FSRSBindingReview } from '@open-spaced-repetition/binding';
import { expect, test } from 'vitest';
import { compare, cutoffOf, trainingSet, trialsOf } from './fit.ts';
import { forgetful, simulate } from './learner.fixture.ts';

const hour = 3_600_000;
const now = Date.UTC(2027, 0, 20, 20);
const log = simulate({ seed: 1, reviews: 1_200, truth: null }, now);
const trials = log.map((series) => trialsOf(series, null));
const cutoff = cutoffOf(trials, null)!;

test('held-out grades have no influence on what the trainer sees', () => {
  const changed = log.map((series) => {
    const reviews = series.reviews.map((review) => (review.at < cutoff ? review : { ...review, grade: 1 as const }));
    return trialsOf({ ...series, reviews }, null);
  });
  expect(changed).not.toEqual(trials);
  expect(trainingSet(changed, cutoffOf(changed, null)!)).toEqual(trainingSet(trials, cutoff));
});

test('a second fit is tested only on reviews after the first', () => {
  expect(cutoffOf(trials, cutoff + hour)).toBeGreaterThan(cutoff + hour);
  expect(cutoffOf(trials, now - 60_000)).toBeNull();
});

test('weights that predict worse, or the same, are not better', () => {
  const worse = compare(
    trials,
    log.map((series) => trialsOf(series, forgetful)),
    cutoff,
  );
  expect(worse.lossAfter).toBeGreaterThan(worse.lossBefore);
  expect([worse.isBetter, compare(trials, trials, cutoff).isBetter]).toEqual([false, false]);
});

test('the trainer and the scheduler count the same days and predict the same', () => {
  // Across midnight in UTC, after a short night, twice on one day, and after 3.6 days.
  const reviews = [3.9, 4.1, 11, 12, 98].map((hours) => ({ at: now + hours * hour, grade: 3 as const }));
  const replayed = trialsOf({ reviews, reviewedBefore: null }, forgetful);
  expect(replayed.map(({ days }) => days)).toEqual([0, 0, 1, 4]);
  const item = new FSRSBindingItem(replayed.map(({ grade, days }) => new FSRSBindingReview(grade, days)));
  const { logLoss } = new FSRSBinding([...forgetful!]).evaluate([item]);
  expect(Math.exp(-logLoss)).toBeCloseTo(replayed.at(-1)!.chance, 5);
});
