// The lanes of a still story: their short names, and the rows of labels above each.
import { clientHeight } from '../clock/grid.ts';
import { type StoryRun, storeLane } from '../run.ts';
import { storeName } from '../store-lane.ts';
import { barHeight, gutter, minWidth, type StoryLane } from '../story.ts';
import { widthOf } from '../text-width.ts';
import type { StillTimeline } from './still-account.ts';

/** `title` has the lines of its name. A thin lane shares the rows of the first one in its group. */
export type PlannedLane = Omit<StoryLane, 'y'> & {
  readonly id: string;
  readonly title: readonly string[];
  readonly sharesRows: boolean;
};

/** `rows` are the heights for labels above it, the nearest first. */
export type LaneWithRows = PlannedLane & { readonly y: number; readonly rows: readonly number[] };
export type Lanes = ReadonlyMap<string, LaneWithRows>;

const rowHeight = 16;
/** The bars of a cluster's servers. */
const thinHeight = 16;
/** Below a lane without rows. */
const minGap = 8;
const nameGap = 3;

/** “Ann’s wallet” is “wallet”, and “lock, replica” is “replica”. */
const shortened = (name: string): string =>
  name.replace(/^(the |Ann’s |lock, |lock (?=server))|(: | of the | in the ).*/g, '');

/** At most two lines, as even as the words allow. */
function linesOf(name: string): readonly string[] {
  const words = name.split(' ');
  const splits = words.slice(1).map((_, at) => [words.slice(0, at + 1).join(' '), words.slice(at + 1).join(' ')]);
  const widest = (lines: readonly string[]): number => Math.max(...lines.map((line) => widthOf(line)));
  const isShort = widthOf(name) <= gutter * minWidth + 2 * nameGap || /^\w+ \d$/.test(name);
  return (isShort ? undefined : splits.toSorted((one, two) => widest(one) - widest(two))[0]) ?? [name];
}

export function plannedLanesOf(run: StoryRun, { lockLanes, notes, ending }: StillTimeline): PlannedLane[] {
  const server = (id: string, kind: StoryLane['kind'], name: string): PlannedLane => {
    return { id, kind, name: '', hue: null, height: barHeight, title: linesOf(shortened(name)), sharesRows: false };
  };
  const isCluster = lockLanes.length > 2 && run.voice.terms.afterDeath === 'majority';
  const hasStore = run.stepping || [...notes, ending].some(({ lane }) => lane === storeLane);
  return [
    ...lockLanes.map((id, at) => ({
      ...server(id, 'lock', id),
      ...(isCluster && { height: thinHeight, sharesRows: at > 0 }),
    })),
    ...run.clients.map((id, hue): PlannedLane => {
      return { id, kind: 'client', name: run.voice.name(id), hue, height: clientHeight, title: [], sharesRows: false };
    }),
    ...(hasStore ? [server(storeLane, 'store', storeName(run))] : []),
  ];
}

/** In pixels. */
export const gutterOf = (planned: readonly PlannedLane[]): number =>
  Math.max(gutter * minWidth, ...planned.flatMap(({ title }) => title.map((line) => widthOf(line) + nameGap)));

/** `spare` pixels are shared by the gaps between the lanes. */
export function stacked(
  planned: readonly PlannedLane[],
  rowCountOf: (lane: PlannedLane) => number,
  spare = 0,
): { readonly lanes: Lanes; readonly height: number } {
  const lanes = new Map<string, LaneWithRows>();
  const extra = Math.floor(spare / Math.max(1, planned.filter(({ sharesRows }) => !sharesRows).length - 1));
  let bottom = 0;
  let rows: readonly number[] = [];
  for (const lane of planned) {
    const count = lane.sharesRows ? 0 : rowCountOf(lane);
    // A name of two lines is higher than its lane.
    const first = count > 0 ? 2 : 4;
    const gap = lane.sharesRows ? 2 : bottom === 0 ? first : (count > 0 ? 5 : minGap) + extra;
    const top = bottom + gap + rowHeight * count;
    if (!lane.sharesRows) rows = Array.from({ length: count }, (_, row) => top - 10 - rowHeight * row);
    lanes.set(lane.id, { ...lane, y: top + lane.height / 2, rows });
    bottom = top + lane.height;
  }
  return { lanes, height: bottom + 4 };
}
