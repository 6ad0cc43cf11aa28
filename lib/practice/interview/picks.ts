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

/** Ways that are shown together. A point without groups has one list, which has no name. */
export type WayList = { readonly name?: string | undefined; readonly ways: readonly Way[] };

export function wayListsOf(point: Point): readonly WayList[] {
  const ways = offeredWays(point);
  if (!point.groups) return [{ ways }];
  return Object.entries(point.groups).map(([name, ids]) => ({ name, ways: ways.filter(({ id }) => ids.includes(id)) }));
}

const isFlawed = (way: Way | undefined): boolean => way?.flaw !== undefined;
const reversed = (lists: readonly WayList[]): readonly WayList[] =>
  lists.map((list) => ({ ...list, ways: list.ways.toReversed() })).toReversed();

function withFlawFirst(lists: readonly WayList[]): readonly WayList[] {
  const list = lists.find(({ ways }) => ways.some(isFlawed))!;
  const way = list.ways.find(isFlawed)!;
  return [{ ...list, ways: [way, ...list.ways.filter((one) => one !== way)] }, ...lists.filter((one) => one !== list)];
}

/** Shuffled by `seed`. Some point starts with a flawed way and some point ends with one, so neither habit passes. */
export function waysToPick({ points }: Rubric, interview: Interview, point: Point, seed: string): readonly WayList[] {
  function shuffledLists(one: Point): readonly WayList[] {
    const lists = shuffledBy(wayListsOf(one), `${one.id} ${seed}`);
    return lists.map(({ name, ways }) => ({ name, ways: shuffledBy(ways, `${name ?? one.id} ${seed}`) }));
  }
  const asked = points.filter((one) => isAsked(interview, one) && !interview.known?.[one.id]);
  const forAnyDesign = asked.filter(({ onlyWith }) => !onlyWith);
  const met = forAnyDesign.length > 0 ? forAnyDesign : asked;
  let lists = shuffledLists(point);
  if (met.length === 0 || drawnBy(seed, met).id !== point.id) return lists;
  const others = met.filter(({ id }) => id !== point.id).map(shuffledLists);
  const anyStartsFlawed = (all: readonly (readonly WayList[])[]): boolean =>
    all.some(([first]) => isFlawed(first?.ways[0]));
  if (!anyStartsFlawed([lists, ...others])) lists = withFlawFirst(lists);
  if (!anyStartsFlawed([lists, ...others].map(reversed))) lists = reversed(withFlawFirst(reversed(lists)));
  return lists;
}
