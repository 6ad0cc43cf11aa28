// A scenario: programs, a lock, a resource, faults, and the author's claims about them.
import type { BackendId } from './backend.ts';
import type { FaultRule } from './fault.ts';
import type { BackendOptions } from './options.ts';
import type { OpOutcome, Program } from './program.ts';
import type { Bounds } from './search.ts';
import type { Choices, FencePolicy, ProgramOutline } from './settings.ts';
import type { Ms, TimeWindow } from './time.ts';
import type { NodeId, PropertyId } from './value.ts';

/** The words in which the picture of a run tells it. Each has a plain default. */
export type StoryWords = {
  /** What a client, the lock and the store are: 'host', 'row lock', 'seat 14A'. */
  readonly client?: string;
  readonly lock?: string;
  readonly store?: string;
  readonly token?: string;
  /** Names for the keys of its locks, which are part of the moves in links. */
  readonly keys?: Readonly<Record<string, string>>;
  /** The lock server, and the one that takes over. */
  readonly servers?: readonly [string, string];
  /** Added to each token, where the lesson's story starts later than at 1. */
  readonly earlierGrants?: number;
  /** A millisecond is told as one, and not as a second. By default, the length of the lease decides. */
  readonly isRealTime?: boolean;
  /** Verbs: 'sees it free', 'sells', 'session expires'. */
  readonly reads?: string;
  readonly writes?: string;
  readonly expires?: string;
  /** Longer wordings, for captions. */
  readonly says?: { readonly read: string; readonly write: string };
  /** The verbs of a client whose read finds an earlier write: 'sees it sold'. */
  readonly afterWrite?: { readonly read?: string; readonly write?: string };
  /** Shows the work, with its length after these words: 'hangs for'. */
  readonly busy?: string;
  /** Shows the second client's later start as a clock that is behind. */
  readonly lateClock?: boolean;
  /** The request that is lost or delayed: 'release'. */
  readonly request?: string;
  /** The ending, if the run breaks this guarantee, if a write has no effect, and if all goes well otherwise. */
  readonly harm?: { readonly [property: PropertyId]: string };
  readonly refused?: string;
  readonly fine?: string;
};

export type Scenario = {
  readonly id: string;
  readonly title: string;
  /** Slug of the lesson that it belongs to. */
  readonly lesson: string;
  /** One sentence: what the learner should see. */
  readonly point: string;
  readonly backend: BackendId;
  readonly options?: Partial<BackendOptions>;
  readonly clients: { readonly [id: NodeId]: Program };
  /** Which machine each client runs on. Only for display. */
  readonly groups?: { readonly [group: string]: readonly NodeId[] };
  /** The scenario's own words for an outcome, such as `done: 'ticket confirmed'`. Only for display. */
  readonly outcomes?: { readonly [outcome in OpOutcome]?: string };
  readonly words?: StoryWords;
  readonly resource: FencePolicy;
  readonly network: TimeWindow;
  readonly linePace: TimeWindow;
  readonly faults: readonly FaultRule[];
  /** For `nobody-stuck`: at most this long after the last fault, a client that wants the lock has it. */
  readonly within?: Ms;
  /**
   * For `nobody-stuck`: a lock that its client no longer wants counts too, since the next client would wait.
   * 'impatient': so does a lease that each client times itself, since the next one gives up before that time is over.
   */
  readonly latecomer?: true | 'impatient';
  /** TCP sends nothing again, as in the releases whose links contain a hash of such a run (faults/tcp.ts). */
  readonly noResending?: true;
  readonly expect: { readonly [property: PropertyId]: 'holds' | 'violated' };
  readonly bounds?: Partial<Bounds>;
  /** The number of reachable worlds, without observers and at the timing of `bounds`. A test compares it. */
  readonly states?: number;
  /** The labels of the moves of a run that shows the point. */
  readonly script?: readonly string[];
  /**
   * The id of a smaller scenario on which the claims are searched: 47 clients are too many to search, two are not. The
   * interface must say so.
   */
  readonly searchOn?: string;
  /** What it was made from, so that other settings can make another of it. Every demo has this. */
  readonly madeFrom?: { readonly choices: Choices; readonly outline: ProgramOutline };
};
