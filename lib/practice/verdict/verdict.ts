// The verdict on an answer in the learner's own words. It praises only what was judged: a right pick says nothing about
// the text, so a level needs a language model's reading of every point.

import { findingsOf, isMissed, isOpen, mistakesIn, type PointFinding, standingIn } from '../interview/findings.ts';
import { checkedMistakesOf, checkedPointsOf, checkedVerdictOf } from '../interview/former-checks.ts';
import { formerMistakesOf, formerVerdictOf } from '../interview/former-verdict.ts';
import { beforeRepair, firstTryOf, type Interview, type InterviewVerdict, isFormer } from '../interview/interview.ts';
import { hasDisplacedOmission, readerOf, readerOfLatest, readingOf, revisionsOf } from '../interview/own-words.ts';
import { isAmong, sentencesIn, sentenceTextsIn } from '../interview/sentences.ts';
import { describeShare, inWords, pointsHeading } from '../interview/wording.ts';
import { isAbove, type Rubric } from '../rubric.ts';

type Findings = readonly PointFinding[];
type Counts = Omit<InterviewVerdict, 'heading' | 'basis'>;

const isCounted = ({ isExpected, state }: PointFinding): boolean => isExpected && state !== 'no-lock';

/** The site shows each point's goal. A sentence that only repeats one says nothing about a design. */
function heardCountOf({ answer }: Interview, findings: Findings): number {
  const isGoal = isAmong(findings.flatMap(({ point }) => [point.label, ...sentenceTextsIn(point.text)]));
  const own = sentencesIn(answer.text).filter(({ text }) => !isGoal(text));
  const heard = answer.hearing.points.filter(
    ({ sure, evidence }) =>
      sure && evidence.some(({ start, end }) => own.some((one) => one.start < end && start < one.end)),
  );
  return findings.filter((one) => isCounted(one) && heard.some(({ id }) => id === one.point.id)).length;
}

/** In the first answer itself, before any question or way could prompt the learner. */
const hearsMost = (interview: Interview, findings: Findings): boolean =>
  2 * heardCountOf(interview, findings) > findings.filter(isCounted).length;

const isAllRead = (findings: Findings): boolean => findings.filter(isCounted).every(({ isRead }) => isRead);

const dismissedCountOf = (findings: Findings): number =>
  findings.flatMap(({ faults, flaw, omission }) => [...faults, flaw, omission]).filter((one) => one?.isDismissed)
    .length;

function countsOf(rubric: Rubric, interview: Interview, findings = findingsOf(rubric, interview)): Counts {
  const { level, repairs } = interview;
  const counted = findings.filter(isCounted);
  const expected = counted.map(({ point }) => point);
  const earned = counted.flatMap(({ point, state }) => (state === 'right' ? point : []));
  const unlearnt = rubric.points.filter(
    (point) => !isAbove(point.level, level) && !findings.some((one) => one.isExpected && one.point === point),
  );
  const mistakes = findings.flatMap(mistakesIn).length;
  const isSaid = isAllRead(findings) || hearsMost(interview, findings);
  const isMet = isSaid && earned.length === expected.length && unlearnt.length + mistakes === 0;
  const isRepaired = isMet && repairs.length > 0 && !countsOf(rubric, beforeRepair(interview)).isMet;
  return { level, isMet, isUnchecked: findings.some(isOpen), isRepaired, expected, earned, unlearnt, mistakes };
}

/** “Another way” is left out of the count. Empty if no pick was judged. */
function choicesOf(findings: Findings): string {
  const picked = findings.filter((one) => isCounted(one) && !one.isRead);
  const right = picked.filter(({ state }) => state === 'right').length;
  const judged = right + picked.filter(isMissed).length;
  const are = right === 1 ? 'is' : 'are';
  if (judged === 0) return '';
  if (right < judged) return `${right} of ${judged} ${judged === 1 ? 'choice is' : `choices ${are}`} right`;
  return right === picked.length
    ? `Your ${inWords(right, 'choice')} ${are} right`
    : `You made ${inWords(right, 'right choice')}`;
}

const fewHeard = (count: number): string =>
  `The site heard ${count === 0 ? 'none of the points' : `only ${inWords(count, 'point')}`} in your first answer`;

function headingOf(interview: Interview, findings: Findings, counts: Counts): string {
  const { level, isUnchecked, isRepaired, expected, earned, unlearnt } = counts;
  const reader = readerOfLatest(interview);
  const isHeard = hearsMost(interview, findings);
  const ifDismissed = dismissedCountOf(findings) > 0 ? ', on your own word' : '';
  if (isUnchecked) return 'Not checked yet';
  if (findings.flatMap(standingIn).some(({ of }) => of !== 'omission')) return 'Your answer has a flaw to check';
  if (expected.length === 0) return 'This question is new to you';
  if (isAllRead(findings)) {
    const share = describeShare(earned.length, expected.length);
    if (!reader) return `${share} before your edit${ifDismissed}`;
    if (!isHeard && !isRepaired) return `${share}, according to ${reader}`;
    const points = pointsHeading(earned.length, expected.length, unlearnt.length > 0 ? null : level);
    return `${points}${ifDismissed || (isRepaired ? ', after your edit' : '')}`;
  }
  const missed = findings.filter(isMissed);
  if (missed.length === 0 && !isHeard) return fewHeard(heardCountOf(interview, findings));
  const isPartlyRead = findings.some((one) => isCounted(one) && one.isRead);
  if (isPartlyRead && missed.length > 0) return `You missed ${inWords(missed.length, 'point')}`;
  return choicesOf(findings) || `${isPartlyRead ? 'Part of your design' : 'Your design'} was not judged`;
}

function whoHasRead(interview: Interview, findings: Findings): string {
  const reading = revisionsOf(interview).findLast((one) => one.reading)?.reading;
  if (!reading) return 'No one has read your words';
  const read = `Your answer was read by ${readerOf(reading)}`;
  if (!readerOfLatest(interview)) return `${read}, but no one has read your edit`;
  const right = findings.filter((one) => isCounted(one) && one.isRead && one.state === 'right').length;
  return isAllRead(findings) ? read : `${read}, which confirmed ${inWords(right, 'point')}`;
}

export function verdictOf(rubric: Rubric, interview: Interview): InterviewVerdict {
  if (interview.formerFormat === 1) return formerVerdictOf(rubric, interview);
  if (interview.formerFormat === 2) return checkedVerdictOf(rubric, interview);
  const findings = findingsOf(rubric, interview);
  const counts = countsOf(rubric, interview, findings);
  const heading = headingOf(interview, findings, counts);
  const few = fewHeard(heardCountOf(interview, findings));
  const unjudged = findings.filter((one) => isCounted(one) && one.state === 'other').length;
  const dismissed = dismissedCountOf(findings);
  const faults = findings.flatMap(standingIn).filter(({ of }) => of === 'fault').length;
  const sentences = [
    heading === few && choicesOf(findings) && `${choicesOf(findings)}, but an interviewer hears only what you say`,
    faults > 0 && `The site’s rules found ${inWords(faults, 'mistake')}, and can miss others`,
    whoHasRead(interview, findings),
    heading !== few && counts.expected.length > 0 && !hearsMost(interview, findings) && few,
    unjudged > 0 && `The site cannot judge your way on ${inWords(unjudged, 'point')}, but a second opinion can`,
    findings.some(({ pick }) => pick?.result === 'no-lock') && 'You said that you use no lock or lease',
    interview.repairs.length > 0 && !readerOfLatest(interview) && 'Your edit is saved, and does not change this result',
    dismissed > 0 && `You dismissed ${inWords(dismissed, 'finding')}`,
  ];
  return { ...counts, heading, basis: `${sentences.filter(Boolean).join('. ')}.` };
}

/** Each fault, flaw and flawed pick that stands, in words. */
export function mistakesOf(rubric: Rubric, interview: Interview): readonly string[] {
  if (interview.formerFormat === 1) return formerMistakesOf(rubric, interview);
  if (interview.formerFormat === 2) return checkedMistakesOf(rubric, interview);
  return findingsOf(rubric, interview).flatMap(mistakesIn);
}

/** The points that were missed without a mistake that says why. */
function lackingIn(rubric: Rubric, interview: Interview): Rubric['points'] {
  if (!isFormer(interview))
    return findingsOf(rubric, interview).flatMap(({ point, state }) => (state === 'missing' ? point : []));
  const { expected, earned } = verdictOf(rubric, interview);
  const mistaken = checkedPointsOf(rubric, interview).flatMap(({ point, state, flaw }) =>
    flaw || state === 'wrong' ? point : [],
  );
  return expected.filter((point) => !earned.includes(point) && !mistaken.includes(point));
}

export const fixesOf = (rubric: Rubric, interview: Interview): readonly string[] => [
  ...new Set(mistakesOf(rubric, interview)),
  ...lackingIn(rubric, interview).map(({ advice }) => advice),
];

export const isMostlyHeard = (rubric: Rubric, interview: Interview): boolean =>
  hearsMost(interview, findingsOf(rubric, beforeRepair(interview)));

/** `unasked`: a point was untaught, or above the level of that time. `unproven`: it rests on the learner's own word. */
export type Shortfall = 'flaw' | 'left-out' | 'open' | 'few-heard' | 'unasked' | 'another-way' | 'unproven';

/**
 * Why the first answer was not enough. Null if most points were heard in it, and right first picks or a reading settle
 * all of them. A dismissal and a former “Yes” prove nothing.
 */
export function shortfallOf(rubric: Rubric, interview: Interview): Shortfall | null {
  const first = firstTryOf(interview);
  const findings = findingsOf(rubric, first);
  const then = verdictOf(rubric, first);
  const now = verdictOf(rubric, interview);
  const has = (state: PointFinding['state']): boolean => findings.some((one) => one.isExpected && one.state === state);
  if (then.mistakes + now.mistakes > 0) return 'flaw';
  const isIncomplete = !then.isUnchecked && then.expected.some((point) => !then.earned.includes(point));
  const isLeftOut = has('missing') || findingsOf(rubric, interview).some((one) => one.isExpected && isMissed(one));
  if (isFormer(interview) ? isIncomplete : isLeftOut) return 'left-out';
  if (then.isUnchecked && interview.stage !== 'end') return 'open';
  if (isFormer(interview) && !(then.isMet && countsOf(rubric, first, findings).isMet)) return 'unproven';
  if (!hearsMost(first, findings)) return 'few-heard';
  if (then.isUnchecked || then.unlearnt.length > 0) return 'unasked';
  const { checks, hearing } = interview.answer;
  const deniesLock =
    hearing.hasLock && findings.some(({ state }) => state === 'no-lock') && readingOf(first)?.usesLock !== false;
  // The former checks showed right ways, so the picks after them are not first picks.
  if (interview.dismissals.length > 0 || deniesLock || (checks && !isFormer(interview))) return 'unproven';
  if (hasDisplacedOmission(interview)) return 'unproven';
  return has('other') ? 'another-way' : null;
}

export const canAnswer = (rubric: Rubric, interview: Interview): boolean => shortfallOf(rubric, interview) === null;
