// What is known about each point: the learner's pick, the faults that rules have read, and a language model's reading.
import type { Evidence } from '../claim.ts';
import { closersOf, gapById, isAbove, type Point, type Rubric } from '../rubric.ts';
import {
  type Interview,
  latestAnswerOf,
  type ModelReading,
  type ReadPoint,
  repliesOf,
  type SeenFinding,
  type Turn,
} from './interview.ts';
import { type AnswerRevision, backAt, hasWords, revisionsOf } from './own-words.ts';
import { countedPickOn, isAsked, type JudgedPick, type PickResult } from './picks.ts';
import { flawsAt, type ModelFlaw } from './readings.ts';
import { markedIn, type PointWords, wordsOn } from './said.ts';
import { isSameQuote } from './sentences.ts';

/** A mistake or a flawed way that a rule has read. `gap` is the id of the mistake, or of the way's point. */
export type ReadFault = {
  readonly gap: string;
  readonly point: string;
  readonly label: string;
  readonly correction: string;
  readonly section: string;
  readonly evidence: readonly Evidence[];
};

type Dismissible = { readonly seen: SeenFinding; readonly isDismissed: boolean };

export type PointFinding = {
  readonly point: Point;
  /** An `open` point waits for its pick. Otherwise a fault or a flaw that stands makes it `flawed`. */
  readonly state: PickResult | 'open';
  /** False for a point that is listed only for its fault or flaw. */
  readonly isExpected: boolean;
  /** The reading settles it, and not a pick. */
  readonly isRead: boolean;
  /** The last attempt has settled it, and this one did not ask. */
  readonly isKnown: boolean;
  readonly pick: JudgedPick | undefined;
  /** In the latest answer, without the replies. */
  readonly words: PointWords | undefined;
  /** From the latest words that were read. */
  readonly read: ReadPoint | undefined;
  readonly faults: readonly (ReadFault & Dismissible)[];
  readonly flaw: (ModelFlaw & Dismissible) | undefined;
  readonly omission: Dismissible | undefined;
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

/**
 * A reply affects only the point that it was asked about. If the grader hears that point in it too, it cannot tell the
 * point from its opposite, and the pick decides.
 */
function ownFaultsIn(rubric: Rubric, { replies }: Interview, turn: Turn): readonly ReadFault[] {
  const reply = replies.find((one) => one.turn === turn);
  if (!reply) return faultsIn(rubric, turn);
  const asked = gapById(rubric, reply.to.gap);
  const point = asked && closersOf(asked)[0];
  if (!point || turn.hearing.points.some(({ id }) => id === point)) return [];
  return faultsIn(rubric, turn).flatMap((fault) =>
    closersOf(gapById(rubric, fault.gap)!).includes(point) ? { ...fault, point } : [],
  );
}

/** A typo is enough to hide a fault from a rule. So it stays until a language model calls later words right. */
function namedFaultsOf(
  rubric: Rubric,
  interview: Interview,
  revisions: readonly AnswerRevision[],
): readonly ReadFault[] {
  const standing = revisions.flatMap(({ turns, reading: own }, at) => {
    const later = revisions.slice(at + 1).filter(({ reading }) => reading !== own);
    return turns
      .flatMap((turn) => ownFaultsIn(rubric, interview, turn))
      .filter(({ point }) => !later.some(({ reading }) => reading?.points[point]?.result === 'right'));
  });
  return [...new Map(standing.map((fault) => [`${fault.point} ${fault.gap}`, fault])).values()];
}

export const wasCalledRight = (read: ReadPoint | undefined): boolean =>
  read?.result === 'right' || read?.engineCase !== undefined;

function dismissible({ dismissals }: Interview, of: SeenFinding['of'], gap: string, quote = ''): Dismissible {
  const isDismissed = dismissals.some((one) => one.of === of && one.gap === gap && isSameQuote(one.quote, quote));
  return { seen: { of, gap, quote }, isDismissed };
}

const stands = (finding: Dismissible | undefined): boolean => finding?.isDismissed === false;

/** Undefined if the reading is not sure. */
function resultByReading({ turns, reading }: AnswerRevision, point: Point): PickResult | undefined {
  const result = reading?.points[point.id]?.result;
  if (result !== 'missing') return result === 'unsure' ? undefined : result;
  if (!point.onlyWith || reading?.usesLock) return 'missing';
  return reading?.usesLock === false && !turns[0]!.hearing.hasLock ? 'no-lock' : undefined;
}

/** A miss that the learner has admitted outweighs a reading, unless that finds the point in words added since. */
function outweighs(pick: JudgedPick | undefined, reading: ModelReading | undefined, isAdded: boolean): boolean {
  return (pick?.result === 'flawed' || pick?.result === 'missing') && !(isAdded && pick.answerId !== reading?.answerId);
}

export function findingsOf(rubric: Rubric, interview: Interview): readonly PointFinding[] {
  const revisions = revisionsOf(interview);
  const first = revisions[0]!;
  const beforeReplies = { ...first, reading: first.earlier };
  const repliesAt = (answerId: string | undefined): number => repliesOf(backAt(interview, answerId)).length;
  const named = namedFaultsOf(rubric, interview, revisions);
  const latest = latestAnswerOf(interview);
  const hasNoLock =
    !interview.answer.hearing.hasLock &&
    rubric.points.some((point) => countedPickOn(interview, point)?.result === 'no-lock');

  return rubric.points.flatMap((point): PointFinding | [] => {
    const { id } = point;
    const pick = countedPickOn(interview, point);
    // Each reply changes the words, and must not undo a reading. Only a pick for those later words replaces it.
    const isPickedSince = pick && first.earlier && repliesAt(pick.answerId) > repliesAt(first.earlier.answerId);
    const lastRead = revisions.findLast(({ reading }) => reading) ?? (isPickedSince ? first : beforeReplies);
    const read = lastRead.reading?.points[id];
    const faults = named
      .filter((fault) => fault.point === id)
      .map((fault) => ({ ...fault, ...dismissible(interview, 'fault', fault.gap, fault.evidence[0]?.text) }));
    const flaws = flawsAt(interview, revisions, id).map((one) => ({
      ...one,
      ...dismissible(interview, 'flaw', id, one.quote),
    }));
    const flaw = flaws.findLast(stands) ?? flaws.at(-1);
    const isExpected =
      isAsked(interview, point) || (read?.result === 'right' && !isAbove(point.level, interview.level));
    // A flaw spoils the design at any level.
    if (!isExpected && !flaw && faults.length === 0) return [];

    const known = interview.known?.[id];
    const byPick = pick?.result ?? (point.onlyWith && hasNoLock ? 'no-lock' : known);
    const byReading = resultByReading(lastRead, point);
    const omission = byReading === 'missing' ? dismissible(interview, 'omission', id) : undefined;
    const isOverruled = (byReading === 'flawed' ? flaw : omission)?.isDismissed === true;
    const isAdded = read?.result === 'right' && !hasWords(first.turns, read.quote);
    const isRead = byReading !== undefined && !isOverruled && !outweighs(pick, lastRead.reading, isAdded);
    // Neither an edit nor a dismissal starts another round of picks.
    const needsPick = isExpected && ![beforeReplies, ...revisions].some((one) => resultByReading(one, point));
    const result = isRead ? byReading : (byPick ?? (needsPick ? 'open' : 'other'));
    const state = result !== 'open' && [...faults, flaw].some(stands) ? 'flawed' : result;
    const isKnown = known !== undefined && !pick && !isRead;
    const words = wordsOn(rubric, latest, point, { read, marked: markedIn(interview, latest, point) });
    return { point, state, isExpected, isRead, isKnown, pick, words, read, faults, flaw, omission };
  });
}

/** What rules and language models hold against the point, and the learner has not dismissed. */
export const standingIn = ({ faults, flaw, omission }: PointFinding): readonly SeenFinding[] =>
  [...faults, flaw, omission].flatMap((one) => (one && stands(one) ? one.seen : []));

/** In words. A fault, a flaw and a flawed pick on one point are mostly the same mistake. */
export function mistakesIn({ faults, flaw, pick, isRead }: PointFinding): readonly string[] {
  const named = faults.filter(stands).map(({ label, correction }) => `${label} ${correction}`);
  const other = stands(flaw)
    ? flaw?.breakingCase
    : !isRead && pick?.way?.flaw && `You picked a way that breaks. ${pick.way.flaw}`;
  return named.length === 0 && other ? [other] : named;
}

export const isOpen = ({ state }: PointFinding): boolean => state === 'open';
export const isSettled = ({ state }: PointFinding): boolean => state === 'right' || state === 'no-lock';
export const isMissed = ({ state }: PointFinding): boolean => state === 'flawed' || state === 'missing';

/** The flaws that stand in an earlier attempt and whose words `answer` repeats, as readings of other words. */
export function repeatedFlawsOf(rubric: Rubric, earlier: Interview, answer: Turn): readonly ModelReading[] {
  return findingsOf(rubric, earlier).flatMap(({ point: { id }, flaw }): ModelReading | [] => {
    if (!flaw || flaw.isDismissed || !hasWords([answer], flaw.quote)) return [];
    const { reader, quote, breakingCase } = flaw;
    return { answerId: `earlier-${id}`, model: reader, points: { [id]: { result: 'unsure', quote, breakingCase } } };
  });
}
