// The learner's design, as far as it is known: the outline that the engine can attack, and the clues that choose a
// reviewed answer.
import { type Design, emptyDesign, isLeased, isLock, type Lock, lacksLock } from '../attack/design.ts';
import { designOf } from '../attack/design-of.ts';
import { lockTools, meanings } from '../attack/meanings.ts';
import type { HeardWay, Point, Rubric, Way } from '../rubric.ts';
import type { DesignClues } from '../template/whole-answer.ts';
import { type Interview, latestAnswerOf, type Subject, saidIn, type Turn } from './interview.ts';
import { picksOn } from './picks.ts';

/** A condition in the learner's own words counts as the listed way of its kind. */
function listedWay({ ways }: Point, heard: HeardWay): Way | undefined {
  const similar = heard.flaw ? ways.find(({ flaw, condition }) => flaw && condition) : ways[0];
  return ways.find(({ id }) => id === heard.id) ?? similar;
}

/** The heaviest point has the last word, and a flaw goes before all. A right way does not hide a central mistake. */
function shapedByWays(rubric: Rubric, turn: Turn, design: Design | null): Design | null {
  const { points, mistakes } = saidIn(rubric, turn);
  const isMistaken = rubric.mistakes.some(({ id, central }) => central && mistakes.includes(id));
  const parts = rubric.points
    .toSorted((one, two) => one.weight - two.weight)
    .flatMap((point) => {
      const heard = turn.hearing.ways?.find((way) => way.point === point.id);
      const counts = heard && (heard.flaw || (!isMistaken && points.includes(point.id)));
      return (counts && listedWay(point, heard)) || [];
    })
    .toSorted((one, two) => Number(Boolean(one.flaw)) - Number(Boolean(two.flaw)))
    .flatMap((way) => way.design ?? []);
  return parts.length === 0 ? design : Object.assign({ ...(design ?? emptyDesign) }, ...parts);
}

function heardDesignOf({ rubric, target }: Subject, turn: Turn): Design | null {
  const { claims = [], ways = [] } = turn.hearing;
  const flawed = Object.fromEntries(ways.flatMap(({ point, flaw }) => (flaw ? [[point, false]] : [])));
  return shapedByWays(rubric, turn, designOf(rubric, target, { claims, corrections: flawed }));
}

/** Null if no design can be read, or if it would break for lack of a part that the grader may only have missed. */
export function designOfTurn(subject: Subject, turn: Turn): Design | null {
  const design = heardDesignOf(subject, turn);
  if (!design || lacksLock(design)) return null;
  const { points, mistakes, ways = [] } = turn.hearing;
  const isUnchecked = isLeased(design.lock) && design.check === 'none' && subject.target.accepts.length > 0;
  const seemsSound = points.length > 0 && mistakes.length === 0 && !ways.some(({ flaw }) => flaw);
  return isUnchecked && seemsSound ? null : design;
}

/** Whether the turn's design has a lock. Undefined if it has no design, or neither a lock nor a safeguard. */
export function hasLock(subject: Subject, turn: Turn): boolean | undefined {
  const design = heardDesignOf(subject, turn);
  return !design || lacksLock(design) || (design.lock === 'none' && design.check === 'none')
    ? undefined
    : isLock(design.lock);
}

/** What the learner picked last, or else what the rules have heard. */
export function cluesOf(rubric: Rubric, interview: Interview): DesignClues {
  const { hearing } = latestAnswerOf(interview);
  const known = rubric.points.map((point) => {
    const pick = picksOn(interview, point).at(-1);
    const heard = interview.answer.ways?.[point.id] ?? hearing.ways?.find((way) => way.point === point.id)?.id;
    return { point, pick, way: pick ? pick.way : point.ways.find(({ id }) => id === heard) };
  });
  const lockOf = (way: Way | undefined): Lock | undefined => (way?.flaw ? undefined : (way?.design?.lock as Lock));
  const named = (hearing.claims ?? []).flatMap(({ idea, stance, isNamed }) =>
    stance === 'used' && isNamed ? idea : [],
  );
  const locks = [
    ...known.map(({ pick }) => lockOf(pick?.way)),
    known.some(({ pick }) => pick?.result === 'no-lock') ? ('none' as const) : undefined,
    ...known.map(({ way }) => lockOf(way)),
    // A row lock is often named in passing, so only the ways tell whether it is the design.
    ...Object.entries(lockTools).map(([idea, lock]) => (named.includes(idea) && isLeased(lock) ? lock : undefined)),
    // Any hold that expires is heard as a lease, so that names no tool.
    ...named.map((idea) => meanings[idea]?.lock).filter((lock) => lock !== 'lease'),
  ];
  return { ways: Object.fromEntries(known.map(({ point, way }) => [point.id, way?.id])), lock: locks.find(Boolean) };
}
