// What can go wrong, each as one small search. Both clients run the same program, so faults strike only A.
import { backends, type Choices, FOREVER, type Ms, type PropertyId } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import { isLeased, isToken, lacksMajority, lapses } from './design.ts';
import type { AttackModel } from './model.ts';
import type { ThreatId } from './target.ts';

export type ThreatTrial = {
  readonly choices: Choices;
  /** Left out: the property of the question. */
  readonly property?: PropertyId;
  /** "1 crash". */
  readonly bound: string;
};

const clockLag: Ms = 5000;
const maxReplicas = 6;
const crash = { kind: 'crash', atMost: 1, target: 'A' } as const;

const length = (ms: Ms): string => shortDuration(ms / 1000);
const sharesLock = ({ locked }: AttackModel): boolean => !['none', 'mutex', 'queue'].includes(locked.lock);

/** About a third longer than the lease, as a round number. */
function beyond(lease: Ms): Ms {
  const unit = [3_600_000, 60_000, 1000].find((size) => lease >= 3 * size) ?? (lease >= 1000 ? 100 : 10);
  return Math.ceil((4 * lease) / 3 / unit) * unit;
}

/** Within the lease, but so long that B is still working when A wakes up. */
const slowWork = (lease: Ms): Ms => Math.floor(0.7 * lease);

function withPause(choices: Choices, lease: Ms): ThreatTrial {
  const lasts = beyond(lease * (backends[choices.lock]?.ttlsUntilExpiry ?? 1));
  return {
    choices: { ...choices, faults: [{ kind: 'pause', atMost: 1, target: 'A', lasts }] },
    bound: `1 pause of ${length(lasts)}`,
  };
}

function withCrash({ locked }: AttackModel, within: Ms): ThreatTrial {
  // The lock server stays up, so every request is answered.
  const options = { ...locked.options, timeout: FOREVER };
  return { choices: { ...locked, options, within, faults: [crash] }, property: 'nobody-stuck', bound: '1 crash' };
}

/** One client that sends its request again. It looks before it acts only if the design says so. */
function retrying({ checked, check }: AttackModel): Choices {
  const lock = check === 'idempotency-key' ? 'idempotency-key' : checked.lock;
  return { ...checked, lock, clients: 1, task: check === 'client' ? 'book' : 'add' };
}

/** Null where a threat does not apply to the design. */
export const threats: Readonly<Record<ThreatId, (model: AttackModel) => ThreatTrial | null>> = {
  'slow-renewal'({ locked, design, lease }) {
    if (!lapses(design)) return null;
    // Where clients time the lease, it takes them two leases to pass it on.
    const hold = Math.max(Math.round(1000 * (design.renewSeconds ?? 0)), 3 * lease);
    // Consul tells its holder at once, which would hide that a healthy one lost the lock.
    const choices = { ...locked, renew: 'none', onLost: 'ignore', hold } as const;
    return { choices, property: 'one-believer', bound: `work of ${length(hold)}` };
  },

  minority({ locked, design, lease }) {
    if (!design.quorum || !lacksMajority(design)) return null;
    const { needs, of } = design.quorum;
    // One replica lags, and takes over. Past the engine's limit, it stands for all that lag.
    const replicas = Math.min(of - 1, maxReplicas);
    const options = {
      replicas,
      waitFor: Math.min(needs - 1, replicas - 1),
      replication: [1, 9],
      retry: [3, 3],
    } as const;
    const faults = [{ kind: 'failover', atMost: 1 }] as const;
    return {
      choices: { ...locked, lock: 'redis-replica', ttl: lease, renew: 'none', hold: 20, options, faults },
      property: 'one-believer',
      bound: '1 failover',
    };
  },

  race: ({ checked }) => ({ choices: checked, bound: `${checked.clients} clients at once` }),

  overrun({ checked, lease, design, target }) {
    const work = Math.round(1000 * (design.workSeconds ?? target.workSeconds ?? 0));
    const isTimed = isLeased(design.lock) && typeof design.leaseSeconds === 'number';
    if (!isTimed || work <= lease) return null;
    // Some libraries send heartbeats without being asked.
    const isUnasked = !design.renews && checked.lock === design.lock && !!backends[design.lock]?.heartbeatsPerTtl;
    // Under renewal, longer work only repeats the same moves.
    const hold = design.workSeconds && !design.renews && !isUnasked ? work : Math.min(work, beyond(lease));
    return {
      choices: { ...checked, hold, ...(isUnasked ? { renew: 'third' } : {}) },
      bound: hold < work ? 'work that outlasts the lease' : `work of ${length(hold)}`,
    };
  },

  'long-hold'({ locked, design, target, lease }) {
    if (design.lock !== 'open-transaction' || !target.workSeconds) return null;
    const hold = 1000 * target.workSeconds;
    return { choices: { ...locked, hold, within: lease }, property: 'nobody-stuck', bound: `work of ${length(hold)}` };
  },

  'slow-clock'({ checked, check }) {
    // An elected leader keeps its role after the job, so a late instance does not start.
    if (['etcd', 'zookeeper', 'consul', 'kubernetes-lease'].includes(checked.lock)) return null;
    const task = check === 'none' ? 'add' : 'book';
    return { choices: { ...checked, task, stagger: clockLag }, bound: `1 clock ${length(clockLag)} behind` };
  },

  // The hard case for a token is a late write between the next holder's read and its write.
  pause: ({ checked, lease, check }) =>
    withPause(isToken(check) ? { ...checked, hold: slowWork(lease) } : checked, lease),

  'late-release'(model) {
    const { locked, lease, check } = model;
    if (!sharesLock(model)) return null;
    const release = check !== 'owner' && locked.lock === 'redis' ? 'blind' : 'safe';
    const hold = slowWork(lease);
    return { ...withPause({ ...locked, release, hold, task: 'add' }, lease), property: 'only-owner-releases' };
  },

  // Some services notice a dead holder only after two leases, and the next client asks later still.
  crash: (model) => (sharesLock(model) ? withCrash(model, 4 * model.lease) : null),

  'blocking-crash': (model) => (sharesLock(model) ? withCrash(model, Math.floor(model.lease / 2)) : null),

  restart: (model) => ({
    choices: { ...retrying(model), faults: [crash, { kind: 'restart', atMost: 1 }] },
    bound: '1 crash with a retry',
  }),

  'lost-reply'(model) {
    // Only this backend repeats an unanswered write. The others lose their reply in `restart`.
    if (model.check !== 'idempotency-key') return null;
    const loss = { kind: 'loss', atMost: 1, oneWay: 'in', losesWrites: true } as const;
    return { choices: { ...retrying(model), faults: [loss] }, bound: '1 lost reply' };
  },

  failover(model) {
    const { design, lease } = model;
    // A counter in the store does not go back with Redis, so the store still refuses one of the two.
    const checked: Choices = model.check === 'store-token' ? { ...model.locked, fence: 'compare' } : model.checked;
    if (design.lock !== 'redis' || checked.lock !== 'redis') return null;
    const options = { ...checked.options, replication: [5, 5] } as const;
    const faults = [{ kind: 'failover', atMost: 1 }] as const;
    return {
      choices: { ...checked, lock: 'redis-replica', hold: Math.floor(lease / 4), options, faults },
      bound: '1 failover',
    };
  },
};
