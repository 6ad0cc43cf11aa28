// Where the lanes and the moments of a timeline lie. The height is given, so another design moves nothing below it.
import type { Ms } from '#lib/lock/index.ts';
import { barHeight, gutter, minWidth, type StoryLane } from '../story.ts';
import type { Timeline } from './timeline.ts';

/** In pixels. Labels are placed for `width`, and stay apart in any wider picture. */
export type FrameSize = { readonly width: number; readonly height: number };

/** A wide picture is also enlarged, so its labels have this width of about 1,000 px. */
export const frameSizes = {
  narrow: { width: minWidth, height: 214 },
  wide: { width: 700, height: 214 },
  low: { width: minWidth, height: 170 },
} as const satisfies Record<string, FrameSize>;

const maxLowLanes = 4;

/** The least size that holds all labels of a good day. */
export const leastSizeOf = ({ lanes }: Timeline): FrameSize =>
  frameSizes[lanes.length > maxLowLanes ? 'narrow' : 'low'];

export type Grid = FrameSize & Axes;
export type Axes = {
  x(at: Ms): number;
  lane(id: string): StoryLane;
};

export const clientHeight = 20;
const firstGap = 19;
/** The heights of the lanes, and the gap between two lanes of the lock. */
const roomy = { client: clientHeight, store: barHeight, tightGap: 3 };
const crowded = { lock: 14, client: 14, store: 22, tightGap: 2 };

/** Such lanes of a lock lie too close for a label between them. */
export const isThin = ({ height }: StoryLane): boolean => height < 20;

export function gridOf({ lanes, length }: Timeline, size: FrameSize): Grid {
  const countOf = (kind: StoryLane['kind']): number => lanes.filter((lane) => lane.kind === kind).length;
  const { tightGap, ...heights } =
    countOf('lock') > 3 ? crowded : { ...roomy, lock: countOf('lock') > 1 ? 18 : barHeight };
  const isTight = lanes.map(({ kind }, at) => kind === 'lock' && lanes[at - 1]?.kind === 'lock');
  const taken = lanes.reduce((sum, { kind }, at) => sum + heights[kind] + (isTight[at] ? tightGap : 0), firstGap);
  const gap = (size.height - 1 - taken) / (isTight.filter((one) => !one).length - 1);
  const placed = new Map<string, StoryLane>();
  let bottom = 0;
  for (const [at, { id, kind, name, hue }] of lanes.entries()) {
    const height = heights[kind];
    bottom += (at === 0 ? firstGap : isTight[at] ? tightGap : gap) + height;
    const y = Math.round(bottom - height / 2);
    // Other lanes are named by labels, since the gutter has no room for a sign beside a word.
    placed.set(id, { kind, name: kind === 'client' ? name : '', hue, y, height });
  }
  return {
    ...size,
    x: (at) => gutter + ((1 - gutter) * Math.min(at, length)) / length,
    lane: (id) => placed.get(id) as StoryLane,
  };
}
