// The verdict on an answer in the learner's own words. It needs a “Yes” for every point up to their level, and no
// fault that a rule has read. The grader's hearing earns nothing.
import { isAbove, type Rubric } from '../rubric.ts';
import { faultsOf, findingsOf, isOpen, namedFaultsOf, objectionTo } from './findings.ts';
import { formerVerdictOf } from './former-verdict.ts';
import { beforeRepair, type Interview, type InterviewVerdict, isFormer } from './interview.ts';
import { inWords, pointsHeading } from './wording.ts';

type Counts = Omit<InterviewVerdict, 'heading' | 'basis'>;

function countsOf(rubric: Rubric, interview: Interview): Counts {
  const { level, repair } = interview;
  const ofLevel = rubric.points.filter((point) => !isAbove(point.level, level));
  const findings = findingsOf(rubric, interview).filter(({ point }) => ofLevel.includes(point));
  const expected = findings.flatMap(({ point, state }) => (state === 'no-lock' ? [] : point));
  const earned = findings.flatMap(({ point, state }) => (state === 'yes' ? point : []));
  const unlearnt = ofLevel.filter((point) => !findings.some((one) => one.point === point));
  const mistakes = faultsOf(rubric, interview).length;
  const isMet = earned.length === expected.length && unlearnt.length + mistakes === 0;
  const isRepaired = isMet && repair !== undefined && !countsOf(rubric, beforeRepair(interview)).isMet;
  return { level, isMet, isUnchecked: findings.some(isOpen), isRepaired, expected, earned, unlearnt, mistakes };
}

function headingOf(
  { level, isUnchecked, isRepaired, expected, earned, unlearnt, mistakes }: Counts,
  isDisputed: boolean,
): string {
  if (isUnchecked) return 'Not checked yet';
  if (mistakes > 0 && earned.length === expected.length) return 'A mistake is still in your answer';
  if (expected.length === 0) return 'This question is new to you';
  const points = pointsHeading(earned.length, expected.length, unlearnt.length > 0 ? null : level);
  if (isDisputed) return `${points}, if the site misread you`;
  return isRepaired ? `${points}, after your repair` : points;
}

function basisOf({ isUnchecked, expected, mistakes }: Counts): string {
  const isChecked = !isUnchecked && expected.length > 0;
  if (mistakes === 0) return isChecked ? 'You checked the details yourself.' : 'The details are not checked.';
  return `The site found ${inWords(mistakes, 'mistake')}.${isChecked ? ' You checked the rest yourself.' : ''}`;
}

export function verdictOf(rubric: Rubric, interview: Interview): InterviewVerdict {
  if (isFormer(interview)) return formerVerdictOf(rubric, interview);
  const counts = countsOf(rubric, interview);
  const disputed = namedFaultsOf(rubric, interview).filter((fault) => objectionTo(interview, fault));
  const hasNoLock = findingsOf(rubric, interview).some(({ state }) => state === 'no-lock');
  const basis = [
    basisOf(counts),
    ...(hasNoLock ? ['You said that you use no lock or lease.'] : []),
    ...disputed.map(({ label }) => `You disagree with the finding “${label}”`),
  ].join(' ');
  return { ...counts, heading: headingOf(counts, counts.isMet && disputed.length > 0), basis };
}

/** Whether the learner had every point before they saw a test or a right way. */
export function canAnswer(rubric: Rubric, interview: Interview): boolean {
  const { isMet, isRepaired } = verdictOf(rubric, interview);
  return isMet && !isRepaired;
}
