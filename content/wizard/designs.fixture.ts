// The design of each recommendation that has one. A design has only a near name for the others, such as a row lock for
// a home region, and a sentence or a verdict on that would be about something else.
import { type Check, type Design, emptyDesign, isLeased, locks } from '#lib/practice/attack/design.ts';
import type { Recommendation } from '#lib/wizard/walk.ts';

/** By candidate, or by candidate and practice question: the check beside the lock of its blanks. */
const designs: Readonly<Record<string, Check>> = {
  'conditional-update': 'conditional',
  'conditional-put': 'conditional',
  'version-column': 'conditional',
  'reservation on booking': 'conditional',
  'unique-constraint': 'unique',
  'unique-run': 'unique',
  'import-once': 'unique',
  'idempotency-key': 'idempotency-key',
  saga: 'idempotency-key',
  'atomic-counter': 'atomic',
  'select-for-update': 'none',
  serializable: 'none',
  'advisory-lock on cron': 'unique',
  'advisory-lock on file': 'conditional',
  'queue on flash-sale': 'conditional',
  'queue on cron': 'unique',
  'queue on leader': 'token',
  'best-effort-lease': 'conditional',
  redis: 'owner',
  etcd: 'token',
  zookeeper: 'token',
  'kubernetes-lease': 'token',
  'kubernetes-lease on kubernetes-leader': 'idempotency-key',
  'lease-row': 'token',
  'store-lease': 'token',
  'job-claim': 'token',
};

export function designOfAdvice({ candidate, practice, blanks, path }: Recommendation): Design | null {
  const check = practice && (designs[`${candidate.id} on ${practice.question}`] ?? designs[candidate.id]);
  // What protects a device that checks nothing is that its old holder is stopped, which the engine cannot model.
  const checksNothing = path.some(({ question, choice }) => question.id === 'epoch' && choice.id === 'no');
  if (!check || checksNothing) return null;
  const lock = locks.find((id) => id === blanks.lock) ?? 'none';
  const { ttl = null, heartbeat } = blanks;
  const lease = { leaseSeconds: ttl, renews: !!heartbeat, renewSeconds: heartbeat || undefined };
  return { ...emptyDesign, ...(isLeased(lock) && lease), lock, check };
}
