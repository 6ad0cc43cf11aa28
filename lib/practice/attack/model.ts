// Chooses the engine's lock and resource for a design, and says where they differ from what the learner described.
import { backends, type Choices, FOREVER, type Ms, USUAL } from '#lib/lock/index.ts';
import {
  type Check,
  checkNames,
  type Design,
  describeDesign,
  emptyDesign,
  isLeased,
  isToken,
  isTransaction,
  type Lock,
  lacksMajority,
  lapses,
  lockNames,
  takesTokenFromLock,
} from './design.ts';
import { accepts, type Target } from './target.ts';

export type AttackModel = {
  readonly design: Design;
  readonly target: Target;
  readonly ran: string;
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

/** Faster renewals only make the search longer. */
const maxRenewals = 12;

export function modelOf(target: Target, design: Design): AttackModel {
  const stated = isLeased(design.lock) && typeof design.leaseSeconds === 'number' ? design.leaseSeconds : null;
  const lease = Math.round(1000 * (stated ?? usualLeaseSeconds));
  const useless = whyUseless(target, design);
  const check = useless ? 'none' : design.check;
  const lock = nearestLock(target, { ...design, check });
  const locked = lockChoices(target, { ...(isLeased(design.lock) ? design : emptyDesign), lock, check }, lease);
  // Any lock whose tokens never go back will do for a counter.
  const needsCounter = check === 'store-token';
  const counted = { ...design, lock: 'etcd', leaseSeconds: stated } as const;
  const checked = withCheck(target, needsCounter ? lockChoices(target, counted, lease) : locked, check);
  const notes = [
    design.lock === 'redis' &&
      locked.ttl >= FOREVER &&
      'An expiry that is set in a second step counts as none, because a crash can come first.',
    lock === 'redlock' && 'Redlock runs on three servers here.',
    lock !== design.lock &&
      `The engine’s ${lockNames[lock]} stands in for your ${lockNames[design.lock].replace(/^one /, '')}.`,
    check === 'store-token' && 'The engine’s etcd counter stands in for your counter in the store.',
    lacksMajority(design) && 'A primary that waits for its replicas stands in for your servers at the failover.',
    lapses(design) && 'A renewal that comes after the lease has ended counts as none.',
    isLeased(lock) && stated === null && locked.ttl < FOREVER && `Assumes a lease of ${usualLeaseSeconds} s.`,
    isTransaction(lock) &&
      !target.transactional &&
      `Assumes that a session ends after ${usualLeaseSeconds} s of silence.`,
    lock !== 'none' &&
      !needsCounter &&
      checked.lock !== locked.lock &&
      `The ${checkNames[check]} and the lock are tested separately.`,
  ].filter((note) => typeof note === 'string');
  // A token holds only if it is stored first, and an ignored check explains a break, so neither is left to the notes.
  const storedFirst = checked.fence === 'reads-and-writes' ? ', stored before reading' : '';
  const ran = `${describeDesign(design)}${storedFirst}. ${useless ?? ''}`.trimEnd();
  return { design, target, ran, check, lease, locked, checked, notes };
}

function whyUseless({ accepts: accepted, store }: Target, { lock, check }: Design): string | null {
  if (check === 'none' || check === 'client') return null;
  if (!accepts(accepted, check)) {
    return isToken(check)
      ? `Your token is left out, because ${store} does not check one.`
      : `Your ${checkNames[check]} is left out, because it does not make ${store} refuse the second request.`;
  }
  if (!takesTokenFromLock(check)) return null;
  if (lock === 'redlock') return 'Your token is left out, because Redlock gives no rising tokens.';
  return lock === 'mutex' ? 'Your token is left out, because no shared lock gives one.' : null;
}

function nearestLock({ transactional, threats, usualLock }: Target, { lock, check, leaseSeconds }: Design): Lock {
  // A session cannot be endless, but a key can.
  if (isLeased(lock) && leaseSeconds === 'forever') return 'redis';
  // Each server of Redlock releases in the same way as a single one.
  if (lock === 'redlock' && threats.includes('late-release')) return 'redis';
  // A consumer owns its partition through a session, as a holder owns its lock.
  if (lock === 'queue' || lock === 'owner') return transactional && !takesTokenFromLock(check) ? 'queue' : 'zookeeper';
  if (lock === 'spanner' && !transactional) return 'sql';
  const named = lock === 'lease' ? (usualLock ?? lock) : lock;
  return standIns[named] ?? named;
}

function lockChoices(target: Target, design: Design, lease: Ms): Choices {
  const { lock, leaseSeconds, renews, renewSeconds, check } = design;
  const every = Math.ceil(Math.max(1000 * (renewSeconds ?? 0), lease / maxRenewals));
  const renew = renewSeconds === undefined || leaseSeconds === null ? 'third' : every < lease ? every : 'none';
  const isEndless = isLeased(lock) && leaseSeconds === 'forever';
  // Where clients time the lease, they count from their first look at it, so they must look often.
  const retry = Math.ceil(lease / (backends[lock]?.timedByClients ? 6 : 2));
  return {
    ...USUAL,
    lock: lock === 'advisory' || lock === 'open-transaction' ? 'sql' : lock,
    ttl: isEndless ? FOREVER : lease,
    hold: 0,
    renew: renews && isLeased(lock) && !isEndless ? renew : 'none',
    recheck: check === 'client',
    network: [1, 1],
    timing: 'corners',
    maxStates: 100_000,
    options: { retry: [retry, retry], ...lockOptions(target, lock, lease, typeof renew === 'number' ? renew : 0) },
  };
}

function lockOptions({ transactional }: Target, lock: Lock, lease: Ms, period: Ms): Choices['options'] {
  if (lock === 'mutex') return { replicas: 2 };
  if (lock === 'dynamodb') return { token: 'counter' };
  if (lock === 'consul') return { lockDelay: 0 };
  // client-go refuses a deadline of 1.2 retry periods or less.
  if (lock === 'kubernetes-lease') return { renewDeadline: Math.floor(Math.max((2 * lease) / 3, 1.2 * period + 1)) };
  if (lock === 'spanner') return { idleTimeout: lease };
  if (!isTransaction(lock)) return {};
  const rowLock = lock === 'advisory' ? 'advisory-transaction' : 'for-update';
  return transactional ? { rowLock } : { rowLock, data: 'outside', token: 'counter' };
}

/** The lock's own server keeps the data, so no further check comes into play. */
export const keepsData = ({ transactional }: Target, { lock }: Choices): boolean =>
  transactional === true && ['sql', 'spanner', 'queue'].includes(lock);

function withCheck(target: Target, locked: Choices, check: Check): Choices {
  if (keepsData(target, locked)) return locked;
  const lock = checkingBackends[check];
  if (lock) return { ...locked, lock, ttl: USUAL.ttl, renew: 'none', options: {} };
  if (check === 'conditional') return { ...locked, fence: 'compare' };
  if (check === 'write-token') return { ...locked, fence: 'writes' };
  return isToken(check) ? { ...locked, fence: 'reads-and-writes' } : locked;
}
