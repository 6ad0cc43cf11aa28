// What is known about each point. The grader finds its words, a rule may find a fault in them, and only the learner's
// own check can earn it.
import type { Evidence } from '../claim.ts';
import { closersOf, gapById, isAbove, type Point, type Rubric } from '../rubric.ts';
import {
  beforeRepair,
  type CheckResult,
  type Interview,
  latestAnswerOf,
  repliesOf,
  type Turn,
  turnsOf,
} from './interview.ts';
import { isAmong, sentencesIn, sentenceTextsIn, textsOf } from './sentences.ts';

/** A mistake or a flawed way that a rule has read. `gap` is the id of the mistake, or of the way's point. */
export type ReadFault = {
  readonly gap: string;
  readonly point: string;
  readonly label: string;
  readonly correction: string;
  readonly section: string;
  readonly evidence: readonly Evidence[];
};

/** An `open` point waits for its check, and a `wrong` one has a fault. */
export type PointFinding = { readonly point: Point; readonly state: CheckResult | 'open' | 'wrong' };

export type OwnSentence = Evidence & { readonly turn: Turn };

export function faultsIn({ points, mistakes }: Rubric, { hearing }: Turn): readonly ReadFault[] {
  const named = mistakes
    .toSorted((one, two) => Number(two.central) - Number(one.central))
    .flatMap(({ id, fixedBy, label, correction, section }) => {
      const evidence = hearing.mistakes.find((one) => one.id === id && one.sure)?.evidence;
      return evidence ? { gap: id, point: fixedBy[0]!, label: `${label}.`, correction, section, evidence } : [];
    });
  const flawed = points.flatMap(({ id, advice, section }) => {
    const way = hearing.ways?.find(({ point }) => point === id);
    return way?.flaw
      ? { gap: id, point: id, label: way.flaw, correction: advice, section, evidence: way.evidence }
      : [];
  });
  return [...named, ...flawed];
}

/** A fault is named as long as its words stand. One in a reply stands until the answer is rewritten. */
export function namedFaultsOf(rubric: Rubric, interview: Interview): readonly ReadFault[] {
  const faulty = repliesOf(interview).filter((reply) => faultsIn(rubric, reply).length > 0);
  const unanswered = faulty.length > 0 && !isRewritten(interview) ? faulty : [];
  return [...turnsOf(interview), ...unanswered]
    .flatMap((turn) => faultsIn(rubric, turn))
    .filter(({ gap }, at, all) => all.findIndex((one) => one.gap === gap) === at);
}

export const objectionTo = ({ repair }: Interview, { gap }: ReadFault): string | undefined => repair?.objections?.[gap];

/** Those that count. A rule can misread, so after an objection the point's own test decides. */
export const faultsOf = (rubric: Rubric, interview: Interview): readonly ReadFault[] =>
  namedFaultsOf(rubric, interview).filter((fault) => !objectionTo(interview, fault));

export const isSurelyHeard = ({ hearing }: Turn, { id }: Point): boolean =>
  hearing.points.some((one) => one.id === id && one.sure);

/** An untaught point counts only if the learner brings it up. In a mock, so does one above their level. */
function isAsked(interview: Interview, point: Point): boolean {
  const isBroughtUp = [interview.answer, ...turnsOf(interview)].some((turn) => isSurelyHeard(turn, point));
  if (isAbove(point.level, interview.level)) return isBroughtUp && interview.mock !== undefined;
  return isBroughtUp || interview.mock !== undefined || !interview.untaught?.includes(point.id);
}

export function findingsOf(rubric: Rubric, interview: Interview): readonly PointFinding[] {
  const { checks = {}, hearing } = latestAnswerOf(interview);
  const faulty = faultsOf(rubric, interview).map(({ point }) => point);
  const hasNoLock = !hearing.hasLock && Object.values(checks).some(({ result }) => result === 'no-lock');
  return rubric.points
    .filter((point) => isAsked(interview, point))
    .map((point) => {
      const unchecked = point.onlyWith && hasNoLock ? 'no-lock' : 'open';
      return { point, state: faulty.includes(point.id) ? 'wrong' : (checks[point.id]?.result ?? unchecked) };
    });
}

/** The grader can hear a lock where there is none. Only if it also hears this point must the test decide. */
export const mayLackLock = (answer: Turn, point: Point): boolean =>
  point.onlyWith !== undefined && !(answer.hearing.hasLock && isSurelyHeard(answer, point));

export const isOpen = ({ state }: PointFinding): boolean => state === 'open';
export const isSettled = ({ state }: PointFinding): boolean => state === 'yes' || state === 'no-lock';

export function ownSentences(interview: Interview): readonly OwnSentence[] {
  return turnsOf(interview).flatMap((turn) => sentencesIn(turn.text).map((sentence) => ({ ...sentence, turn })));
}

/** Among `sentences`, those in which the point was heard, with the reply on it. Empty if it was not heard. */
export function sentencesOn(
  rubric: Rubric,
  interview: Interview,
  point: Point,
  sentences: readonly OwnSentence[] = ownSentences(interview),
): readonly OwnSentence[] {
  const isHeard = ({ turn, start, end }: OwnSentence): boolean =>
    turn.hearing.points.some(
      ({ id, evidence }) => id === point.id && evidence.some((one) => one.start < end && start < one.end),
    );
  const replies = interview.followUps.flatMap(({ gap: id, reply }) => {
    const gap = gapById(rubric, id);
    return gap && closersOf(gap)[0] === point.id ? reply : [];
  });
  return sentences.some(isHeard) ? sentences.filter((one) => isHeard(one) || replies.includes(one.turn)) : [];
}

/** Whether the repair has a sentence that the learner had not said before, or lacks one of the first answer. */
export function isRewritten(interview: Interview): boolean {
  const now = textsOf(ownSentences(interview));
  const wasSaid = isAmong(textsOf(ownSentences(beforeRepair(interview))));
  return !now.every(wasSaid) || !sentenceTextsIn(interview.answer.text).every(isAmong(now));
}
