// The answer that the learner keeps. It never stands without its verdict and what is still to fix.
import { isAbove, type Rubric } from '../rubric.ts';
import { faultsOf, findingsOf, isSettled } from './findings.ts';
import type { Interview } from './interview.ts';
import { verdictOf } from './verdict.ts';

export type KeptAnswer = {
  readonly text: string;
  readonly isMet: boolean;
  readonly verdict: string;
  readonly toFix: readonly string[];
};

export function fixesOf(rubric: Rubric, interview: Interview): readonly string[] {
  const failed = findingsOf(rubric, interview).filter(
    (one) => !isSettled(one) && one.state !== 'wrong' && !isAbove(one.point.level, interview.level),
  );
  return [
    ...faultsOf(rubric, interview).map(({ correction }) => correction),
    ...failed.map(({ point }) => point.advice),
  ];
}

/** Null until the learner has finished. */
export function keptAnswerOf(rubric: Rubric, interview: Interview): KeptAnswer | null {
  const { stage, repair } = interview;
  if (stage !== 'end' || !repair) return null;
  const { isMet, heading, basis } = verdictOf(rubric, interview);
  return { text: repair.text, isMet, verdict: `${heading}. ${basis}`, toFix: fixesOf(rubric, interview) };
}
