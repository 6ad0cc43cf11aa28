// The settings that a scenario is made from.
import type { BackendId } from './backend.ts';
import type { FaultKind, Rate } from './fault.ts';
import type { BackendOptions } from './options.ts';
import type { CodeText, Instruction } from './program.ts';
import type { Timing } from './search.ts';
import type { Ms, TimeWindow } from './time.ts';
import type { NodeId } from './value.ts';

/**
 * What the resource checks. With 'reads-and-writes', a read installs its token too, so it shuts out older holders.
 * 'compare' checks no token: it applies a write only if the value is still the one that the writer read.
 */
export type FencePolicy = 'none' | 'writes' | 'reads-and-writes' | 'compare';

export type Choices = {
  readonly lock: BackendId;
  readonly clients: number;
  /**
   * Add one to a number, take a free seat, or charge for one purchase without looking first. Left out: see `taskOf`.
   */
  readonly task?: 'add' | 'book' | 'charge';
  /** How often each client takes the lock. Left out: once. */
  readonly rounds?: number;
  /**
   * Each client needs a second lock. In opposite order, every other client takes that one first. Left out: one lock.
   */
  readonly twoLocks?: 'same-order' | 'opposite-order';
  /** Length of the lease or session; FOREVER for a lock that never expires. */
  readonly ttl: Ms;
  /** How long the work between read and write takes. */
  readonly hold: Ms;
  /** The lock stays taken for at least this long. Left out: no minimum. */
  readonly minHold?: Ms;
  /** Renew the lease as the lock's library does by itself, never, after each third, or after so many milliseconds. */
  readonly renew: 'auto' | 'none' | 'third' | Ms;
  readonly release: 'safe' | 'blind';
  readonly fence: FencePolicy;
  /** Look at the clock just before the write. */
  readonly recheck: boolean;
  /** Stop working when only this much of the lease is left. Null: do not. */
  readonly margin: Ms | null;
  /** On the news that the lock is lost, stop working, which is right, or only log it. */
  readonly onLost: 'stop' | 'ignore';
  /** Give the write a time limit. Null: none. */
  readonly bound: Ms | null;
  /** How long a client keeps asking for the lock. With FOREVER it never gives up. */
  readonly patience: Ms;
  readonly network: TimeWindow;
  /** Each client starts this much later than the one before it, like hosts whose clocks differ. */
  readonly stagger: Ms;
  readonly faults: readonly FaultChoice[];
  /** The longest wait that `nobody-stuck` allows. Null: as long as a working lock of this kind needs. */
  readonly within: Ms | null;
  /** Assume only what this release did (experiment-defaults.ts). Left out: the present defaults. */
  readonly defaults?: '7b1ab2b';
  /** Other options of the lock. */
  readonly options: Partial<BackendOptions>;
  readonly timing: Timing;
  readonly maxStates: number;
};

export type FaultChoice = {
  readonly kind: FaultKind;
  readonly atMost: number;
  /** Left out: every node that this kind usually hits. Of several, any may be hit. */
  readonly target?: NodeId | readonly NodeId[];
  /** Left out: long enough to matter (`faultLengthOf`). For a clock, by how much it jumps. */
  readonly lasts?: Ms;
  /** How a clock ticks from then on. Left out: fast or slow. */
  readonly rate?: Rate;
  readonly oneWay?: 'in' | 'out';
  /** Can a message between a client and the resource be lost, too? */
  readonly losesWrites?: true;
};

type Step = { readonly op: Instruction['op']; readonly text: CodeText };

export type ProgramOutline = {
  readonly name: string;
  /** What the lock is called; 'lock' if left out. */
  readonly key?: string;
  /** What the second lock is called, if there are two; 'other' if left out. */
  readonly otherKey?: string;
  readonly steps: readonly Step[];
  /** Does a client that finds its lease expired end at once? Otherwise it skips the write and releases the lock. */
  readonly endsWhenExpired?: boolean;
};
