// Chooses the engine's lock and resource for a design, and says where they differ from what the learner described.
import { backends, type Choices, FOREVER, type Ms, USUAL } from '#lib/lock/index.ts';
import {
  type Check,
  checkNames,
  type Design,
  emptyDesign,
  isLeased,
  isTransaction,
  type Lock,
  lockNames,
} from './design.ts';
import type { Target } from './target.ts';

export type Model = {
  readonly design: Design;
  readonly target: Target;
  /** The check of the design, if it has an effect here. */
  readonly check: Check;
  /** Faults are sized by this length, also if nothing expires. */
  readonly lease: Ms;
  /** The lock alone, for the search for a stuck client. */
  readonly locked: Choices;
  /** The lock with the check. */
  readonly checked: Choices;
  readonly notes: readonly string[];
};

const usualLeaseSeconds = 30;

/** Locks that the engine lacks, each with the nearest one that it has. */
const standIns: { readonly [lock in Lock]?: Lock } = {
  lease: 'etcd',
  'raft-log': 'etcd',
  'lease-row': 'etcd',
  'lock-file': 'redis',
  serializable: 'sql',
};

/** These checks are backends that hold the data, so the engine cannot put a lock in front of them. */
const checkingBackends: { readonly [check in Check]?: string } = {
  unique: 'unique-constraint',
  // Two clients that send the same key compete for one row.
  'idempotency-key': 'unique-constraint',
  // Its write is `n = n + 1` in one statement.
  atomic: 'idempotency-key',
};

export function modelOf(target: Target, design: Design): Model {
  const stated = isLeased(design.lock) && typeof design.leaseSeconds === 'number' ? design.leaseSeconds : null;
  const lease = Math.round(1000 * (stated ?? usualLeaseSeconds));
  const useless = whyUseless(target, design);
  const check = useless ? 'none' : design.check;
  const lock = nearestLock(target, { ...design, check });
  const locked = lockChoices(target, { ...(isLeased(design.lock) ? design : emptyDesign), lock, check }, lease);
  const checked = withCheck(target, locked, check);
  const notes = [
    useless,
    design.lock === 'redis' &&
      locked.ttl >= FOREVER &&
      'An expiry that is set in a second step counts as none, because a crash can come first.',
    lock === 'redlock' && 'Redlock runs on three servers here.',
    lock !== design.lock && `The engine’s ${lockNames[lock]} stands in for your ${lockNames[design.lock]}.`,
    isLeased(lock) && stated === null && locked.ttl < FOREVER && `Assumes a lease of ${usualLeaseSeconds} s.`,
    isTransaction(lock) &&
      !target.transactional &&
      `Assumes that a session ends after ${usualLeaseSeconds} s of silence.`,
    checked.fence === 'reads-and-writes' && 'Assumes that a new holder stores its token before it reads.',
    lock !== 'none' && checked.lock !== locked.lock && `The ${checkNames[check]} and the lock are tested separately.`,
  ].filter((note) => typeof note === 'string');
  return { design, target, check, lease, locked, checked, notes };
}

function whyUseless({ accepts, store }: Target, { lock, check }: Design): string | null {
  if (check === 'none' || check === 'client') return null;
  if (!accepts.includes(check)) {
    return check === 'token'
      ? `Your token is left out, because ${store} does not check one.`
      : `Your ${checkNames[check]} is left out, because it does not make ${store} refuse the second request.`;
  }
  if (check !== 'token') return null;
  if (lock === 'redlock') return 'Your token is left out, because Redlock gives no rising tokens.';
  return lock === 'none' || lock === 'mutex' ? 'Your token is left out, because no shared lock gives one.' : null;
}

function nearestLock({ transactional, threats }: Target, { lock, check, leaseSeconds }: Design): Lock {
  // A session cannot be endless, but a key can.
  if (isLeased(lock) && leaseSeconds === 'forever') return 'redis';
  // Each server of Redlock releases in the same way as a single one.
  if (lock === 'redlock' && threats.includes('late-release')) return 'redis';
  // A consumer owns its partition through a session, as a holder owns its lock.
  if (lock === 'queue' && (!transactional || check === 'token')) return 'zookeeper';
  if (lock === 'spanner' && !transactional) return 'sql';
  return standIns[lock] ?? lock;
}

function lockChoices(target: Target, { lock, leaseSeconds, renews, check }: Design, lease: Ms): Choices {
  const isEndless = isLeased(lock) && leaseSeconds === 'forever';
  // Where clients time the lease, they count from their first look at it, so they must look often.
  const retry = Math.ceil(lease / (backends[lock]?.timedByClients ? 6 : 2));
  return {
    ...USUAL,
    lock: lock === 'advisory' || lock === 'open-transaction' ? 'sql' : lock,
    ttl: isEndless ? FOREVER : lease,
    hold: 0,
    renew: renews && isLeased(lock) && !isEndless ? 'third' : 'none',
    recheck: check === 'client',
    network: [1, 1],
    timing: 'corners',
    maxStates: 100_000,
    options: { retry: [retry, retry], ...lockOptions(target, lock, lease) },
  };
}

function lockOptions({ transactional }: Target, lock: Lock, lease: Ms): Choices['options'] {
  if (lock === 'mutex') return { replicas: 2 };
  if (lock === 'dynamodb') return { token: 'counter' };
  if (lock === 'consul') return { lockDelay: 0 };
  if (lock === 'kubernetes-lease') return { renewDeadline: Math.floor((2 * lease) / 3) };
  if (lock === 'spanner') return { idleTimeout: lease };
  if (!isTransaction(lock)) return {};
  const rowLock = lock === 'advisory' ? 'advisory-transaction' : 'for-update';
  return transactional ? { rowLock } : { rowLock, data: 'outside', token: 'counter' };
}

function withCheck(target: Target, locked: Choices, check: Check): Choices {
  const holdsData = target.transactional && ['sql', 'spanner', 'queue'].includes(locked.lock);
  if (holdsData) return locked;
  const lock = checkingBackends[check];
  if (lock) return { ...locked, lock, ttl: USUAL.ttl, renew: 'none', options: {} };
  if (check === 'conditional') return { ...locked, fence: 'compare' };
  return check === 'token' ? { ...locked, fence: 'reads-and-writes' } : locked;
}
