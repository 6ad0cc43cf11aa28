// What is known about each point. The grader finds its words, and a rule may find a fault in them. The learner's own
// check earns it, or without one a language model's reading.
import type { Evidence } from '../claim.ts';
import { closersOf, gapById, isAbove, type Point, type Rubric } from '../rubric.ts';
import {
  type CheckResult,
  type Interview,
  latestAnswerOf,
  type ModelReading,
  type ReadPoint,
  repliesOf,
  type SelfCheck,
  type Turn,
  turnsOf,
} from './interview.ts';
import {
  flawAt,
  hasWords,
  isRewritten,
  type ModelFlaw,
  type OwnSentence,
  ownSentences,
  readingOf,
} from './own-words.ts';
import { findQuote } from './sentences.ts';

/** A mistake or a flawed way that a rule has read. `gap` is the id of the mistake, or of the way's point. */
export type ReadFault = {
  readonly gap: string;
  readonly point: string;
  readonly label: string;
  readonly correction: string;
  readonly section: string;
  readonly evidence: readonly Evidence[];
};

export type PointFinding = {
  readonly point: Point;
  /** An `open` point waits for its check, and a `wrong` one has a fault. */
  readonly state: CheckResult | 'open' | 'wrong';
  readonly read: ReadPoint | undefined;
  readonly flaw: ModelFlaw | undefined;
  /** The learner's check, if the state comes from it. */
  readonly own: SelfCheck | undefined;
};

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

const passes = (state: PointFinding['state']): boolean => state === 'yes' || state === 'no-lock';

/** A second reading seldom quotes a flaw to the letter as the first did. */
function overrules(check: SelfCheck | undefined, quote = ''): boolean {
  if (check?.seenFlaw === undefined || !passes(check.result)) return false;
  return quote === '' || (findQuote(quote, check.seenFlaw) ?? findQuote(check.seenFlaw, quote)) !== null;
}

export const wasCalledRight = (read: ReadPoint | undefined): boolean =>
  read?.result === 'right' || read?.engineCase !== undefined;

/** A rule has read a fault where the language model says “right”. */
export const isContested = (interview: Interview, { point }: ReadFault): boolean =>
  wasCalledRight(readingOf(interview)?.points[point]);

/** A rule can misread. If the learner objects or the language model contradicts it, the point's own test decides. */
export const isDismissed = (interview: Interview, fault: ReadFault): boolean =>
  objectionTo(interview, fault) !== undefined ||
  (isContested(interview, fault) && overrules(latestAnswerOf(interview).checks?.[fault.point]));

/** Those that count. */
export const faultsOf = (rubric: Rubric, interview: Interview): readonly ReadFault[] =>
  namedFaultsOf(rubric, interview).filter((fault) => !isDismissed(interview, fault));

export const isSurelyHeard = ({ hearing }: Turn, { id }: Point): boolean =>
  hearing.points.some((one) => one.id === id && one.sure);

/** The kept answer can lack the reply that was quoted. */
const isReadRight = (interview: Interview, read: ReadPoint | undefined): boolean =>
  read?.result === 'right' && hasWords(interview, read.quote);

/** An untaught point counts only if the learner brings it up. In a mock, so does one above their level. */
function isAsked(interview: Interview, point: Point, read: ReadPoint | undefined): boolean {
  const isBroughtUp =
    isReadRight(interview, read) ||
    [interview.answer, ...turnsOf(interview)].some((turn) => isSurelyHeard(turn, point));
  if (isAbove(point.level, interview.level)) return isBroughtUp && interview.mock !== undefined;
  return isBroughtUp || interview.mock !== undefined || !interview.untaught?.includes(point.id);
}

/** `hasNoLock` is the learner's own word. */
function stateByReading(
  interview: Interview,
  point: Point,
  reading: ModelReading | undefined,
  hasNoLock: boolean,
): PointFinding['state'] {
  const read = reading?.points[point.id];
  if (read?.result === 'flawed') return 'no';
  if (point.onlyWith && hasNoLock) return 'no-lock';
  if (read?.result !== 'missing') return isReadRight(interview, read) ? 'yes' : 'open';
  if (!point.onlyWith || reading?.usesLock) return 'missing';
  return reading?.usesLock === false && !latestAnswerOf(interview).hearing.hasLock ? 'no-lock' : 'open';
}

export function findingsOf(rubric: Rubric, interview: Interview): readonly PointFinding[] {
  const { checks = {}, hearing } = latestAnswerOf(interview);
  const reading = readingOf(interview);
  const named = namedFaultsOf(rubric, interview);
  const hasNoLock = !hearing.hasLock && Object.values(checks).some(({ result }) => result === 'no-lock');

  return rubric.points.flatMap((point): PointFinding | [] => {
    const read = reading?.points[point.id];
    const flaw = flawAt(interview, point.id, reading);
    const isExpected = isAsked(interview, point, read);
    // A flaw spoils the design at any level.
    if (!isExpected && !flaw) return [];
    const known = { point, read, flaw, own: undefined };
    const own = checks[point.id];
    const faults = named.filter((fault) => fault.point === point.id);
    const isFaulty = faults.some((fault) => !isDismissed(interview, fault));
    if (isFaulty && !wasCalledRight(read)) return { ...known, state: 'wrong' };
    if (own && !(isFaulty && passes(own.result))) return { ...known, own, state: own.result };
    const state = stateByReading(interview, point, reading, hasNoLock);
    const isInDoubt =
      (faults.length > 0 && wasCalledRight(read)) || (flaw?.isSure === false && (passes(state) || !isExpected));
    // Not `open`, or a late reading would undo the stage that the learner's waiting moves were made in.
    return { ...known, state: isInDoubt ? 'unsure' : state };
  });
}

/** A language model found a flaw that no rule has read, and the learner has not overruled it. */
export const hasFlaw = ({ state, flaw, own }: PointFinding): boolean =>
  flaw !== undefined && state !== 'wrong' && !overrules(own, flaw.quote);

export const mistakeCountOf = (rubric: Rubric, interview: Interview, findings: readonly PointFinding[]): number =>
  faultsOf(rubric, interview).length + findings.filter(hasFlaw).length;

/** The point is in doubt, and the learner has not decided. */
export const isUndecided = ({ state, own }: PointFinding): boolean => state === 'unsure' && !own;

/** The grader can hear a lock where there is none. Only if it also hears this point must the test decide. */
export const mayLackLock = (answer: Turn, point: Point): boolean =>
  point.onlyWith !== undefined && !(answer.hearing.hasLock && isSurelyHeard(answer, point));

export const isOpen = ({ state }: PointFinding): boolean => state === 'open';
export const isSettled = ({ state }: PointFinding): boolean => passes(state);

/** Among `sentences`, those in which the point was heard or quoted, with the reply on it. Empty if it was neither. */
export function sentencesOn(
  rubric: Rubric,
  interview: Interview,
  point: Point,
  sentences: readonly OwnSentence[] = ownSentences(interview),
): readonly OwnSentence[] {
  const quote = (flawAt(interview, point.id) ?? readingOf(interview)?.points[point.id])?.quote ?? '';
  const evidence = new Map(
    turnsOf(interview).map((turn) => [
      turn,
      [findQuote(turn.text, quote), ...turn.hearing.points.flatMap((one) => (one.id === point.id ? one.evidence : []))],
    ]),
  );
  const isHeard = ({ turn, start, end }: OwnSentence): boolean =>
    evidence.get(turn)?.some((one) => one && one.start < end && start < one.end) ?? false;
  const replies = interview.followUps.flatMap(({ gap: id, reply }) => {
    const gap = gapById(rubric, id);
    return gap && closersOf(gap)[0] === point.id ? reply : [];
  });
  return sentences.some(isHeard) ? sentences.filter((one) => isHeard(one) || replies.includes(one.turn)) : [];
}
