// Gives each moment of a story its place across. A message takes a millisecond and a pause many seconds, so moments
// keep their order and get the room that their labels need.

import { sum } from '#lib/lists.ts';
import type { TimedSpan } from '../clock/timeline.ts';
import { type Moment, never, storeLane } from '../run.ts';
import { minWidth } from '../story.ts';
import { widthOf } from '../text-width.ts';
import type { StillTimeline } from './still-account.ts';

export const barPadding = 8;
/** In pixels, beyond the end of a run that goes on: the room for the messages in flight. */
const flightRoom = 42;
const minGap = 6;
/** A run that goes on grows to the right until it fills the width, so a gap gets only this much more than it needs. */
const maxOpenExtra = 24;
const leftEdge: Moment = -1;

/** Two moments that should be at least `px` apart. */
type Need = { readonly from: Moment; readonly to: Moment; readonly px: number };

/** `moments` are those with a place of their own, and `x` gives any moment its share of the width. */
type Spread = { readonly moments: readonly Moment[]; x(at: Moment): number };

/** What comes after the story is at the right edge. Nothing is drawn in the `gutter`. */
export function spread(timeline: StillTimeline, states: readonly TimedSpan[], gutter: number): Spread {
  const moments = momentsOf(timeline, states);
  const width = minWidth - gutter;
  const gaps = gapsBetween(moments, needsOf(timeline, states), width);
  // All gaps but the first share the width that is left.
  const extra = Math.min(timeline.open ? maxOpenExtra : width, (width - sum(gaps)) / Math.max(1, gaps.length - 1));
  const shares = moments.map((_, at) => (gutter + sum(gaps.slice(0, at)) + extra * Math.max(0, at - 1)) / minWidth);
  function x(at: Moment): number {
    if (at > timeline.end) return 1;
    const next = moments.findIndex((moment) => moment >= at);
    // A moment without a label, such as the start of a belief, sits a third of the way to the next one.
    const share = moments[next] === at ? shares[next]! : (2 * shares[next - 1]! + shares[next]!) / 3;
    return Math.round(1000 * share) / 1000;
  }
  return { moments, x };
}

const labelledSpansOf = ({ spans }: StillTimeline): StillTimeline['spans'] =>
  spans.filter(({ labels }) => labels.length > 0);

/** In order. The last two are the story's end and the right edge. */
function momentsOf(timeline: StillTimeline, states: readonly TimedSpan[]): readonly Moment[] {
  const { arrows, notes, pins = [], ending, end } = timeline;
  const all = [
    leftEdge,
    ...[...labelledSpansOf(timeline), ...states].flatMap(({ from, to }) => [from, to]),
    ...[...notes, ending].map(({ at }) => at),
    ...arrows.map(({ sentAt }) => sentAt),
    ...pins,
    end,
  ];
  return [...[...new Set(all)].filter((at) => at <= end).sort((a, b) => a - b), never];
}

/** The most important first, since the width may not be enough for all. */
function needsOf(timeline: StillTimeline, states: readonly TimedSpan[]): readonly Need[] {
  const { notes, pins = [], harm, open, end } = timeline;
  const bars = [
    ...states.toReversed(),
    ...labelledSpansOf(timeline).filter((one) => one.kind !== 'both' && one !== harm),
  ];
  /** A bar's best label comes first, and its shortest last. */
  const forLabels = (index: number): Need[] =>
    bars.map(({ from, to, labels, kind }) => {
      const isBold = kind === 'state' || kind === 'harmed';
      return { from, to, px: widthOf(labels.at(index) ?? labels[0] ?? '', isBold) + barPadding + 1 };
    });
  const atStore = notes.filter(({ lane }) => lane === storeLane);
  const apart = (all: readonly Moment[], px: (index: number) => number): Need[] =>
    all.slice(1).map((to, index) => ({ from: all[index]!, to, px: px(index) }));
  const arrows = atStore.map(({ at }) => at);
  return [
    { from: end, to: never, px: open ? flightRoom : 14 },
    ...states.map(({ from, to }) => ({ from, to, px: 10 })),
    ...apart(pins, () => 21),
    ...(harm ? [{ ...harm, px: 24 }] : []),
    ...apart(arrows, () => 14),
    ...forLabels(-1),
    // The last state is what the run has cost. Other bars say who did it, which matters more.
    ...(bars.length === states.length ? forLabels(0).slice(0, 1) : []),
    ...apart(arrows, (index) => widthOf(atStore[index]?.labels[0] ?? '') + 20),
    ...forLabels(-2),
    ...forLabels(0),
  ];
}

/** The pixels from each moment to the next. A need widens the gaps that it spans evenly, or not at all. */
function gapsBetween(moments: readonly Moment[], needs: readonly Need[], width: number): readonly number[] {
  const smallest = Math.min(minGap, width / moments.length / 2);
  const gaps = moments.slice(1).map((_, index) => (index === 0 ? 0 : smallest));
  const indexOf = (at: Moment): number => moments.findIndex((moment) => moment >= at);
  for (const { from, to, px } of needs) {
    const start = indexOf(from);
    const stop = indexOf(to);
    const missing = px - sum(gaps.slice(start, stop));
    if (missing <= 0 || missing > width - sum(gaps)) continue;
    // The first gap stays closed if a bar can fill the room.
    const first = start === 0 && stop > 1 ? 1 : start;
    for (let index = first; index < stop; index += 1) gaps[index] = (gaps[index] ?? 0) + missing / (stop - first);
  }
  return gaps;
}
