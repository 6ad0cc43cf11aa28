// The flawed ways of content/rubrics that the engine can run. A way is here only if the run shows its own flaw, and
// assumes nothing else about the learner's design. So a flaw in the lock ends at two holders, not at a lost write.
import { type Design, emptyDesign } from '#lib/practice/attack/design.ts';
import type { FlawRun } from '#lib/practice/attack/flaw-run.ts';

type Flaw = Pick<FlawRun, 'threat' | 'property'> & Partial<Design> & { readonly hasFix?: false };
/** A way changes `design`, and so does `fix`. A point has no `fix` if the engine cannot run its right answer. */
type PointRuns = {
  readonly design?: Partial<Design>;
  readonly fix?: Partial<Design>;
  readonly ways: Readonly<Record<string, Flaw>>;
};

/** Its pause lasts a minute. */
const lease = { lock: 'lease', leaseSeconds: 45 } as const;
const shortLease = { lock: 'lease', leaseSeconds: 30 } as const;
const heartbeat = { renews: true, renewSeconds: 10 } as const;

const race: Flaw = { threat: 'race' };
const pause: Flaw = { threat: 'pause' };
const checksFirst: Flaw = { threat: 'pause', check: 'client' };
const twoHolders: Flaw = { threat: 'pause', property: 'one-believer' };
const readsFirst: Flaw = { threat: 'pause', check: 'write-token' };
const failover: Flaw = { threat: 'failover', property: 'one-believer', lock: 'redis' };
const lateRelease: Flaw = { threat: 'late-release' };
const endless: Flaw = { threat: 'crash', leaseSeconds: 'forever' };
const lateRenewal: Flaw = { threat: 'slow-renewal', leaseSeconds: 20, renews: true, renewSeconds: 20 };
const tooLong = (hours: number): Flaw => ({ threat: 'blocking-crash', leaseSeconds: 3600 * hours });
const tooShort = (minutes: number, workMinutes: number): Flaw => ({
  threat: 'overrun',
  property: 'one-believer',
  leaseSeconds: 60 * minutes,
  workSeconds: 60 * workMinutes,
  // Longer work has too many renewals for one run.
  ...(workMinutes > 6 && { hasFix: false }),
});

const renewed = (ways: PointRuns['ways']): PointRuns => ({ design: shortLease, fix: heartbeat, ways });
const fenced = (ways: PointRuns['ways']): PointRuns => ({ design: lease, fix: { check: 'token' }, ways });

export const flawRuns: Readonly<Record<string, Readonly<Record<string, PointRuns>>>> = {
  booking: {
    'no-lock-first': {
      fix: { check: 'conditional' },
      ways: { lock: { ...pause, ...lease }, replica: race, 'in-memory': { ...race, lock: 'mutex' } },
    },
    'conditional-update': {
      fix: { check: 'conditional' },
      ways: { 'read-first': race, 'before-turn': race, 'token-in-client': { ...checksFirst, ...lease } },
    },
    'expiring-hold': { ways: { 'open-transaction': { threat: 'long-hold', lock: 'open-transaction' } } },
  },
  leader: {
    'lease-timing': renewed({ 'long-lease': tooLong(1), 'manual-release': endless, 'late-renewal': lateRenewal }),
    'split-brain': {
      design: lease,
      ways: { majority: twoHolders, 'checks-first': twoHolders, 'clocks-only': twoHolders },
    },
    'epoch-check': fenced({ 'leader-compares': checksFirst, 'election-stops': pause }),
    'epoch-first': fenced({ 'read-first': readsFirst, 'election-suffices': readsFirst }),
  },
  cron: {
    'run-key': {
      fix: { check: 'unique' },
      ways: { freed: { threat: 'slow-clock', lock: 'redis' }, 'read-first': race },
    },
    'lock-gap': { ways: { renew: { threat: 'slow-clock', lock: 'redis', leaseSeconds: 60, ...heartbeat } } },
  },
  'rate-limit': {
    'no-lock': { ways: { 'short-lock': { threat: 'blocking-crash', lock: 'lease', leaseSeconds: 1 } } },
    'atomic-count': { fix: { check: 'atomic' }, ways: { 'get-set': race } },
  },
  file: {
    'lost-update': { ways: { mixed: race, 'slow-store': race } },
    'conditional-put': { design: lease, fix: { check: 'conditional' }, ways: { 'plain-put': checksFirst } },
    'lock-saves-work': {
      design: lease,
      fix: { check: 'conditional' },
      ways: { 'holder-skips': pause, 'never-two': { ...twoHolders, hasFix: false } },
    },
    'lease-renewal': renewed({
      'too-short': tooShort(2, 4),
      'too-long': tooLong(2),
      'slow-renewal': lateRenewal,
      cleanup: endless,
    }),
  },
  'long-job': {
    lease: renewed({
      'long-lease': tooLong(2),
      handler: endless,
      'half-hour': tooShort(30, 60),
      'late-renewal': lateRenewal,
      'between-steps': lateRenewal,
    }),
    fence: fenced({ 'by-id': pause, 'reads-first': checksFirst }),
  },
  'kubernetes-leader': {
    lease: renewed({ 'long-lease': tooLong(1), 'late-renewal': lateRenewal }),
    'split-brain': {
      design: lease,
      ways: { 'one-holder': twoHolders, 'exits-first': twoHolders, 'clocks-only': twoHolders },
    },
    'stable-key': {
      design: lease,
      fix: { check: 'idempotency-key' },
      ways: { 'look-first': checksFirst, 'cloud-fences': pause },
    },
  },
  'redis-lock': {
    'atomic-acquire': { design: shortLease, fix: {}, ways: { 'two-commands': endless } },
    'safe-release': {
      design: lease,
      fix: { check: 'owner' },
      ways: { exists: lateRelease, 'plain-delete': lateRelease },
    },
    renewal: renewed({ 'long-ttl': tooLong(0.25), 'short-ttl': tooShort(5, 10), 'late-heartbeat': lateRenewal }),
    'best-effort': { design: lease, ways: { 'never-two': pause, replica: failover } },
  },
  'which-lock': {
    'lock-choice': { ways: { 'redis-replica': failover } },
    renewal: renewed({
      'long-ttl': tooLong(1),
      'fixed-ttl': tooShort(5, 6),
      'late-renewal': lateRenewal,
      'until-released': endless,
    }),
    fencing: fenced({ 'checks-first': checksFirst, 'service-refuses': pause, 'heartbeat-aborts': pause }),
    'not-redlock': { design: lease, ways: { 'pause-only': twoHolders } },
    'token-first': fenced({ 'read-first': readsFirst, 'grant-suffices': readsFirst }),
  },
};

export function flawRunOf(questionId: string, pointId: string, wayId: string): FlawRun | undefined {
  const point = flawRuns[questionId]?.[pointId];
  const flaw = point?.ways[wayId];
  if (!flaw) return undefined;
  const { threat, property, hasFix = true, ...changes } = flaw;
  const design = { ...emptyDesign, ...point.design };
  const fix = hasFix && point.fix ? { ...design, ...point.fix } : undefined;
  return { threat, property, design: { ...design, ...changes }, fix };
}
