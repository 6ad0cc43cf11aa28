// Turns the networks' probabilities into a claim's confidence. Blame for a right answer is worse than a question, and
// so is praise for a wrong reply. So both need more than an even chance.
import { thresholds } from '../claim.ts';

/** The probabilities from which a claim is doubtful, and from which it is sure. */
const bounds = {
  point: { doubtful: 0.2, sure: 0.5 },
  mistake: { doubtful: 0.2, sure: 0.55 },
  reply: { doubtful: 0.15, sure: 0.62 },
} as const;

/** Heard, but doubtful. */
export const askable = (thresholds.doubtful + thresholds.sure) / 2;

export function cautious(kind: keyof typeof bounds, probability: number): number {
  const { doubtful, sure } = bounds[kind];
  const between = (from: number, to: number, low: number, high: number) =>
    low + ((high - low) * (probability - from)) / (to - from);
  if (probability < doubtful) return between(0, doubtful, 0, thresholds.doubtful);
  return probability < sure
    ? between(doubtful, sure, thresholds.doubtful, thresholds.sure)
    : between(sure, 1, thresholds.sure, 1);
}
