// FSRS-6 as ts-fsrs builds it. Its ready-made scheduler loads asynchronously, and a grade must not wait.
import Alea from 'alea';
import { dateChrono, defineScheduler } from 'ts-fsrs';
import {
  createSchedulerFuzzingMiddleware,
  schedulerDesiredRetentionMiddleware,
  schedulerLearningStepsMiddleware,
  schedulerMaximumIntervalMiddleware,
  schedulerMonotonicIntervalMiddleware,
  schedulerScheduledDaysMiddleware,
  schedulerStatsMiddleware,
} from 'ts-fsrs/middlewares';
import { clipFSRS6Parameters, FSRS6Model } from 'ts-fsrs/models/fsrs-6';

const definition = defineScheduler({ model: FSRS6Model, chrono: dateChrono }).use(
  schedulerDesiredRetentionMiddleware,
  // Stored logs were fuzzed with Alea. Another generator would move their days when they are folded again.
  createSchedulerFuzzingMiddleware({ rng: (seed) => Alea(seed) }),
  schedulerStatsMiddleware,
  schedulerScheduledDaysMiddleware,
  schedulerLearningStepsMiddleware,
  schedulerMaximumIntervalMiddleware,
  schedulerMonotonicIntervalMiddleware,
);

export type CardScheduler = ReturnType<typeof definition.create>;

/** The library refuses weights outside its bounds. */
export const clippedWeights = (weights: readonly number[]): number[] => clipFSRS6Parameters([...weights], 1);

export const makeScheduler = (weights: readonly number[], desiredRetention: number): CardScheduler =>
  definition.create({
    config: {
      weights: clippedWeights(weights),
      desiredRetention,
      fractionalDays: false,
      enableShortTerm: true,
      learningSteps: ['1m', '10m'],
      relearningSteps: ['10m'],
      numRelearningSteps: 1,
      allowModelOverride: false,
      enableFuzz: true,
      maximumInterval: 36_500,
    },
  });
