// A still story: the last frame of a run's timeline, on an axis that is compressed and with lanes as far apart as
// their labels need.
import { UNLISTED } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import { acrossClients, arrowOn, barOn, faultOn, statesAt } from '../clock/frame.ts';
import type { Axes } from '../clock/grid.ts';
import type { TimedSpan } from '../clock/timeline.ts';
import { reachOf } from '../replay.ts';
import { type Moment, never, type StoryRun, storeLane, type Voice } from '../run.ts';
import { type Bar, briefHeight, minWidth, type Story, type StoryFlight } from '../story.ts';
import { namesOf, termsOf, timeWords } from '../terms.ts';
import { briefTimeline } from './brief.ts';
import { finishedTimeline } from './finished.ts';
import { withHarm } from './harm.ts';
import { gutterOf, type LaneWithRows, type PlannedLane, plannedLanesOf, stacked } from './lanes.ts';
import { spread } from './spread.ts';
import { steppedTimeline } from './stepped.ts';
import type { StillTimeline } from './still-account.ts';
import { stillLabels } from './wishes.ts';

export type PlainRun = Omit<StoryRun, 'voice'>;

export type LaidOut = {
  readonly story: Story;
  /** Of a long run, only the moments from here on are drawn. */
  readonly from: Moment;
  /** The share of the picture that shows at a moment of the run. */
  shownAt(at: Moment): number;
};

export const layOut = (run: PlainRun): Story => layOutWithPlaces(run).story;

export function layOutWithPlaces(plain: PlainRun): LaidOut {
  const run = { ...plain, voice: voiceOf(plain) };
  const whole = run.stepping ? steppedTimeline(run, run.stepping) : finishedTimeline(run);
  const planned = plannedLanesOf(run, whole);
  const hasStore = planned.some(({ id }) => id === storeLane);
  const timeline = withHarm({ ...(run.isBrief ? briefTimeline(whole) : whole), ...(!hasStore && { states: [] }) });
  const { ending, end, open, from = -1 } = timeline;
  const states = statesAt({ ...timeline, length: never }, end);
  const { x, moments } = spread(timeline, states, gutterOf(planned));
  const { lanes, height } = withRowsNeeded(run, planned, (tried) => stillLabels(timeline, states, x, tried));
  const axes: Axes = { x, lane: (id) => lanes.get(id) as LaneWithRows };
  const drawn = [...lanes.values()].map(({ kind, name, hue, y, height }) => ({ kind, name, hue, y, height }));
  const barOf = (span: TimedSpan): Bar => acrossClients(barOn(axes, span, never), drawn);
  const secondsOf = (at: Moment): number => Math.max(0, Math.floor(at)) / run.msPerSecond;
  const story: Story = {
    height: height + (timeline.pins ? pinRoom : 0),
    origin: x(-1),
    now: open ? x(end) : 1,
    lanes: drawn,
    bars: timeline.spans.map(barOf),
    states: states.map(barOf),
    ahead: [],
    arrows: timeline.arrows.map((arrow) => arrowOn(axes, arrow)),
    flights: flightsOn(axes, timeline),
    faults: timeline.notes.flatMap(({ isFault, lane, at }) => (isFault ? faultOn(axes, lane, at) : [])),
    labels: stillLabels(timeline, states, x, lanes),
    ending: { x: x(ending.at), seconds: secondsOf(end), isBroken: ending.isBroken },
    captions: timeline.sentences.map(({ at, text, tone }) => ({
      at: x(at),
      seconds: secondsOf(at),
      words: text,
      tone,
    })),
  };
  function shownAt(at: Moment): number {
    const next = moments.findIndex((one) => one > at);
    return Math.min(story.now, reachOf(x(moments[next - 1] ?? -1), x(moments[next] ?? never)));
  }
  return { story, from, shownAt };
}

/** Below the lanes, for the numbers that a question points at. */
const pinRoom = 24;
/** More than any picture needs. */
const triedRows = 40;

/** No label is left out, so the labels are tried with many rows, and each lane keeps the rows that they take. */
function withRowsNeeded(
  { stepping, isBrief }: StoryRun,
  planned: readonly PlannedLane[],
  labelsOn: (lanes: ReturnType<typeof stacked>['lanes']) => Story['labels'],
): ReturnType<typeof stacked> {
  const { lanes } = stacked(planned, () => triedRows);
  const all = labelsOn(lanes);
  const used = new Set(all.map(({ y }) => y));
  // With a row in reserve, the picture seldom grows while the reader changes its run.
  const leastOf = ({ kind }: PlannedLane): number => Number(kind === 'store' || stepping !== undefined);
  const rowsTaken = (lane: PlannedLane): number =>
    Math.max(leastOf(lane), 1 + (lanes.get(lane.id)?.rows.findLastIndex((y) => used.has(y)) ?? 0));
  // The tip of an arrow from below can take a place in the next lane's row, once the lanes are close.
  const isWhole = labelsOn(stacked(planned, rowsTaken).lanes).length === all.length;
  const rowCountOf = (lane: PlannedLane): number => rowsTaken(lane) + Number(!isWhole && lane.kind === 'client');
  const tight = stacked(planned, rowCountOf);
  const roomy = isBrief ? briefHeight : 44 * planned.filter(({ sharesRows }) => !sharesRows).length;
  return tight.height < roomy ? { ...stacked(planned, rowCountOf, roomy - tight.height), height: roomy } : tight;
}

function voiceOf({ choices: { lock, options }, words, msPerSecond, stepping }: PlainRun): Voice {
  const scenario = { ...UNLISTED, backend: lock, options, words };
  return {
    words,
    terms: termsOf(scenario),
    name: namesOf(scenario),
    // A pause of a minute is “60 s” in every picture, so that it can be compared with a lease.
    duration: (ms) =>
      stepping || ms < 120 * msPerSecond ? timeWords(ms, msPerSecond) : shortDuration(ms / msPerSecond),
  };
}

/** A message in flight is drawn beyond the end, just short of the lane that it goes to. */
function flightsOn(axes: Axes, { open, end }: StillTimeline): StoryFlight[] {
  return (open?.flights ?? []).map(({ hue, lane, sentAt, to }, at, all) => {
    const from = { x: axes.x(sentAt), y: axes.lane(lane).y };
    const { y, height } = axes.lane(to);
    const place = Math.min(2, all.slice(0, at).filter((one) => one.to === to).length);
    const short = height < 20 ? 0 : Math.sign(y - from.y) * (height / 2 + 7);
    return { hue, from, to: { x: axes.x(end) + (11 + 12 * place) / minWidth, y: y - short } };
  });
}
