// What the simulated learner remembers of a card: plain FSRS with its default weights, in which each wrong answer is a
// lapse. It uses nothing of the site's scheduler, so that the bench can see a fault there.
import { type FSRSState, type Grade, Rating } from 'ts-fsrs';
import { FSRS6_DEFAULT_WEIGHTS, FSRS6Model } from 'ts-fsrs/models/fsrs-6';
import { dayMs } from '#lib/time.ts';

export type Trace = FSRSState & {
  readonly at: number;
  /** Missed outside the review, and not asked since. It is then known no better than a new card. */
  readonly isShaken?: boolean;
  /** It was asked as a card at least once. */
  readonly wasAsked: boolean;
};

/** The share of new cards that learners know at first sight. */
export const rightAtFirst = 0.75;

const model = FSRS6Model.create({
  config: { weights: FSRS6_DEFAULT_WEIGHTS, enableShortTerm: true, numRelearningSteps: 1 },
});
const daysSince = ({ at }: Trace, now: number): number => Math.max(0, now - at) / dayMs;

export function answered(trace: Trace | undefined, grade: Grade, now: number): Trace {
  const elapsedDays = trace ? Math.round(daysSince(trace, now)) : 0;
  const state = model.step({ memoryState: trace ?? null, elapsedDays, rating: grade });
  return { ...state, at: now, wasAsked: true };
}

export const shaken = (trace: Trace | undefined, now: number): Trace => ({
  ...answered(trace, Rating.Again, now),
  isShaken: true,
  wasAsked: trace?.wasAsked ?? false,
});

export const chanceOf = (trace: Trace, now: number): number =>
  Math.min(model.forgettingCurve(trace, daysSince(trace, now)), trace.isShaken ? rightAtFirst : 1);
