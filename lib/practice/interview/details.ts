// Says the design back: for each requirement, the way that was understood, or the options to complete it from.
import { hashOf } from '#lib/seeded-random.ts';
import { closersOf, gapById, type Hearing, isAbove, isMistake, type Point, type Rubric } from '../rubric.ts';
import { openGaps } from './gaps.ts';
import { doubtsIn, type Interview, repliesOf, saidIn, type Turn, turnsOf } from './interview.ts';
import { standingMistakes, verdictOf } from './verdict.ts';
import { heardWayOf, type KnownWay, needlessIn, wayOf } from './ways.ts';

export type Detail = {
  readonly point: Point;
  /** Undefined until the learner completes it. */
  readonly way: KnownWay | undefined;
  /** The learner is asked for it. */
  readonly isAsked: boolean;
  /** The point was heard, but its way was neither read nor asked for. */
  readonly isAssumed: boolean;
  /** Higher where a wrong detail is more likely. */
  readonly risk: number;
  /** The words that it is about, if there are any. */
  readonly quote: string | undefined;
};

/** So that a good answer reaches its verdict in five taps. Points that were not surely heard are asked in any case. */
const maxAsked = 2;
/** From this risk on, a way that was not read is asked for, even if it seldom decides. */
const minRisk = 1.8;
/** A suspected mistake is tried on a case before nearly anything else. */
const suspicionRisk = 5;
/**
 * The design screen takes an answer that seems to lack this many points and this share of their weight, if it has
 * so many characters for each that were not understood. A shorter answer has left them out, and gets follow-ups.
 */
const maxUnheard = { points: 2, share: 0.45, characters: 80 } as const;

/** A follow-up or a test has shown the right answer to these points. */
function revealedIn(rubric: Rubric, { answer, followUps }: Interview): readonly string[] {
  const asked = [...followUps.map(({ gap }) => gap), ...Object.keys(answer.picks ?? {})];
  return asked.flatMap((id) => gapById(rubric, id) ?? []).flatMap(closersOf);
}

/** Without the learner's choices, so that the list stays as it is while they choose. */
function beforeChoices(interview: Interview): Interview {
  const { ways = {}, probes, corrections, ...answer } = interview.answer;
  const kept = Object.entries(corrections).filter(([id]) => !(id in ways));
  return { ...interview, answer: { ...answer, corrections: Object.fromEntries(kept) } };
}

function riskOf({ risks, claims = [] }: Hearing, { id, idea }: Point, isRead: boolean): number {
  const confidence = Math.max(0, ...claims.flatMap((claim) => (claim.idea === idea ? claim.confidence : [])));
  return (risks?.[id] ?? 0) + 1.5 * Number(!isRead) + 2 * (1 - confidence);
}

export function detailsOf(rubric: Rubric, interview: Interview): readonly Detail[] {
  const { answer, level } = interview;
  const before = beforeChoices(interview);
  const { earned } = verdictOf(rubric, before);
  const { expected } = verdictOf(rubric, interview);
  const revealed = revealedIn(rubric, interview);
  const needless = needlessIn(rubric, interview);
  const suspicions = openGaps(rubric, before).filter((gap) => isMistake(gap) && !needless.includes(gap.id));
  const heard = turnsOf(interview).flatMap(({ hearing }) => [...hearing.mistakes, ...hearing.points]);
  const listed = rubric.points.flatMap((point) => {
    const read = heardWayOf(rubric, interview, point);
    const suspicion = suspicions.find((gap) => closersOf(gap)[0] === point.id);
    const isEarned = earned.includes(point);
    const isChosen = point.id in (answer.ways ?? {});
    const mayComplete = !revealed.includes(point.id) && (expected.includes(point) || suspicion !== undefined);
    if (!(isEarned || isChosen || read?.flaw || mayComplete)) return [];
    const isOpen = !read?.flaw && (suspicion !== undefined || !isEarned);
    const quote = heard.find(({ id }) => id === (suspicion ?? point).id)?.evidence[0]?.text;
    const risk = riskOf(answer.hearing, point, read !== undefined) + (suspicion ? suspicionRisk : 0);
    return { point, read, isChosen, isOpen, quote, risk };
  });
  const unread = listed
    .filter(({ read, isOpen }) => !read && !isOpen)
    .filter(({ point, risk }) => risk >= minRisk || (point.decides && !isAbove(point.level, level)))
    .sort((one, two) => two.risk - one.risk)
    .slice(0, Math.max(0, maxAsked - listed.filter(({ isOpen }) => isOpen).length));
  return listed.map((one): Detail => {
    const { point, read, isChosen, quote, risk } = one;
    const isAsked = one.isOpen || unread.includes(one);
    const way = isAsked && !isChosen ? undefined : (wayOf(rubric, interview, point) ?? point.ways[0]);
    return { point, way, isAsked, isAssumed: !read && !isAsked && !isChosen, risk, quote };
  });
}

function charactersLeftOver({ text, hearing }: Turn): number {
  const spans = [...hearing.points, ...(hearing.ways ?? [])].flatMap(({ evidence }) => evidence);
  return text.split('').filter((_, at) => !spans.some(({ start, end }) => start <= at && at < end)).length;
}

/** Whether the details and the probes can settle all that is open. A flaw is tried on a case too. */
export function isCheckable(rubric: Rubric, interview: Interview): boolean {
  const { expected, earned } = verdictOf(rubric, interview);
  const details = detailsOf(rubric, interview);
  const listed = details.map(({ point }) => point.id);
  const flawed = details.filter(({ way }) => way?.flaw).map(({ point }) => point.id);
  const doubtful = doubtsIn(interview.answer).points;
  const missing = expected.filter((point) => !earned.includes(point));
  const unheard = missing.filter(({ id }) => !doubtful.includes(id) && !flawed.includes(id));
  const weightOf = (points: readonly Point[]): number => points.reduce((sum, { weight }) => sum + weight, 0);
  return (
    details.length > 1 &&
    standingMistakes(rubric, interview).length === 0 &&
    [...missing, ...openGaps(rubric, interview).filter(isMistake)].every((gap) =>
      listed.includes(closersOf(gap)[0]!),
    ) &&
    unheard.length <= maxUnheard.points &&
    unheard.length * maxUnheard.characters <= charactersLeftOver(interview.answer) &&
    weightOf(unheard) <= maxUnheard.share * weightOf(expected)
  );
}

/** A mock is checked if it can reach any level. */
export function awaitsProbes(rubric: Rubric, interview: Interview): boolean {
  const { seed, answer, mock } = interview;
  return seed !== undefined && !answer.probes && isCheckable(rubric, mock ? { ...interview, level: 'mid' } : interview);
}

/** In an order that is fixed for one attempt, and tells nothing. The learner's own condition is one of them. */
export function waysToChoose(rubric: Rubric, interview: Interview, point: Point): readonly KnownWay[] {
  const heard = heardWayOf(rubric, interview, point);
  const own = heard && !point.ways.some(({ id }) => id === heard.id) ? [heard] : [];
  const rankOf = ({ id }: KnownWay): number => hashOf(`${id} ${interview.seed}`);
  return [...own, ...point.ways.toSorted((one, two) => rankOf(one) - rankOf(two))];
}

/** Null if there is no such choice. The design stays as it is from the first probe on. */
export function withWay(rubric: Rubric, interview: Interview, pointId: string, wayId: string): Turn | null {
  const { answer } = interview;
  const point = detailsOf(rubric, interview).find((one) => one.point.id === pointId)?.point;
  const way = point && waysToChoose(rubric, interview, point).find(({ id }) => id === wayId);
  if (!way || answer.probes) return null;
  // A point that a reply made does not become part of the first answer.
  const isFromReply = repliesOf(interview).some((reply) => saidIn(rubric, reply).points.includes(pointId));
  const corrections = { ...answer.corrections, ...(!isFromReply && { [pointId]: !way.flaw }) };
  return { ...answer, corrections, ways: { ...answer.ways, [pointId]: wayId } };
}
