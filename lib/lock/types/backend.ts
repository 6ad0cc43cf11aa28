// A lock backend: its servers, and the client library that talks to them.
import type { Actor, Input, Reaction } from './actor.ts';
import type { Removal } from './fault.ts';
import type { DataOp, DataResult, LockOp, LockResult, News } from './operation.ts';
import type { BackendOptions } from './options.ts';
import type { LocalClock, Ms } from './time.ts';
import type { Json, NodeId, PropertyId } from './value.ts';

/** For example 'redis' or 'etcd'. */
export type BackendId = string;

/** A reaction that may also end the call. `call` may return the result at once, as the backend 'none' does. */
export type LockReaction<S extends Json = Json, M extends Json = Json> = Reaction<S, M> & {
  readonly result?: LockResult;
  /** Like `result`, for a data access. */
  readonly data?: DataResult;
  readonly news?: News;
  /** With the result for the second of two locks: the first is gone too, as at the end of a transaction. */
  readonly endsBoth?: true;
};

export type LockClient<S extends Json = Json, M extends Json = Json> = {
  /**
   * `unique` replaces the twenty random bytes that a real client draws for each acquisition. The engine draws no random
   * numbers, so that runs can be replayed. A readable 'A1' works as well, since no two acquisitions share it.
   */
  call(state: S | null, op: LockOp | DataOp, clock: LocalClock, unique: string): LockReaction<S, M>;
  on(state: S, input: Input<M>, clock: LocalClock): LockReaction<S, M>;
  /** A release can leave the lock to expire later. Without this, a program with `minHold` waits before it releases. */
  readonly keeps?: true;
  /** Like `call`, for a second lock in the session or transaction of the one in `first`. It has a state of its own. */
  callBeside?(first: S, op: LockOp, clock: LocalClock, unique: string): LockReaction<S, M>;
  /**
   * Only for a client whose session outlives its locks. Called when the program ends; `holds` says whether it ends
   * without a release. The state is null if nothing is left to do.
   */
  finish?(state: S, holds: boolean): Reaction<S | null, M>;
};

export type Backend = {
  readonly id: BackendId;
  readonly title: string;
  /** The options that this backend reads, beyond those of every client (`COMMON` in options.ts). Others are refused. */
  readonly knobs: readonly (keyof BackendOptions)[];
  /** Where this backend differs from the defaults in options.ts. */
  readonly defaults?: Partial<BackendOptions>;
  /** Only 'rising' tokens can fence. Of 'unordered' ones, a later one may be lower. With 'none', `fence` is 0. */
  tokens(options: BackendOptions): 'none' | 'unordered' | 'rising';
  /** For a lock without tokens of its own: the counter that the demo adds, such as 'an INCR'. Null if it adds none. */
  ownCounter?(options: BackendOptions): string | null;
  /** Does the lease or session end by itself when its holder stops renewing it? */
  expires(options: BackendOptions): boolean;
  /** For a library that sends heartbeats without being asked: how many it sends in one TTL. */
  readonly heartbeatsPerTtl?: number;
  /** The server ends a silent session only after this many TTLs (Consul). Default: 1. */
  readonly ttlsUntilExpiry?: number;
  /** The library never tells a holder that it has lost the lock, so `onLost` has no effect. */
  readonly losesSilently?: true;
  /** The client counts the lease from the answer, not the request, so it may overrun the server's lease (etcd). */
  readonly countsFromAnswer?: true;
  /** The server does not time the lease. Each client decides by its own clock when it is over. */
  readonly timedByClients?: true;
  /** Is the data in the lock server? Then reads and writes go through the lock client, and there is no `store`. */
  holdsData?(options: BackendOptions): boolean;
  /** If `holdsData` can be true: the options that put the data outside. The matrix has a second row for them. */
  readonly dataOutside?: Partial<BackendOptions>;
  /**
   * False for solutions without a lock, such as a conditional update: their clients never believe that they hold one.
   */
  readonly locks?: false;
  /** Do servers and clients notice when the process at the other end dies or the connection is cut? */
  readonly connections?: true;
  /** Do the servers time leases by the wall clock? Then a clock jump ends a lease early or late. */
  expiresByWallClock?(options: BackendOptions): boolean;
  /** Are those the wall clocks of the clients, which compare them with an expiry that the server only stores? */
  expiresByClientClock?(options: BackendOptions): boolean;
  /** What ends the lock if its holder does not release it. Default: 'lease'. */
  endsWith?(options: BackendOptions): 'lease' | 'session' | 'transaction';
  /** The property that people ask about first. Default: 'no-lost-update'. */
  readonly promise?: PropertyId;
  /** A release ends the lock for good, as when a worker deletes its message. */
  readonly singleUse?: true;
  /** An acquisition may have a `ttl` of FOREVER, although the lock usually expires. */
  readonly mayLastForever?: true;
  /** The ways in which its servers can lose a lock. They handle the input 'remove'. */
  readonly removals?: readonly Removal[];
  /** The servers that work through the clients' requests. A pause that names no node may hit them too. */
  readonly workers?: readonly NodeId[];
  /** Why a client cannot take two such locks in this model. */
  readonly onlyOneLock?: string;
  /** Commits have timestamps. */
  readonly timestamps?: true;
  /** Independent keys, each on its own server; empty if there is only one server. */
  keysApart?(options: BackendOptions): readonly string[];
  /**
   * For a lock inside a process: the server (the process) in which a client runs as a thread. They pause, crash and
   * restart together, and their messages are calls, which no network can lose.
   */
  home?(client: NodeId, servers: readonly NodeId[]): NodeId;
  /** Which nodes can fail over, and to which node. A node that names itself is a cluster that elects a new leader. */
  failover?(options: BackendOptions): { readonly [node: NodeId]: NodeId };
  /** The replicas that may be promoted instead of the successor in `failover`. */
  standbys?(options: BackendOptions): readonly NodeId[];
  /** One message for each combination of options that makes no sense. */
  problems?(options: BackendOptions): readonly string[];
  /** Why the library would refuse to renew such a lease with this period; null if it would not. */
  renewalProblem?(ttl: Ms, period: Ms, options: BackendOptions): string | null;
  servers(options: BackendOptions): { readonly [id: NodeId]: Actor };
  client(options: BackendOptions): LockClient;
};
