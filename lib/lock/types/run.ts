// Runs: moves, steps, traces, and the system that runs.
import type { Actor } from './actor.ts';
import type { Backend } from './backend.ts';
import type { LockEvent } from './event.ts';
import type { Fault } from './fault.ts';
import type { Property } from './property.ts';
import type { Scenario } from './scenario.ts';
import type { Instant } from './time.ts';
import type { NodeId, PropertyId } from './value.ts';
import type { Wording } from './wording.ts';
import type { World } from './world.ts';

/** `label` is unique among the moves of one world. `window` is the earliest and the latest instant for the move. */
export type Move = { readonly label: string; readonly window: readonly [Instant, Instant] } & (
  | { readonly kind: 'take'; readonly id: number }
  | { readonly kind: 'fault'; readonly fault: Fault }
);

export type TraceStep = {
  readonly move: Move;
  readonly at: Instant;
  readonly world: World;
  readonly events: readonly LockEvent[];
};

export type Violation = {
  readonly property: PropertyId;
  /** Index into the steps of the trace. */
  readonly step: number;
  readonly words: string;
};

/** Why a script could not be followed to its end. */
export type Stuck = {
  /** Index into the script. */
  readonly index: number;
  readonly label: string;
  readonly why: 'not offered' | 'not at that time';
  /** The labels of the moves that were possible. */
  readonly offered: readonly string[];
};

export type Trace = {
  readonly start: World;
  readonly steps: readonly TraceStep[];
  readonly broken: readonly PropertyId[];
  /** The first violation of each broken property. */
  readonly violations: readonly Violation[];
  /** Only if a script named a move that was not possible. The steps before it are kept. */
  readonly stuck?: Stuck;
};

export type Scheduler = {
  pick(moves: readonly Move[], world: World): { readonly move: Move; readonly at: Instant } | null;
};

/** A scenario with its actors, ready to run. Actors are functions, so a system cannot be sent to a worker. */
export type System = {
  readonly scenario: Scenario;
  readonly backend: Backend;
  /** The lock servers. */
  readonly servers: readonly NodeId[];
  /** Which nodes can fail over, and to which node. */
  readonly failover: { readonly [node: NodeId]: NodeId };
  /** The other nodes that may take over. */
  readonly standbys: readonly NodeId[];
  readonly actors: { readonly [id: NodeId]: Actor };
  /** The properties that the scenario makes a claim about. Every run checks them. */
  readonly properties: readonly Property[];
  /** All properties that a search of this scenario can check. */
  readonly observers: readonly Property[];
  /** Only while a run is retold (report/retell.ts). */
  readonly wording?: Wording;
};
