// The options of all backends, in one list for the terminal, the wizard and the pages.
import type { Ms, TimeWindow } from './time.ts';

/** Each backend names the ones that it reads in `knobs`. The defaults and checks are in lib/lock/model/options.ts. */
export type BackendOptions = {
  readonly network: TimeWindow;
  /** Does a release delete the key only if the value is still the client's own, or always? */
  readonly release: 'compare-and-delete' | 'delete';
  /** The back-off between two attempts while another client holds the lock. */
  readonly retry: TimeWindow;
  /** How long a client waits for an answer from a lock server. */
  readonly timeout: Ms;
  /**
   * What the client does after a timeout: give up, ask again, or ask again and check whether it already holds the lock.
   */
  readonly onTimeout: 'give-up' | 'ask-again' | 'ask-whose';
  /**
   * The caller's patience is over and an answer is overdue. The caller waits for it; or it leaves, and the library
   * renews a grant that still arrives (a mistake) or releases it.
   */
  readonly lateGrant: 'wait' | 'renew' | 'release';
  /** How many clients may hold the lock at the same time. */
  readonly holders: number;
  /** A request's idempotency key: one for each client, one for all clients, or (a mistake) a new one for a retry. */
  readonly key: 'per-client' | 'shared' | 'per-try';
  /** The number of lock servers, or of replicas. */
  readonly replicas: number;
  /** The number of replicas that must have the lock before an acquisition succeeds (Redis `WAIT`). */
  readonly waitFor: number;
  /** The timeout of `WAIT`. FOREVER is 0 in Redis. */
  readonly waitTimeout: Ms;
  /** The replication delay. */
  readonly replication: TimeWindow;
  /** Does the client refuse a grant whose lease has already run out when the answer arrives? (Redlock, step 3) */
  readonly elapsedCheck: boolean;
  /** The holder subtracts this from its lease, because clocks do not run at exactly the same speed. */
  readonly driftAllowance: Ms;
  /** Does the server write a lock to disk before it answers? */
  readonly durable: boolean;
  /** How long a restarted server answers nothing, so that every lock that it may have forgotten expires first. */
  readonly delayedRestart: Ms;
  /** How long a leader election takes. Requests wait until it is over. */
  readonly election: Ms;
  /** How often a server looks for expired sessions, which is also how late it may notice one. */
  readonly sweep: Ms;
  /** How long the lock stays blocked after its holder's session was lost. */
  readonly lockDelay: Ms;
  /** How long a client tries to reach the service after its session lease has run out. */
  readonly grace: Ms;
  /** A holder stops when it has tried to renew for this long, counted from its first try (client-go). */
  readonly renewDeadline: Ms;
  /** Is the protected data in the same database and transaction as the lock, or elsewhere? */
  readonly data: 'inside' | 'outside';
  /** A 'lease-row' stores an owner and an expiry. The other kinds end with the client's connection. */
  readonly rowLock: 'for-update' | 'advisory-session' | 'advisory-transaction' | 'lease-row';
  /** Whose wall clock sets the expiry in a lease row, and says whether it has passed. */
  readonly expiryClock: 'database' | 'client';
  /** Does a client that stops waiting for a lock return its connection to a pool, instead of closing it? */
  readonly pool: boolean;
  /** What dies in a crash. The host of a dead process closes its connections; a host without power cannot. */
  readonly crashOf: 'process' | 'host';
  readonly whenLocked: 'wait' | 'nowait' | 'skip-locked';
  /** The database ends a transaction that has sent no statement for this long. */
  readonly idleTimeout: Ms;
  /** After waiting for this long, a statement looks for a deadlock. FOREVER: there is no detection. */
  readonly deadlockTimeout: Ms;
  /** How far a clock may be off at most (TrueTime's epsilon). */
  readonly clockUncertainty: Ms;
  /** Does a commit wait until its timestamp has certainly passed before it answers? */
  readonly commitWait: boolean;
  /** Does a transaction begin with a separate request, before it asks for its first lock? (Spanner) */
  readonly beginsFirst: boolean;
  /** Does a client that waited in etcd's queue check that its own key still exists? Before 2020 it did not. */
  readonly recheckOwnKey: boolean;
  /** Where tokens come from, if the backend leaves the choice: nowhere, the record's version, or a counter. */
  readonly token: 'none' | 'record-version' | 'counter';
  /** A session lasts for one acquisition, for all that a client does, or for all clients, as threads of a process. */
  readonly session: 'per-acquisition' | 'per-client' | 'shared';
  /** After an unanswered acquire or release, does the client release until answered? (Curator's guaranteed delete) */
  readonly guaranteedDelete: boolean;
  /** After a lost connection: keep the session, or open a new one and take the old node, or check whose it is. */
  readonly reconnect: 'same-session' | 'adopt-node' | 'check-owner';
};
