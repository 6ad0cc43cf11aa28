// Lays out the story of a run: its lanes from top to bottom, each with the rows of its labels.
import { type LabelRows, placeLabels } from './labels.ts';
import { plotOf } from './plot.ts';
import { type Moment, type Plot, type StoryRun, storeLane } from './run.ts';
import { spread } from './spread.ts';
import { steppedPlotOf } from './stepped-plot.ts';
import { barHeight, type Caption, fontPx, minWidth, type Story, type StoryCursor, type StoryLane } from './story.ts';
import { widthOf } from './text-width.ts';

const rowHeight = 17;
/** The shape before a lane's name. */
const signWidth = 22;
/** The bars of a cluster's servers. */
const thinHeight = 16;
/** Above the store, where a refused arrow stops. */
const storeGap = 12;

type Lane = LabelRows & Pick<StoryLane, 'kind' | 'name' | 'hue' | 'number' | 'height'> & { readonly id: string };

function lanesOf(run: StoryRun, { lockLanes, store, happenings, ending, cursor }: Plot): Lane[] {
  const lane = (id: string, kind: Lane['kind'], name: string, rows: number): Lane => {
    const hue = kind === 'client' ? run.clients.indexOf(id) : null;
    const sizes = { nameWidth: widthOf(name) + signWidth, maxRows: cursor ? rows : Number.POSITIVE_INFINITY };
    return { id, home: id, kind, name, hue, number: null, height: barHeight, ...sizes };
  };
  const locks = lockLanes.map((id, at): Lane => {
    if (!cursor?.isCluster) return lane(id, 'lock', id, lockLanes.length > 2 ? 1 : 2);
    const name = at === 0 ? `${lockLanes.length} lock servers` : '';
    return { ...lane(id, 'lock', name, 2), home: lockLanes[0] ?? id, number: at + 1, height: thinHeight };
  });
  const hasStore = cursor || [...happenings, ending].some((one) => one.lane === storeLane);
  return [
    ...locks,
    ...run.clients.map((id) => lane(id, 'client', `${run.words.client ?? 'client'} ${id}`, 1)),
    ...(hasStore ? [lane(storeLane, 'store', store, 3)] : []),
  ];
}

export const layOut = (run: StoryRun): Story => layOutWithPlaces(run).story;

/** `placeOf` is the share of the width at which a moment of the run is drawn. */
export function layOutWithPlaces(run: StoryRun): { readonly story: Story; placeOf(at: Moment): number } {
  const plot = run.stepping ? steppedPlotOf(run, run.stepping) : plotOf(run);
  const { spans, happenings, ending, cursor } = plot;
  const hueOf = (who: string | null): number | null => (who === null ? null : run.clients.indexOf(who));
  const planned = new Map(lanesOf(run, plot).map((lane) => [lane.id, lane]));
  const x = spread(plot, Math.max(...run.clients.map((id) => planned.get(id)?.nameWidth ?? 0)));
  const labels = placeLabels(plot, x, hueOf, planned);
  const homeOf = (id: string): string => planned.get(id)?.home ?? id;

  let bottom = 0;
  const lanes = new Map<string, StoryLane>();
  for (const { id, home, maxRows, nameWidth: _nameWidth, ...lane } of planned.values()) {
    const needed = labels.filter((one) => homeOf(one.lane) === id).map(({ row }) => (row ?? 0) + 1);
    const rows = id === home ? rowHeight * Math.max(cursor ? maxRows : 1, ...needed) : 0;
    const gap = bottom === 0 ? 0 : id !== home ? 2 : cursor ? 5 : 9;
    // Arrows come to the store from above, so its labels go below it.
    const [above, below] = id === storeLane ? [storeGap, rows + 2] : [rows, 0];
    const y = bottom + gap + above + lane.height / 2 + 1;
    lanes.set(id, { ...lane, y, nameY: id === storeLane ? y : y - rowOffset(lane.height, 0) });
    bottom = y + lane.height / 2 + below;
  }
  const laneOf = (id: string): StoryLane => lanes.get(id) as StoryLane;
  const point = ({ lane, at }: { lane: string; at: Moment }) => ({ x: x(at), y: laneOf(lane).y });
  /** The store's own words are on its lane, so marks sit on its upper edge. */
  const mark = ({ lane, at }: { lane: string; at: Moment }) => ({
    x: x(at),
    y: laneOf(lane).y - (lane === storeLane ? barHeight / 2 + 6 : 0),
  });
  const stateRoom = minWidth - (planned.get(storeLane)?.nameWidth ?? 0) - 24;

  const story: Story = {
    height: bottom + 4,
    lanes: [...lanes.values()],
    bars: spans.map(({ kind, who, lane, from, to, left = null }) => {
      const { y, height } = laneOf(lane);
      return { kind, hue: hueOf(who), from: x(from), to: Math.max(x(from), x(to)), y, height, left };
    }),
    arrows: happenings.flatMap(({ kind, who, from, ...to }) =>
      from && kind !== 'fault' && kind !== 'note' ? [{ kind, hue: hueOf(who), from: point(from), to: point(to) }] : [],
    ),
    faults: happenings.filter(({ kind }) => kind === 'fault').map(mark),
    labels: labels.map(({ lane, row, shift, ...label }) => {
      const { y, height } = laneOf(row === null ? lane : homeOf(lane));
      return {
        ...label,
        width: inEm(widthOf(label.text, label.isEnding)),
        shift: inEm(shift),
        y: y + (row === null ? 0 : lane === storeLane ? rowOffset(height, row) + 2 : -rowOffset(height, row)),
        pointsTo: row === null ? null : laneOf(lane).y,
      };
    }),
    states: (lanes.has(storeLane) ? plot.states : []).map(({ at, labels: forms, isHarmed }) => {
      const text = forms.find((one) => widthOf(one, true) <= stateRoom) ?? forms.at(-1) ?? '';
      return { since: at < 0 ? 0 : x(at), text, isHarmed };
    }),
    ending: { ...mark(ending), isBroken: ending.isBroken, isAtStore: ending.lane === storeLane },
    captions: captionsOf(plot, x),
    cursor: cursorOf(plot, x, laneOf, hueOf),
  };
  return { story, placeOf: x };
}

const rowOffset = (height: number, row: number): number => height / 2 + 1 + rowHeight * (row + 0.5);
const inEm = (px: number): number => Math.round((100 * px) / fontPx) / 100;

/** A message in flight is drawn beyond the cursor, just short of the lane that it goes to. */
function cursorOf(
  { cursor }: Plot,
  x: (at: Moment) => number,
  laneOf: (id: string) => StoryLane,
  hueOf: (who: string | null) => number | null,
): StoryCursor | null {
  if (!cursor) return null;
  const flights = cursor.flights.map(({ who, from, to }, at) => {
    const start = laneOf(from.lane).y;
    const { y, height, number } = laneOf(to);
    const place = Math.min(2, cursor.flights.slice(0, at).filter((one) => one.to === to).length);
    const short = number === null ? Math.sign(y - start) * (height / 2 + 7) : 0;
    const end = { x: x(cursor.at) + (11 + 12 * place) / minWidth, y: y - short };
    return { hue: hueOf(who), from: { x: x(from.at), y: start }, to: end };
  });
  return { x: x(cursor.at), isCut: cursor.isCut, flights, words: cursor.words };
}

function captionsOf({ spans, happenings }: Plot, x: (at: Moment) => number): Caption[] {
  // Within one step, a commit comes before the next holder, and that one before its read.
  const told = [
    ...happenings.filter(({ kind }) => kind !== 'read'),
    ...spans.map(({ from, says }) => ({ at: from, says })),
    ...happenings.filter(({ kind }) => kind === 'read'),
  ];
  return told.sort((a, b) => a.at - b.at).flatMap(({ at, says }) => (says ? [{ at: x(at), words: says }] : []));
}
