// Where a label of a timeline may go, if the places that it has wished for are taken.
import { rowHeight, type Wish } from '../place-labels.ts';
import { widthOf } from '../text-width.ts';
import type { Grid } from './grid.ts';
import { rowsOf } from './rows.ts';
import type { Timeline } from './timeline.ts';

/** The label of an arrow may stand anywhere along it, up to the height at which the arrow begins. */
export type MarkWish = Wish & { readonly arrowFrom?: number | undefined };

/** In pixels: a label that is further away no longer reads as its mark's. */
const maxLeader = 52;
/** Between an arrow and its label, as a share of the width. */
export const besideGap = 0.012;
/** In pixels: a label that is nearer to an arrow reads as that arrow's. */
export const arrowGap = 14;

/** The shortest wording, in the nearest rows between the lanes. */
export function nearby(timeline: Timeline, grid: Grid, wish: MarkWish): Wish {
  const [spot] = wish.spots;
  if (!spot || wish.tone === 'chip') return wish;
  const { side, room } = spot;
  const x = spot.x + (room === undefined ? -side * besideGap : (side * room) / 2);
  const drawn = timeline.lanes.map(({ id }) => grid.lane(id));
  const firstY = drawn.find(({ kind }) => kind === 'client')?.y ?? 0;
  const isOfLock = drawn.some(({ kind, y }) => kind === 'lock' && spot.y <= y && y < firstY);
  const { arrowFrom = spot.y } = wish;
  const rows = drawn
    .flatMap(({ y, height }) => [...[0, 1, 2].map((row) => y - height / 2 - 10 - row * rowHeight), y + height / 2 + 8])
    .filter((y) => y > 6 && y < grid.height - 6 && drawn.every((lane) => Math.abs(lane.y - y) >= lane.height / 2 + 6))
    // The rows of a comparison lie close, and a label must stay in its own.
    .filter(
      (y) => Math.abs(y - spot.y) <= (rowsOf(timeline).length > 0 ? 2 : maxLeader) || (arrowFrom < y && y < spot.y),
    )
    // On the other side of the first client, a label would read as that client's.
    .filter((y) => (isOfLock ? y < firstY : y > firstY || spot.y <= firstY))
    .sort((one, two) => Math.abs(one - spot.y) - Math.abs(two - spot.y));
  const labels = wish.labels.slice(-1);
  const half = widthOf(labels[0] ?? '') / 2;
  const nudges = Array.from({ length: Math.floor(half + arrowGap) + 1 }, (_, px) => [px, -px]).flat();
  return {
    ...wish,
    labels,
    tone: wish.tone === 'inverse' ? 'broken' : wish.tone,
    pointsTo: room === undefined ? (wish.pointsTo ?? null) : spot.y,
    spots: rows.flatMap((y) => nudges.map((nudge) => ({ x, y, side: 0, nudge }) as const)),
  };
}
