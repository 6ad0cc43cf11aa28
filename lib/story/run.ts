// What a story is made from, and the moments that it picks before they have places.
import type { Choices, Chronicle, Lease, Ms, NodeId, OpOutcome, StoryWords, Trace } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import type { BarKind } from './story.ts';

/** With the people and the money of a lesson's example. */
export type SceneWords = StoryWords & {
  /** The store holds euros. Each client, in their order, changes the amount that it has read by so much. */
  readonly balance?: { readonly start: number; readonly changes: readonly number[] };
  /** What the store shows after no write, after one, and so on. */
  readonly tally?: readonly string[];
  /** By default, reads are shown where they explain the ending. */
  readonly withReads?: boolean;
  /** Names for the keys of its locks, which are part of the moves in links. */
  readonly keys?: Readonly<Record<string, string>>;
  /** The lock server, and the one that takes over. */
  readonly servers?: readonly [string, string];
};

export type StoryRun = {
  readonly trace: Trace;
  readonly events: Chronicle;
  readonly clients: readonly NodeId[];
  readonly choices: Pick<Choices, 'fence' | 'hold' | 'stagger' | 'ttl'>;
  /** The guarantees that it breaks, each with its step. */
  readonly broken: readonly { readonly property: string; readonly step: number }[];
  readonly words: SceneWords;
  /** Shows every write, also in a story about the lock. */
  readonly withWrites?: boolean;
  /** What clients do to the lock besides taking and releasing it. */
  readonly moves?: readonly { readonly who: NodeId; readonly at: Moment; readonly verb: string }[];
  /** How many of the run's milliseconds are told as one second. */
  readonly msPerSecond: number;
  /** The reader steps through the run, and `trace` ends at the cursor. */
  readonly stepping?: Stepping;
};

export type Stepping = {
  readonly plan: LockPlan;
  /** No step follows. */
  readonly isOver: boolean;
  /** The run is about the order of tokens, so it shows them from its start. */
  readonly withTokens: boolean;
  /** The moments at which a client looked at its lease, and found time left. */
  readonly checks: readonly { readonly who: NodeId; readonly at: Moment }[];
  readonly withMessages: boolean;
  outcomeWords(outcome: OpOutcome): string;
};
export type LockPlan = {
  readonly lanes: readonly string[];
  /** A majority of the servers decides. */
  readonly isCluster: boolean;
  /** Several clients can hold the lock at once, each in a lane of its own. */
  readonly hasSlots: boolean;
  laneOf(lease: Lease): string;
  serverLane(server: NodeId): string;
};

/** A time, with the step as its fraction, because several steps can share a millisecond. */
export type Moment = number;
export const never: Moment = Number.POSITIVE_INFINITY;
export const moment = (at: Ms, step: number | null): Moment => at + ((step ?? -1) + 1) / 10_000;

/** A lane is named by its client, or is this one, or is a lane of the lock. */
export const storeLane = '(store)';

export type StoryPlace = { readonly lane: string; readonly at: Moment };
type Told = {
  /** Whose colour it has. */
  readonly who: NodeId | null;
  /** The sentence for a caption. */
  readonly says: string | null;
};

/** `labels` has the best wording first and the shortest last. */
export type StorySpan = Told & {
  readonly kind: BarKind;
  readonly lane: string;
  readonly from: Moment;
  readonly to: Moment;
  readonly labels: readonly string[];
  readonly left?: number | null;
};
/** Something that happens at one place. It has an arrow if it comes `from` another. */
export type Happening = Told &
  StoryPlace & {
    readonly kind: 'read' | 'write' | 'refused' | 'fault' | 'note';
    readonly label: string | null;
    readonly from?: StoryPlace;
  };
/** `label` is null while a run has no verdict. */
export type StoryEnding = StoryPlace & { readonly isBroken: boolean; readonly label: string | null };
export type PlotState = { readonly at: Moment; readonly labels: readonly string[]; readonly isHarmed: boolean };
/** A message that has left its place and has not reached the lane `to`. */
export type Flight = { readonly who: NodeId | null; readonly from: StoryPlace; readonly to: string };
type PlotCursor = {
  readonly at: Moment;
  readonly isCut: boolean;
  readonly isCluster: boolean;
  readonly flights: readonly Flight[];
  readonly words: readonly string[] | null;
};

export type Plot = {
  readonly lockLanes: readonly string[];
  /** The name of its lane. */
  readonly store: string;
  readonly spans: readonly StorySpan[];
  readonly happenings: readonly Happening[];
  readonly ending: StoryEnding;
  readonly states: readonly PlotState[];
  readonly cursor?: PlotCursor;
};

/** Never in minutes, so that a reader can compare the moments and the lengths of a run. */
export const timeWords = (ms: Ms, msPerSecond: number): string =>
  ms > 0 && ms < msPerSecond ? shortDuration(ms / msPerSecond) : `${(ms / msPerSecond).toLocaleString('en-US')} s`;
export const duration = ({ msPerSecond, stepping }: StoryRun, ms: Ms): string =>
  stepping ? timeWords(ms, msPerSecond) : shortDuration(ms / msPerSecond);
export const jumpWords = (run: StoryRun, by: Ms): string =>
  `clock jumps ${duration(run, Math.abs(by))} ${by > 0 ? 'ahead' : 'back'}`;
export const isClient = ({ clients }: StoryRun, node: NodeId): boolean => clients.includes(node);
export const tokenValue = ({ words }: StoryRun, fence: number): number => fence + (words.earlierGrants ?? 0);
export const tokenName = ({ words }: StoryRun): string => words.token ?? 'token';

export const checksTokens = ({ choices: { fence } }: StoryRun): boolean =>
  fence === 'writes' || fence === 'reads-and-writes';
export const showsTokens = (run: StoryRun): boolean =>
  checksTokens(run) || run.stepping?.withTokens || run.broken.some(({ property }) => property === 'rising-tokens');
