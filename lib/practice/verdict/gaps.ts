// What an answer still lacks, from the worst gap to the least.

import { type PointFinding, standingIn } from '../interview/findings.ts';
import { type Interview, isSaidAloud, latestAnswerOf, repairOf } from '../interview/interview.ts';
import { hasWords } from '../interview/own-words.ts';
import { isHeard } from '../interview/said.ts';
import type { Rubric } from '../rubric.ts';

/**
 * The learner picked a way that is `flawed`, or said that they `left-out` the point. A rule or a language model has
 * `suspected` a flaw, or the model has `not-found` the point. `earlier` is any of these, in words since replaced.
 */
export type GapKind = 'flawed' | 'suspected' | 'left-out' | 'not-found' | 'unheard' | 'earlier';
export type AnswerGap = { readonly finding: PointFinding; readonly kind: GapKind; readonly isDeciding: boolean };
type SeriousGap = AnswerGap & { readonly kind: Exclude<GapKind, 'earlier'> };

const isUnheard = (interview: Interview, { isExpected, state, words }: PointFinding): boolean =>
  isExpected && state !== 'no-lock' && !isSaidAloud(latestAnswerOf(interview)) && !isHeard(words);

/** Without these, no pick and no reply makes an answer enough. */
export const unheardDecidingIn = (
  { deciding }: Rubric,
  interview: Interview,
  findings: readonly PointFinding[],
): readonly PointFinding[] => findings.filter((one) => deciding.includes(one.point.id) && isUnheard(interview, one));

function kindOf(interview: Interview, finding: PointFinding): GapKind | undefined {
  const { state, isRead, pick } = finding;
  const repair = repairOf(interview);
  const flaws = standingIn(finding).filter(({ of }) => of !== 'omission');
  const isAdmitted = !repair && !isRead;
  if (isAdmitted && pick?.result === 'flawed') return 'flawed';
  if (flaws.some(({ quote }) => !repair || quote === '' || hasWords([repair], quote))) return 'suspected';
  if (state === 'missing' && !repair) return isAdmitted ? 'left-out' : 'not-found';
  if (isUnheard(interview, finding)) return 'unheard';
  return state === 'flawed' || state === 'missing' ? 'earlier' : undefined;
}

/** The grader misses some points that were said. So an unheard one leads only if it decides, or was also missed. */
export function isSerious(gap: AnswerGap): gap is SeriousGap {
  const { kind, isDeciding, finding } = gap;
  const isMissed = finding.state === 'flawed' || finding.state === 'missing';
  return kind !== 'earlier' && (kind !== 'unheard' || isDeciding || isMissed);
}

function severityOf(gap: AnswerGap): number {
  const { kind, isDeciding, finding } = gap;
  const reasons = [
    isSerious(gap),
    isDeciding && kind !== 'unheard',
    kind === 'flawed' || kind === 'suspected',
    isDeciding,
    kind !== 'unheard',
    finding.point.weight > 2,
    finding.point.weight > 1,
  ];
  return reasons.reduce((sum, isTrue) => 2 * sum + Number(isTrue), 0);
}

export function answerGapsOf(
  { deciding }: Rubric,
  interview: Interview,
  findings: readonly PointFinding[],
): readonly AnswerGap[] {
  return findings
    .flatMap((finding) => {
      const kind = kindOf(interview, finding);
      return kind ? { finding, kind, isDeciding: deciding.includes(finding.point.id) } : [];
    })
    .sort((one, two) => severityOf(two) - severityOf(one));
}

/** Each goes on with a point's topic. */
const openings: Readonly<Record<SeriousGap['kind'], string>> = {
  flawed: 'There is a flaw in',
  suspected: 'There may be a flaw in',
  'left-out': 'You left out',
  'not-found': 'The reading did not find',
  unheard: 'The site did not hear',
};

export const headingOfGap = ({ kind, finding }: SeriousGap): string => `${openings[kind]} ${finding.point.topic}`;
