// What a story is made from.
import type { Choices, Chronicle, Lease, Ms, NodeId, OpOutcome, StoryWords, Trace } from '#lib/lock/index.ts';
import type { Terms } from './terms.ts';

/** With the people and the money of a lesson's example. */
export type SceneWords = StoryWords & {
  /** The store holds euros. Each client, in their order, changes the amount that it has read by so much. */
  readonly balance?: { readonly start: number; readonly changes: readonly number[] };
  /** What the store shows after no write, after one, and so on. */
  readonly tally?: readonly string[];
  /** Of a scenario whose settings the reader has chosen. */
  readonly lengths?: Pick<Choices, 'hold' | 'stagger' | 'ttl'>;
  /** By default, reads are shown where they explain the ending. */
  readonly withReads?: boolean;
};

/** What a picture calls the parts of its system, its clients and servers, and a length of time. */
export type Voice = {
  readonly terms: Terms;
  readonly words: StoryWords;
  name(id: NodeId): string;
  duration(ms: Ms): string;
};

export type StoryRun = {
  readonly trace: Trace;
  readonly events: Chronicle;
  readonly clients: readonly NodeId[];
  readonly choices: Pick<Choices, 'lock' | 'options' | 'fence' | 'hold' | 'stagger' | 'ttl'>;
  /** The guarantees that it breaks, each with its step. */
  readonly broken: readonly { readonly property: string; readonly step: number }[];
  readonly words: SceneWords;
  readonly voice: Voice;
  /** Shows every write, also in a story about the lock. */
  readonly withWrites?: boolean;
  /** What clients do to the lock besides taking and releasing it. */
  readonly moves?: readonly { readonly who: NodeId; readonly at: Moment; readonly verb: string }[];
  /** How many of the run's milliseconds are told as one second. */
  readonly msPerSecond: number;
  /** The checks that a finished story shows. */
  readonly checks?: Stepping['checks'];
  /** A finished story is drawn low and with few words. */
  readonly isBrief?: boolean;
  /** The reader steps through the run, so all of it is drawn, whether or not it explains the ending. */
  readonly stepping?: Stepping;
};

export type Stepping = {
  readonly plan: LockPlan;
  /** No step follows. */
  readonly isOver: boolean;
  /** The run is about the order of tokens, so it shows them from its start. */
  readonly withTokens: boolean;
  /** The moments at which a client asked whether it still had the lock, and it had. */
  readonly checks: readonly { readonly who: NodeId; readonly at: Moment }[];
  readonly withMessages: boolean;
  /** A question asks whether the run breaks this property, and numbers these moments. */
  readonly question?: { readonly property: string; readonly pins: readonly Moment[] };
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

/** `label` is null while a run has no verdict. */
export type StoryEnding = {
  readonly lane: string;
  readonly at: Moment;
  readonly isBroken: boolean;
  readonly label: string | null;
  /** Nothing is broken, but it is no success either. */
  readonly isUnproven?: boolean;
  /** The harm is that two clients believe that they hold the lock. */
  readonly isOverlap?: boolean;
  /** From this moment on, a client has waited too long. */
  readonly blockedAt?: Moment;
};

export const isClient = ({ clients }: StoryRun, node: NodeId): boolean => clients.includes(node);
export const tokenValue = ({ words }: StoryRun, fence: number): number => fence + (words.earlierGrants ?? 0);
export const tokenName = ({ words }: StoryRun): string => words.token ?? 'token';

export const asksBeliefs = ({ stepping }: StoryRun): boolean => stepping?.question?.property === 'one-believer';

export const checksTokens = ({
  choices: { fence },
}: {
  readonly choices: Pick<StoryRun['choices'], 'fence'>;
}): boolean => fence === 'writes' || fence === 'reads-and-writes';
export const showsTokens = (run: StoryRun): boolean =>
  checksTokens(run) || run.stepping?.withTokens || run.broken.some(({ property }) => property === 'rising-tokens');
