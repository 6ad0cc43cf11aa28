// The outline of an answer that the engine can attack: its lock, its check and its numbers, as the grader reads them.
import { type Design, emptyDesign, isLeased, isLock, lacksLock } from '../attack/design.ts';
import { designOf } from '../attack/design-of.ts';
import type { HeardWay, Point, Rubric, Way } from '../rubric.ts';
import { type Subject, saidIn, type Turn } from './interview.ts';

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
