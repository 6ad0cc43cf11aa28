// The labels of one moment of a timeline. A true axis cannot make room for them, so the most important ones choose
// first, and one that finds no free place is left out. The sentence under the picture tells what it would have said.
import type { Ms } from '#lib/lock/index.ts';
import { placeLabels, rowHeight, type Spot, type Wish } from '../place-labels.ts';
import type { StoryLabel } from '../story.ts';
import { widthOf } from '../text-width.ts';
import { type Grid, isThin } from './grid.ts';
import { latestAt, type TimedNote, type TimedSpan, type Timeline } from './timeline.ts';

/** What the frame has drawn: the stores' states, and the faults and the tips of arrows, which no label may cover. */
type Drawn = { readonly states: readonly TimedSpan[]; readonly tips: readonly Pick<StoryLabel, 'x' | 'y' | 'hue'>[] };

export function labelsAt(
  timeline: Timeline,
  { states, tips }: Drawn,
  grid: Grid,
  now: Ms,
  first: readonly Wish[],
): StoryLabel[] {
  const notes = timeline.notes.filter(({ at }) => at <= now).toReversed();
  const isUrgent = ({ tone, isFault }: TimedNote): boolean => Boolean(tone ?? isFault);
  const wishesOf = (note: TimedNote): Wish | Wish[] => {
    if (note.isOfServer) return serverWish(timeline, grid, note);
    if (note.tone === 'held') return refusalWishes(timeline, tips, grid, note);
    return {
      hue: note.hue,
      tone: note.tone,
      labels: note.labels,
      spots: beside(grid.x(note.at), [above(grid, note.lane)]),
    };
  };
  const spans = timeline.spans.filter(({ from }) => from <= now).toReversed();
  return placeLabels(
    grid.width,
    [
      ...first,
      ...states.map((state) => stateWish(grid, state)),
      ...timeline.lanes.flatMap(({ id }): Wish | [] => {
        const hand = timeline.hands.findLast(({ lane, at }) => lane === id && at <= now);
        return hand
          ? {
              hue: hand.hue,
              tone: 'chip',
              labels: hand.labels,
              spots: [{ x: grid.x(now), y: grid.lane(id).y, side: 1 }],
            }
          : [];
      }),
      ...notes.filter(isUrgent).flatMap(wishesOf),
      ...spans.flatMap((span) => (isHidden(span, spans) ? [] : spanWishes(grid, span, now))),
      ...notes.filter((note) => !isUrgent(note)).flatMap(wishesOf),
    ],
    tips,
  );
}

/** The names of the lanes and the numbers of the axis, which every moment has. */
export function fixedWishes(timeline: Timeline, grid: Grid): Wish[] {
  return [
    ...timeline.lanes.flatMap(({ id, kind, name }): Wish | [] =>
      kind === 'client'
        ? []
        : { labels: [name], hue: null, tone: 'muted', spots: [{ x: 0, y: grid.lane(id).y, side: 0 }] },
    ),
    ...ticks(timeline, grid),
  ];
}

function ticks({ length }: Timeline, grid: Grid): Wish[] {
  const every = [1, 5, 10, 30].find((seconds) => (seconds * 1000 * grid.width) / length > 55) ?? 60;
  return Array.from({ length: Math.ceil((0.95 * length) / 1000 / every) }, (_, at) => ({
    labels: [at === 0 ? '0' : `${at * every} s`],
    hue: null,
    tone: 'muted',
    spots: [{ x: grid.x(at * every * 1000), y: grid.axisY + 17, side: 0 }],
  }));
}

function above(grid: Grid, lane: string): number {
  const { y, height } = grid.lane(lane);
  return y - height / 2 - 10;
}

function beside(x: number, rows: readonly number[], nudge = 0): Spot[] {
  const on = (side: 1 | -1): Spot[] => rows.map((y) => ({ x: x + side * 0.012, y, side, nudge: side * nudge }));
  return [...on(1), ...on(-1)];
}

/** A thin lane has no room beside it, so its note stands on top, with the server's name. */
function serverWish({ lanes }: Timeline, grid: Grid, note: TimedNote): Wish {
  const lane = grid.lane(note.lane);
  const x = grid.x(note.at);
  if (!isThin(lane)) return { ...note, spots: beside(x, [lane.y + lane.height / 2 + 10]) };
  const name = lanes.find(({ id }) => id === note.lane)?.name;
  const y = above(grid, lanes[0]?.id ?? note.lane);
  return {
    ...note,
    labels: note.labels.map((label) => `${name}: ${label}`),
    spots: [{ x, y, side: 0 }, ...beside(x, [y]), { x: 1, y, side: -1 }],
  };
}

/** In pixels: a label that is nearer to an arrow reads as that arrow's. */
const arrowGap = 14;

/** A refusal is not in its client's colour. Unless the room to the right of its arrow is free, it says whose it is. */
function refusalWishes({ lanes }: Timeline, tips: Drawn['tips'], grid: Grid, note: TimedNote): Wish[] {
  const {
    hue,
    reason,
    labels: [label = ''],
  } = note;
  const x = grid.x(note.at);
  const row = above(grid, note.lane);
  const reach = x + (widthOf(label, true) + arrowGap) / grid.width;
  const near = tips.filter((tip) => x < tip.x && tip.x < reach && Math.abs(tip.y - row) < rowHeight);
  if (hue !== null && near.some((tip) => reason || tip.hue !== hue)) {
    const who = lanes.find((lane) => lane.hue === hue)?.name;
    const text = reason ? `${who} is ${label}: ${reason}` : `${who}: ${label}`;
    return [{ ...note, labels: [text], spots: [{ x, y: row - rowHeight, side: 0 }] }];
  }
  // At the right edge, the arrow's own end takes the first row.
  const spots = beside(
    x,
    (reach > 1 ? [0, 1, 2] : [0, 1]).map((up) => row - up * rowHeight),
    4,
  );
  return [
    { ...note, labels: reason ? [reason] : [], spots },
    { ...note, spots },
  ];
}

/** A freeze or an outage hides the wait behind it. */
function isHidden({ kind, lane, from, to }: TimedSpan, spans: readonly TimedSpan[]): boolean {
  return (
    kind === 'waiting' &&
    spans.some((one) => ['frozen', 'harmed'].includes(one.kind) && one.lane === lane && one.from < to && from < one.to)
  );
}

function inside(grid: Grid, { lane, from }: TimedSpan, to: Ms): Spot {
  return { x: grid.x(from), y: grid.lane(lane).y, side: 1, room: grid.x(to) - grid.x(from) };
}

function stateWish(grid: Grid, state: TimedSpan): Wish {
  const tone = state.kind === 'harmed' ? 'inverse' : 'strong';
  return { labels: state.labels, hue: null, tone, spots: [inside(grid, state, state.to)] };
}

function spanWishes(grid: Grid, span: TimedSpan, now: Ms): Wish[] {
  const { kind, lane, hue, from, labels, terms, token } = span;
  const to = Math.min(span.to, now);
  const within = inside(grid, span, to);
  const top: Spot = { x: grid.x(from), y: above(grid, lane), side: 1 };
  if (kind === 'frozen')
    return [
      {
        hue: null,
        labels: [`frozen ${Math.floor((to - from) / 1000)} s`],
        spots: [top, { ...top, x: grid.x(to), side: -1 }],
      },
    ];
  if (kind === 'both') {
    const spot: Spot = { x: grid.x((from + to) / 2), y: within.y + grid.lane(lane).height / 2 + 11, side: 0 };
    return [
      {
        hue: null,
        tone: 'broken',
        labels,
        spots: [
          spot,
          { ...spot, x: grid.x(to) + 0.05, side: 1 },
          { ...spot, x: grid.x(to), side: -1 },
          { ...spot, x: grid.x(from), side: -1 },
        ],
      },
    ];
  }
  if (kind === 'harmed') return [stateWish(grid, { ...span, to })];
  if (kind === 'believed') return [{ hue, labels, spots: [top] }];
  const middle: Spot = { ...within, x: grid.x((from + to) / 2), side: 0 };
  if (kind === 'waiting') return [{ hue: null, tone: 'muted', labels, spots: [middle] }];
  if (kind !== 'held') return [{ hue: null, labels, spots: [within] }];
  // A long name of the lane takes the start of its first bar.
  if (isThin(grid.lane(lane))) return [{ hue: null, labels, spots: [within, middle] }];
  const until = latestAt(terms ?? [], now)?.until;
  const left = until !== undefined && now < span.to ? [`${labels[0]}: ${Math.ceil((until - now) / 1000)} s left`] : [];
  const ended = until !== undefined && until <= to ? [`${labels[0]} ended`] : [];
  return [
    { hue, tone: 'strong', labels: [...left, ...ended, ...labels], spots: [top] },
    { hue: null, labels: token ? [token, `${span.tokenNumber}`] : [], spots: [within] },
  ];
}
