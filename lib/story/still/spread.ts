// Gives each moment of a story its place across. A message takes a millisecond and a pause many seconds, so moments
// keep their order and get the room that their labels need.

import { type Moment, storeLane } from '../run.ts';
import { minWidth } from '../story.ts';
import { widthOf } from '../text-width.ts';
import type { StillTimeline } from './still-account.ts';

export const barPadding = 10;
/** Beyond the cursor, for the messages in flight. */
export const flightRoom = 42;

/** A story with a cursor has more moments. It grows to the right until it fills the width. */
const finished = { first: 8, last: minWidth - 30, minGap: 12, maxExtra: minWidth };
const growing = { first: 12, last: minWidth - flightRoom, minGap: 7, maxExtra: 14 };
const leftEdge: Moment = -1;

type Need = readonly [from: Moment, to: Moment, px: number];

/**
 * A moment's share of the width. What comes after the story is at the right edge. If there is room, arrows start
 * beyond the names of the lanes.
 */
export function spread(
  { spans, arrows, notes, ending, end, cursor }: StillTimeline,
  nameWidth: number,
): (at: Moment) => number {
  const { first, last, minGap, maxExtra } = cursor ? growing : finished;
  const labelled = spans.filter(({ labels }) => labels.length > 0);
  const all = [
    leftEdge,
    ...labelled.flatMap(({ from, to }) => [from, to]),
    ...notes.map(({ at }) => at),
    ...arrows.map(({ sentAt }) => sentAt),
    ending.at,
    end,
  ];
  const moments = [...new Set(all)].filter((at) => at <= end).sort((a, b) => a - b);
  const gaps = moments.slice(1).map((_, at) => (at === 0 ? 0 : Math.min(minGap, (last - first) / moments.length)));
  const spare = (): number => last - first - sum(gaps);
  const indexOf = (at: Moment): number => (at > end ? gaps.length : moments.indexOf(at));

  const widen = ([from, to, px]: Need): void => {
    const start = indexOf(from);
    const stop = indexOf(to);
    // The first gap stays closed if a bar can fill the room.
    const open = start === 0 && stop > 1 ? 1 : start;
    const lack = px - sum(gaps.slice(start, stop)) - (to > end ? minWidth - last : 0);
    if (lack <= 0 || lack > spare()) return;
    for (let at = open; at < stop; at += 1) gaps[at] = (gaps[at] ?? 0) + lack / (stop - open);
  };
  const barNeeds = (pick: number): Need[] =>
    labelled.map(({ from, to, labels }) => [
      from,
      to,
      widthOf(labels.at(pick) ?? labels[0] ?? '') + barPadding + (cursor ? 8 : 2),
    ]);
  const atStore = notes.filter(({ lane }) => lane === storeLane);
  const storeNeeds = atStore.slice(1).map(({ at, labels }, index): Need => {
    const before = atStore[index] ?? { at, labels };
    return [before.at, at, (widthOf(before.labels[0] ?? '') + widthOf(labels[0] ?? '')) / (cursor ? 3 : 2) + 8];
  });
  const beforeEnding: Need = [moments[moments.indexOf(ending.at) - 1] ?? ending.at, ending.at, 26];
  const firstArrow = Math.min(ending.at, ...arrows.map(({ sentAt }) => sentAt));
  const beyondNames: Need = [leftEdge, firstArrow, nameWidth];
  const needs = cursor
    ? [...barNeeds(-1), beyondNames, ...storeNeeds.toReversed(), ...barNeeds(-2), ...barNeeds(0)]
    : [beforeEnding, ...barNeeds(-1), ...storeNeeds, ...barNeeds(0), beyondNames];
  for (const need of needs) widen(need);

  const extra = Math.min(maxExtra, spare() / Math.max(1, gaps.length - 1));
  const place = (index: number): number =>
    (first + sum(gaps.slice(0, index)) + extra * Math.max(0, index - 1)) / minWidth;
  return (at) => {
    if (at > end) return 1;
    const next = moments.findIndex((one) => one >= at);
    // A moment without a label, such as the start of a belief, sits just after the one before it.
    const share = moments[next] === at ? place(next) : (2 * place(next - 1) + place(next)) / 3;
    return Math.round(1000 * share) / 1000;
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
