// The labels of one moment of a timeline. A true axis cannot make room for them, so the most important ones choose
// first, and one that finds no free place is left out. The sentence under the picture tells what it would have said.
import type { Ms } from '#lib/lock/index.ts';
import { placeLabels, rowHeight, type Spot, type Wish } from '../place-labels.ts';
import type { StoryLabel } from '../story.ts';
import type { Grid } from './grid.ts';
import { latestAt, type TimedNote, type TimedSpan, type Timeline } from './timeline.ts';

/** What the frame has drawn: the stores' states, and the tips of arrows, which no label may cover. */
type Drawn = { readonly states: readonly TimedSpan[]; readonly tips: readonly Pick<Spot, 'x' | 'y'>[] };

export function labelsAt(
  timeline: Timeline,
  { states, tips }: Drawn,
  grid: Grid,
  now: Ms,
  first: readonly Wish[],
): StoryLabel[] {
  const notes = timeline.notes.filter(({ at }) => at <= now).toReversed();
  const isUrgent = ({ tone, isFault }: TimedNote): boolean => Boolean(tone ?? isFault);
  const noteWish = (note: TimedNote): Wish => ({ ...note, spots: around(grid, note) });
  const spans = timeline.spans.filter(({ from }) => from <= now).toReversed();
  return placeLabels(
    grid.width,
    [
      ...first,
      ...timeline.lanes.flatMap(({ id, kind, name }): Wish | [] =>
        kind === 'client'
          ? []
          : { labels: [name], hue: null, tone: 'muted', spots: [{ x: 0, y: grid.lane(id).y, side: 0 }] },
      ),
      ...ticks(timeline, grid),
      ...states.map((state) => stateWish(grid, state)),
      ...timeline.lanes.flatMap(({ id }): Wish | [] => {
        const hand = timeline.hands.findLast(({ lane, at }) => lane === id && at <= now);
        return hand ? { ...hand, tone: 'chip', spots: [{ x: grid.x(now), y: grid.lane(id).y, side: 1 }] } : [];
      }),
      ...notes.filter(isUrgent).map(noteWish),
      ...spans.flatMap((span) => spanWishes(grid, span, now)),
      ...notes.filter((note) => !isUrgent(note)).map(noteWish),
    ],
    tips,
  );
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

/** A refusal has a second row for its reason. */
function around(grid: Grid, { lane, at, tone }: TimedNote): Spot[] {
  const rows = tone === 'held' ? [0, rowHeight] : [0];
  return ([1, -1] as const).flatMap((side) =>
    rows.map((up) => ({ x: grid.x(at) + side * 0.012, y: above(grid, lane) - up, side })),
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
    const spot: Spot = { x: grid.x((from + to) / 2), y: within.y + 21, side: 0 };
    return [
      {
        hue: null,
        tone: 'broken',
        labels,
        spots: [spot, { ...spot, x: grid.x(to) + 0.05, side: 1 }, { ...spot, x: grid.x(from), side: -1 }],
      },
    ];
  }
  if (kind === 'believed') return [{ hue, labels, spots: [top] }];
  const middle: Spot = { ...within, x: grid.x((from + to) / 2), side: 0 };
  if (kind === 'waiting') return [{ hue: null, tone: 'muted', labels, spots: [middle] }];
  if (kind !== 'held') return [{ hue: null, labels, spots: [within] }];
  // Thin lanes lie too close for a label between them. A long name of the lane takes the start of its first bar.
  if (grid.lane(lane).height < 20) return [{ hue: null, labels, spots: [within, middle] }];
  const until = latestAt(terms ?? [], now)?.until;
  const left = until !== undefined && now < span.to ? [`${labels[0]}: ${Math.ceil((until - now) / 1000)} s left`] : [];
  const ended = until !== undefined && until <= to ? [`${labels[0]} ended`] : [];
  return [
    { hue, tone: 'strong', labels: [...left, ...ended, ...labels], spots: [top] },
    { hue: null, labels: token ? [token, token.replace(/\D/g, '')] : [], spots: [within] },
  ];
}
