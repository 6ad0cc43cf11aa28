// Faults: what can go wrong, how often, and on which nodes.
import type { Instant, Ms } from './time.ts';
import type { NodeId } from './value.ts';

/** Nothing that `from` sends reaches `to` before `until`. FOREVER means until a 'heal' fault. */
export type Cut = { readonly from: NodeId; readonly to: NodeId; readonly until: Instant };

/** [3, 2] is a clock at one and a half times the right speed, [1, 2] one at half speed. */
export type Rate = readonly [ticks: number, per: number];

/** Implemented in faults/. */
export type FaultKind =
  | 'pause'
  | 'crash'
  | 'restart'
  | 'wipe'
  | 'partition'
  | 'heal'
  | 'loss'
  | 'delay'
  | 'duplicate'
  | 'clockJump'
  | 'clockRate'
  | 'failover'
  | 'disconnect'
  | Removal;
/**
 * How a server loses a lock that has neither expired nor been released: for lack of memory, or by an operator's hand.
 */
export type Removal = 'evict' | 'break';
/** A budget: this kind of fault may strike these nodes, at most `atMost` times in total. */
export type FaultRule = {
  readonly kind: FaultKind;
  readonly targets: readonly NodeId[];
  readonly atMost: number;
  /** How long a pause, a delay or a partition may last. Without it, a partition lasts until a 'heal' fault. */
  readonly lasts?: readonly Ms[];
  /** How far a clock may jump; a negative number sets it back. */
  readonly by?: readonly Ms[];
  readonly rates?: readonly Rate[];
  /** The nodes that a partition cuts its target off from. Default: all. */
  readonly from?: readonly NodeId[];
  /** A one-way partition: the target receives nothing ('in'), or nothing that it sends arrives ('out'). */
  readonly oneWay?: 'in' | 'out';
};

export type Fault =
  | { readonly kind: 'pause'; readonly node: NodeId; readonly lasts: Ms }
  | { readonly kind: 'crash' | 'restart' | 'wipe' | 'disconnect' | 'evict'; readonly node: NodeId }
  /** `to` is set if the successor is not the usual one. */
  | { readonly kind: 'failover'; readonly node: NodeId; readonly to?: NodeId }
  | { readonly kind: 'break'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'partition'; readonly node: NodeId; readonly cuts: readonly Cut[] }
  | { readonly kind: 'heal' }
  /** `id` is the id of the pending message. */
  | { readonly kind: 'loss' | 'duplicate'; readonly id: number }
  | { readonly kind: 'delay'; readonly id: number; readonly lasts: Ms }
  | { readonly kind: 'clockJump'; readonly node: NodeId; readonly by: Ms }
  | { readonly kind: 'clockRate'; readonly node: NodeId; readonly rate: Rate };
