// What the simulated learner remembers of a card: plain FSRS with its default weights, in which each wrong answer is a
// lapse. It uses nothing of the site's scheduler, so that the bench can see a fault there.
import { type FSRSState, fsrs, Rating } from 'ts-fsrs';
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

const model = fsrs();
const daysSince = ({ at }: Trace, now: number): number => Math.max(0, now - at) / dayMs;

export function answered(trace: Trace | undefined, grade: number, now: number): Trace {
  const state = model.next_state(trace ?? null, trace ? Math.round(daysSince(trace, now)) : 0, grade);
  return { ...state, at: now, wasAsked: true };
}

export const shaken = (trace: Trace | undefined, now: number): Trace => ({
  ...answered(trace, Rating.Again, now),
  isShaken: true,
  wasAsked: trace?.wasAsked ?? false,
});

export const chanceOf = (trace: Trace, now: number): number =>
  Math.min(model.forgetting_curve(daysSince(trace, now), trace.stability), trace.isShaken ? rightAtFirst : 1);
