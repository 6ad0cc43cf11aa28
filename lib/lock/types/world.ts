// The world: the whole state of a run as one plain JSON value.
import type { Input } from './actor.ts';
import type { Cut, FaultKind, Rate } from './fault.ts';
import type { Instant, Ms } from './time.ts';
import type { Json, NodeId, PropertyId } from './value.ts';

export type World = {
  /** True time. No actor can read it. */
  readonly now: Instant;
  readonly nextId: number;
  readonly nodes: { readonly [id: NodeId]: NodeState };
  /** Messages in flight, running timers and program lines that are due, in order of id. */
  readonly pending: readonly Pending[];
  /** The links that a partition has cut, each in one direction. */
  readonly cuts: readonly Cut[];
  readonly faultsLeft: { readonly [kind in FaultKind]?: number };
  /** The state of each property. It is part of the world, so that a search can check a property about the past. */
  readonly observed: { readonly [property: PropertyId]: Json };
};

export type NodeState = {
  readonly up: boolean;
  /** The node is paused if this is later than `now`. */
  readonly resumesAt: Instant;
  /** Wall clock minus monotonic clock. */
  readonly wallOffset: Ms;
  /** Null while the node's clocks run at the right speed. */
  readonly drift: Drift | null;
  /** Lost in a crash. */
  readonly memory: Json;
  /** Kept in a crash. */
  readonly disk: Json;
};

/** Since `since`, the clocks tick `rate[0]` ms in `rate[1]` ms of true time. */
export type Drift = { readonly since: Instant; readonly rate: Rate };

export type Pending = {
  readonly id: number;
  readonly to: NodeId;
  /**
   * The name that people see, such as 'SET lock A1 NX PX 30', 'OK token 1' or 'write'. The sender chooses it, so that
   * all labels and pictures use the same one.
   */
  readonly name: string;
  readonly input: Input;
  readonly earliest: Instant;
  readonly latest: Instant;
};
