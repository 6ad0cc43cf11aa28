// A recipe is the part of a lock client that differs from lock to lock: which requests it sends, and what the answers
// mean. conversation.ts turns it into a client and does the rest: timeouts, back-off, patience and renewals. To add a
// lock, write a recipe and its servers in backends/, and list the backend in backends/registry.ts. redis.ts is a short
// example.
import type {
  DataOp,
  DataResult,
  Deadline,
  Instant,
  Json,
  LocalClock,
  LockOp,
  LockResult,
  Ms,
  News,
  NodeId,
  Phrase,
  TimeWindow,
} from '../types/index.ts';

/** A request to a server. `after`, `anew` and `repeats` mean the same as in a 'send' command (types/actor.ts). */
export type Ask = {
  readonly to: NodeId;
  readonly name: Phrase;
  readonly body: { readonly [key: string]: Json };
  readonly after?: TimeWindow;
  readonly anew?: true;
  readonly repeats?: true;
};

export type Acquire = Extract<LockOp, { readonly op: 'acquire' }>;

/** The operation that is under way. */
export type RecipeContext<Op = LockOp | DataOp> = {
  readonly op: Op;
  readonly clock: LocalClock;
  /** The random value of this acquisition. It stays the same until the lock is released. */
  readonly unique: string;
  /** When the last requests were sent, by the client's monotonic clock. */
  readonly sentAt: Instant;
  /** When an acquisition stops trying. */
  readonly patientUntil: Deadline;
  /** An earlier request of this operation timed out, so the server may have carried it out. */
  readonly inDoubt: boolean;
};

/** What the client does next. `own` is the state that the recipe keeps. */
export type Next<S> = {
  readonly own: S;
  /** Requests that need no answer. */
  readonly tell?: readonly Ask[];
  /** Start to renew now: the lease or session is running, although the operation is not over. */
  readonly keepAlive?: true;
  /** The client opens another session, so the answer to a renewal of the old one no longer counts. */
  readonly newSession?: true;
  /** Sets the recipe's one alarm, which calls `onAlarm` after this time. Null cancels it. */
  readonly alarm?: Ms | null;
} & (
  | {
      readonly do: 'ask';
      readonly asks: readonly Ask[];
      /** A name for this step of the operation, so that a late or duplicated answer to another step is ignored. */
      readonly step?: string;
      /** The server answers when the client gets the lock, so no timeout runs. */
      readonly queued?: true;
      /** Added to the timeout. */
      readonly longer?: Ms;
    }
  /** Wait for more answers to the last requests. */
  | { readonly do: 'await-answers' }
  /** Wait, without a timeout, for a message that answers no request, such as a watch event. */
  | { readonly do: 'await-message' }
  /**
   * Another client holds the lock: back off, for `after` if given, then call `begin` again. If the client's patience is
   * over, end the operation instead: send `farewell`, such as the end of a session, and return `refused` if given.
   */
  | {
      readonly do: 'again';
      readonly after?: Ms | TimeWindow;
      readonly farewell?: readonly Ask[];
      readonly refused?: LockResult;
    }
  /** `endsBoth` is for the second of two locks; see `LockReaction`. */
  | { readonly do: 'end'; readonly result: LockResult; readonly endsBoth?: true }
  | { readonly do: 'answer'; readonly data: DataResult }
);

/** The result of a message or an alarm that does not move an operation on. */
export type Update<S> = { readonly own: S; readonly news?: News; readonly alarm?: Ms | null };

/** The same for the answer to a renewal. */
export type RenewalUpdate<S> = Update<S> & {
  /** The renewal is not over: it goes on with these requests. */
  readonly asks?: readonly Ask[];
  /** When the next renewal is due. Null: never, although the program hears nothing of it. */
  readonly renewIn?: Ms | null;
};

export type Recipe<S extends Json, B extends Json = Json> = {
  /** Begins an operation, or tries it again after a back-off. `own` is null at the first try without a session. */
  begin(own: S | null, context: RecipeContext): Next<S>;
  /** The state with which an acquisition begins in the session of an earlier one; null if that session is gone. */
  carryOver?(own: S, op: Acquire): S | null;
  /** A release with `keep` leaves the lock to expire. */
  readonly keeps?: true;
  /** A second lock always uses the connection of the first, through `carryOver`. */
  readonly sharesConnection?: true;
  /** The requests that end a session that has outlived its locks (the option `session`). */
  endSession?(own: S): readonly Ask[];
  /** Gets an answer to one of the last requests. */
  onAnswer(own: S, answer: B, from: NodeId, context: RecipeContext): Next<S>;
  /** Called on a timeout. Default: the operation ends with `timeout`. */
  onNoAnswer?(own: S, context: RecipeContext): Next<S>;
  /** Called when the patience runs out while the client waits in a queue. Default: it keeps waiting. */
  onPatienceOver?(own: S, context: RecipeContext): Next<S>;
  /** Gets a message that answers no request. Here and below, `context` is null if no operation is under way. */
  onMessage?(own: S, message: B, from: NodeId, context: RecipeContext | null): Next<S> | Update<S>;
  /** Called when the connection to a server has closed. */
  onClosed?(own: S, from: NodeId, context: RecipeContext | null): Next<S> | Update<S>;
  /** Called when the alarm goes off. Losing or releasing the lock cancels it. */
  onAlarm?(own: S, context: RecipeContext | null): Next<S> | Update<S>;
  /** The requests of one renewal or keep-alive. Default: the lock cannot be renewed. */
  renewalRequests?(own: S, ttl: Ms, unique: string, clock: LocalClock): readonly Ask[];
  /** One thread renews. It starts no renewal while it waits for the answer to the last one. */
  readonly renewsInTurn?: true;
  /** Called when a renewal begins. */
  onRenewalStart?(own: S): Pick<Update<S>, 'own' | 'alarm'>;
  /** Gets an answer to the last renewal. */
  onRenewalAnswer?(
    own: S,
    answer: B,
    from: NodeId,
    renewal: { readonly sentAt: Instant; readonly ttl: Ms; readonly clock: LocalClock },
    context: RecipeContext | null,
  ): Next<S> | RenewalUpdate<S>;
};
