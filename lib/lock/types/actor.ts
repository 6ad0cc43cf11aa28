// Actors: lock servers, clients and the resource. An actor is a pure function from its state and one input to its next
// state and a list of commands.
import type { LockEvent } from './event.ts';
import type { Removal } from './fault.ts';
import type { LocalClock, TimeWindow } from './time.ts';
import type { Json, NodeId } from './value.ts';
import type { Phrase } from './wording.ts';

export type Input<M extends Json = Json> =
  /** `again` is set on a restart. The operator knows that it is one, even if the disk was replaced. */
  | { readonly kind: 'start'; readonly disk: Json; readonly again?: true }
  | { readonly kind: 'message'; readonly from: NodeId; readonly body: M }
  | { readonly kind: 'timer'; readonly key: string }
  /** Run the next line of the program. */
  | { readonly kind: 'line' }
  /** The connection to `from` has closed: its process died, or a fault cut it. Only for backends with `connections`. */
  | { readonly kind: 'closed'; readonly from: NodeId }
  /** The service elects a new leader, or this replica is promoted because the primary died. */
  | { readonly kind: 'failover' }
  /** The server loses its locks. Only for backends with `removals`. */
  | { readonly kind: 'remove'; readonly how: Removal };

export type Command<M extends Json = Json> =
  /**
   * `after` replaces the scenario's network delay: a call inside one machine takes no time. `anew` closes the old
   * connection and sends over a new one. `repeats`: an earlier request of the same operation has timed out.
   */
  | {
      readonly do: 'send';
      readonly to: NodeId;
      readonly name: Phrase;
      readonly body: M;
      readonly after?: TimeWindow;
      readonly anew?: true;
      readonly repeats?: true;
    }
  | { readonly do: 'setTimer'; readonly key: string; readonly after: TimeWindow }
  | { readonly do: 'cancelTimer'; readonly key: string }
  | { readonly do: 'save'; readonly disk: Json }
  /**
   * Schedules the next line of the program. `after` is how long the current line takes; null means the scenario's
   * `linePace`. It is not a timer, so that the move is labelled 'A: write' and not 'timer A: write'.
   */
  | { readonly do: 'nextLine'; readonly name: string; readonly after: TimeWindow | null }
  /** Records an event for the observers. */
  | { readonly do: 'note'; readonly event: LockEvent };

export type Reaction<S extends Json = Json, M extends Json = Json> = {
  readonly state: S;
  readonly commands: readonly Command<M>[];
};
export type Actor<S extends Json = Json, M extends Json = Json> = {
  on(state: S | null, input: Input<M>, clock: LocalClock): Reaction<S>;
};
