// Where the rows of a comparison lie, and where their words would like to stand.
import type { Ms } from '#lib/lock/index.ts';
import type { Wish } from '../place-labels.ts';
import { minWidth, type StoryLane } from '../story.ts';
import { type FrameSize, type Grid, gridOf } from './grid.ts';
import { partOf, rowsOf, type TimedRow } from './rows.ts';
import { latestAt, type Timeline } from './timeline.ts';

/** In pixels. The lane of the fault is above the rows. */
export const rowsSize = { top: 22, row: 46, height: 261 } as const;

const barHeight = 19;
/** From the middle of a row's bar to its line of words. */
const wordsAbove = 20;
/** How far an event's words may move along that line, to make room for the row's name and verdict. */
const slides = [0, 8, 16, 24];

function rowsGrid(timeline: Timeline, { width }: FrameSize): Grid {
  const usual = gridOf(timeline, { width, height: rowsSize.height });
  const lanes = new Map(
    rowsOf(timeline).flatMap(({ id }, at): [string, StoryLane][] => {
      const y = rowsSize.top + at * rowsSize.row + 33;
      const lane = (down: number, height = 0): StoryLane => ({ ...usual.lane(id), y: y + down, height, isBare: true });
      return [
        [id, lane(0, barHeight)],
        [partOf(id, 'from'), lane(-9)],
        [partOf(id, 'to'), lane(21)],
      ];
    }),
  );
  return { ...usual, lane: (id) => lanes.get(id) ?? { ...usual.lane(id), y: 12, height: barHeight } };
}

function rowWishes(grid: Grid, row: TimedRow, now: Ms): Wish[] {
  const { id, end, verdict, reason, totals } = row;
  const { y } = grid.lane(id);
  const above = y - wordsAbove;
  const total = latestAt(totals, now);
  const isOver = now >= end;
  const isWide = grid.width > minWidth;
  const name = isWide ? row.name : (row.shortName ?? row.name);
  const result = isWide ? verdict.text : (verdict.shortText ?? verdict.text);
  return [
    { hue: null, tone: 'strong', labels: [`${name} ›`], spots: [{ x: 0, y: above, side: 0 }] },
    {
      hue: null,
      tone: total?.isHarmed ? 'broken' : 'muted',
      labels: total?.labels ?? [],
      spots: [{ x: 0, y, side: 0 }],
    },
    { hue: null, tone: verdict.tone, labels: isOver ? [result] : [], spots: [{ x: 1, y: above, side: 0 }] },
    {
      hue: null,
      labels: isOver && !total?.isHarmed ? reason : [],
      // Off the lane's middle, a label covers the cursor's line.
      spots: [{ x: grid.x(end) + 0.02, y: y - 0.5, side: 1, room: 0.98 - grid.x(end) }],
    },
  ];
}

/** Above the bar, between the row’s name and its verdict. */
function eventWishes(grid: Grid, { id, losses, writes }: TimedRow, now: Ms): Wish[] {
  const { y } = grid.lane(id);
  const isPast = ({ at }: { readonly at: Ms }): boolean => at <= now;
  const spotsAt = (at: Ms): Wish['spots'] =>
    slides.flatMap((away) =>
      ([0, -1, 1] as const).map((side) => ({ x: grid.x(at), y: y - wordsAbove, side, nudge: side * away })),
    );
  // A phone gets the last word of how a lock was lost: “expires”.
  const fitted = (label: string): string => (grid.width > minWidth ? label : label.replace(/.* /, ''));
  return [
    ...writes
      .filter(isPast)
      .map(({ at, hue, who }) => ({ hue, labels: [`${who} saves`, 'saves'], spots: spotsAt(at) })),
    ...losses
      .filter(isPast)
      .map(({ at, labels }): Wish => ({ hue: null, tone: 'muted', labels: labels.map(fitted), spots: spotsAt(at) })),
  ];
}

/** Ahead of the running hold: what it is, and how long it has left. */
function holderWishes(grid: Grid, { id, hold, holders }: TimedRow, now: Ms): Wish[] {
  const holder = holders.find(({ from, to }) => from <= now && now < to);
  if (!holder) return [];
  const until = latestAt(holder.terms ?? [], now)?.until;
  const left = until === undefined ? 'open' : `${Math.ceil((until - now) / 1000)} s left`;
  // Without an end to stand behind, it stays clear of the cursor until the next tick.
  const x = until === undefined ? grid.x(now) + 0.05 : grid.x(until);
  const labels = [`${holder.who}’s ${hold}: ${left}`, until === undefined ? `${holder.who}’s ${hold}` : left];
  return [{ hue: holder.hue, labels, spots: [{ x, y: grid.lane(id).y, side: 1, room: 1 - x }] }];
}

/** Empty for a timeline without rows. */
export function rowsLayoutOf(timeline: Timeline, size: FrameSize): { grid?: Grid; wishesAt?(now: Ms): Wish[] } {
  const rows = rowsOf(timeline);
  if (rows.length === 0) return {};
  const grid = rowsGrid(timeline, size);
  return {
    grid,
    wishesAt: (now) =>
      rows.flatMap((row) => [rowWishes, holderWishes, eventWishes].flatMap((of) => of(grid, row, now))),
  };
}
