// The story of a timeline at one moment.
import type { Ms } from '#lib/lock/index.ts';
import type { Wish } from '../place-labels.ts';
import type { Bar, Story, StoryArrow, StoryFlight, StoryLane } from '../story.ts';
import { labelsAt, nameWishes } from './frame-labels.ts';
import { type Axes, type FrameSize, gridOf, isThin } from './grid.ts';
import { rowsLayoutOf } from './rows-layout.ts';
import { latestAt, type TimedArrow, type TimedSpan, type Timeline } from './timeline.ts';

/** From the middle of a lane to the tip of an arrow that ends there. */
const tipDistance = 18;

/** Lays out what stays the same once, and returns how to get each moment. `lost` has found no place. */
export function framesOf(timeline: Timeline, size: FrameSize): (now: Ms) => Story & { readonly lost: readonly Wish[] } {
  const { length, spans, arrows, notes } = timeline;
  const rows = rowsLayoutOf(timeline, size);
  const grid = rows.grid ?? gridOf(timeline, size);
  const lanes = timeline.lanes.map(({ id }) => grid.lane(id));
  const barOf = (span: TimedSpan): Bar => acrossClients(barOn(grid, span, length), lanes);
  const fixed = nameWishes(timeline, grid);
  const bars = spans.map(barOf);
  const whole = arrows.map((arrow) => arrowOn(grid, arrow));

  return (now) => {
    const states = statesAt(timeline, now);
    const hasArrived = ({ at, lostAt }: TimedArrow): boolean => at <= now && lostAt === undefined;
    const underWay = arrows.filter((arrow) => arrow.sentAt < now && !hasArrived(arrow));
    const soFar = (arrow: TimedArrow): StoryFlight => flightOf(grid, arrow, Math.min(now, arrow.lostAt ?? now));
    const isBroken = [...states, ...spans].some(({ kind, from }) => kind === 'harmed' && from <= now);
    const arrived = whole.filter((_, at) => hasArrived(arrows[at]!));
    const faults = [
      ...notes.flatMap(({ isFault, at, lane }) => (isFault && at <= now ? faultOn(grid, lane, at) : [])),
      ...underWay.flatMap((arrow) => (arrow.lostAt !== undefined && arrow.lostAt <= now ? soFar(arrow).to : [])),
    ];
    const tips = arrived.map(({ from, to, hue }) => ({
      hue,
      x: to.x,
      y: to.y - Math.sign(to.y - from.y) * tipDistance,
    }));
    return {
      height: grid.height,
      lanes,
      bars,
      arrows: arrived,
      faults,
      ...labelsAt(
        timeline,
        {
          states,
          tips: [
            ...tips,
            ...faults.filter(({ y }) => lanes.some((lane) => lane.y === y)).map((fault) => ({ ...fault, hue: null })),
          ],
        },
        grid,
        now,
        [...(rows.wishesAt?.(now) ?? []), ...fixed],
      ),
      origin: grid.x(0),
      now: grid.x(now),
      states: states.map(barOf),
      ahead: spans.flatMap((span) => restOf(span, now) ?? []).map(barOf),
      flights: underWay.map(soFar),
      ending: { x: grid.x(timeline.end), seconds: timeline.end / 1000, isBroken },
      captions: [],
    };
  };
}

/** `length` is that of the axis. */
export function barOn(axes: Axes, span: TimedSpan, length: Ms): Bar {
  const { kind, hue, from, left = null } = span;
  const to = Math.max(from, Math.min(span.to, length));
  const { y, height } = axes.lane(span.lane);
  const bar = { kind, hue, from: axes.x(from), to: axes.x(to), y, height, left };
  const levels = span.levels ?? drainOf({ ...span, to });
  return levels ? { ...bar, levels: levels.map(({ at, level }) => [(at - from) / (to - from || 1), level]) } : bar;
}

/** The band of two believers begins on the first client's lane, and covers those of the others too. */
export function acrossClients(bar: Bar, lanes: readonly StoryLane[]): Bar {
  if (bar.kind !== 'both') return bar;
  const bottom = lanes.findLast(({ kind }) => kind === 'client')?.y ?? bar.y;
  return { ...bar, y: (bar.y + bottom) / 2, height: bottom - bar.y + bar.height + 4 };
}

export const arrowOn = (axes: Axes, arrow: TimedArrow): StoryArrow => ({
  ...flightOf(axes, arrow, arrow.at),
  kind: arrow.kind,
});

/** A lease is full after each renewal, and empty at the end of its term. */
function drainOf({ terms, to }: TimedSpan): TimedSpan['levels'] {
  return terms?.flatMap(({ at, until }, index) => {
    const next = Math.min(to, terms[index + 1]?.at ?? to);
    return [
      { at, level: 1 },
      { at: next, level: Math.max(0, (until - next) / (until - at || 1)) },
    ];
  });
}

/** A running lease as its server sees it now, whatever ends it later. */
function restOf(span: TimedSpan, now: Ms): TimedSpan | undefined {
  const term = now < span.to ? latestAt(span.terms ?? [], now) : undefined;
  return term && { ...span, kind: 'rest', from: term.at, to: term.until, terms: [term] };
}

export function statesAt({ states, length }: Pick<Timeline, 'states' | 'length'>, now: Ms): readonly TimedSpan[] {
  const past = states.filter(({ at }) => at <= now);
  return past.map(({ lane, hue, at, labels, isHarmed }, index) => {
    const to = past.slice(index + 1).find((next) => next.lane === lane)?.at ?? length;
    return { kind: isHarmed ? 'harmed' : 'state', lane, hue, from: at, to, labels };
  });
}

export const faultOn = (axes: Axes, lane: string, at: Ms): Story['faults'][number] => ({
  x: axes.x(at),
  y: edgeOf(axes, lane, axes.lane(lane).kind === 'lock' ? 1 : -1),
});

/** Words fill a server's lane, so marks sit on its lower edge, or its upper one if `down` is negative. */
function edgeOf(grid: Axes, lane: string, down: number): number {
  const { kind, y, height } = grid.lane(lane);
  return kind === 'client' || isThin(grid.lane(lane)) ? y : y + (Math.sign(down) * height) / 2;
}

function flightOf(grid: Axes, { lane, to, hue, sentAt, at }: TimedArrow, now: Ms): StoryFlight {
  const share = at === sentAt ? 1 : (now - sentAt) / (at - sentAt);
  const y = edgeOf(grid, lane, grid.lane(to).y - grid.lane(lane).y);
  return { hue, from: { x: grid.x(sentAt), y }, to: { x: grid.x(now), y: y + share * (grid.lane(to).y - y) } };
}
