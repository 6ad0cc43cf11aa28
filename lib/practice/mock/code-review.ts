// The exercise at the end of a mock: which one it is, and how its review went.
import type { CodeReview } from '#lib/code/exercise.ts';
import type { ExerciseKind } from '../code/kinds.ts';
import { type ExerciseResult, isRightLine, isRightReview, type ReviewAnswer } from '../code/result.ts';
import type { MockCode, ReviewOutcome } from '../interview/mock.ts';
import { type LockId, lockWords } from '../template/template.ts';

/** SQL if the database decides in the case's model answer. A lease and a counter in Redis get a Redis lock. */
export function kindFitting(lock: LockId): ExerciseKind {
  const { kind } = lockWords[lock];
  return kind === 'transaction' || (kind === 'own-check' && lock !== 'atomic-counter') ? 'sql' : 'redis';
}

export type CodeCandidate = Pick<ExerciseResult, 'exercise' | 'isPassed'> & {
  readonly isReviewed: boolean;
  /** The learner has read its passage. */
  readonly isTaught: boolean;
  /** A plan has it as a step of its own. */
  readonly isOnPath: boolean;
};

/** The reasons not to choose an exercise, the strongest first. */
const drawbacksOf = ({ exercise, isPassed, isReviewed, isTaught, isOnPath }: CodeCandidate, last?: string): string =>
  [isPassed, exercise === last, isReviewed, !isTaught, isOnPath].map(Number).join('');

/** Of equally good ones, the first. `last` is the exercise of the mock before. */
export function chooseExercise(candidates: readonly CodeCandidate[], last?: string): string | undefined {
  const keyOf = (one: CodeCandidate): string => drawbacksOf(one, last);
  return candidates.toSorted((one, two) => keyOf(one).localeCompare(keyOf(two)))[0]?.exercise;
}

export function reviewOutcomeOf(review: CodeReview, answer: ReviewAnswer): ReviewOutcome {
  const isRight = isRightReview(review, answer);
  if (review.lines.length === 0) return isRight ? 'cleared' : 'suspected';
  return isRight ? 'found' : isRightLine(review, answer.line) ? 'line' : 'missed';
}

const outcomeWords: Readonly<Record<ReviewOutcome, string>> = {
  found: 'Found the bug',
  line: 'Found the line, but not what breaks',
  missed: 'Missed the wrong line',
  cleared: 'Saw that the code is right',
  suspected: 'Saw a bug in code that is right',
};

export function describeCode({ outcome, isPassed }: MockCode): string {
  if (!outcome) return 'Skipped';
  const isMended = isPassed && outcome !== 'cleared' && outcome !== 'suspected';
  return `${outcomeWords[outcome]}${isMended ? '. Your repair held' : ''}`;
}

export const isMissed = ({ outcome }: MockCode): boolean =>
  outcome === 'line' || outcome === 'missed' || outcome === 'suspected';
