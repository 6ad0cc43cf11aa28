// “Which is yours?”: the points that ask it, the order of their ways, and what the learner's picks count as.
import { drawnBy } from '#lib/seeded-random.ts';
import { isAbove, type Point, type Rubric, type Way } from '../rubric.ts';
import { offeredWays, shuffledBy } from '../template/options.ts';
import { type Interview, isSurelyHeard, type Turn, type WayPick } from './interview.ts';

/** What can be picked besides a way. No way can have such an id. */
export const noWay = { missing: '(left out)', other: '(another way)', 'no-lock': '(no lock)' } as const;

/** From the best to the worst. `other` is neither right nor wrong. */
export const pickResults = ['right', 'no-lock', 'other', 'missing', 'flawed'] as const;
export type PickResult = (typeof pickResults)[number];

export type JudgedPick = Pick<WayPick, 'answerId'> & { readonly result: PickResult; readonly way: Way | undefined };

function judged({ ways }: Point, { way: id, answerId }: WayPick): JudgedPick {
  const way = ways.find((one) => one.id === id);
  if (way) return { answerId, way, result: way.flaw ? 'flawed' : 'right' };
  return { answerId, way, result: (['missing', 'no-lock'] as const).find((one) => noWay[one] === id) ?? 'other' };
}

/** Oldest first. */
export const picksOn = ({ picks }: Interview, point: Point): readonly JudgedPick[] =>
  picks.flatMap((pick) => (pick.point === point.id ? judged(point, pick) : []));

/** The first pick shows whether it was right, so a later one counts only if it is no better. */
export function countedPickOn(interview: Interview, point: Point): JudgedPick | undefined {
  const picks = picksOn(interview, point);
  const worst = picks.toSorted((one, two) => pickResults.indexOf(one.result) - pickResults.indexOf(two.result)).at(-1);
  // The learner has a lock after all, so the other points about it must be asked.
  return worst?.result === 'no-lock' && worst !== picks.at(-1) ? { ...worst, result: 'other' } : worst;
}

/** The grader can hear a lock where there is none. Only if it also hears this point must the learner pick. */
export const mayLackLock = (answer: Turn, point: Point): boolean =>
  point.onlyWith !== undefined && !(answer.hearing.hasLock && isSurelyHeard(answer, point));

/** Outside a mock, an untaught point counts only if the learner brings it up in their answer. */
export function isAsked(interview: Interview, point: Point): boolean {
  const { level, mock, untaught } = interview;
  if (isAbove(point.level, level)) return false;
  if (mock || !untaught?.includes(point.id)) return true;
  // In an older attempt, a reply could bring it up too.
  return isSurelyHeard(interview.answer, point) || picksOn(interview, point).length > 0;
}

/** Shuffled by `seed`. Some point starts with a flawed way and some point ends with one, so neither habit passes. */
export function waysToPick({ points }: Rubric, interview: Interview, point: Point, seed: string): readonly Way[] {
  const orders = new Map(points.map((one) => [one.id, [...shuffledBy(offeredWays(one), `${one.id} ${seed}`)]]));
  const asked = points.filter((one) => isAsked(interview, one) && !interview.known?.[one.id]);
  const forAnyDesign = asked.filter(({ onlyWith }) => !onlyWith);
  const lists = (forAnyDesign.length > 0 ? forAnyDesign : asked).map(({ id }) => orders.get(id)!);
  const drawn = lists.length > 0 ? drawnBy(seed, lists) : [];
  const isFlawed = (way: Way | undefined): boolean => way?.flaw !== undefined;
  if (!lists.some((ways) => isFlawed(ways[0]))) drawn.unshift(...drawn.splice(drawn.findIndex(isFlawed), 1));
  if (!lists.some((ways) => isFlawed(ways.at(-1)))) drawn.push(...drawn.splice(drawn.findLastIndex(isFlawed), 1));
  return orders.get(point.id)!;
}
