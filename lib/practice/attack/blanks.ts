// The design that the template's choices describe. Pass it to `hearDesign` as `before` to add the template's free text.
import type { Blanks, LockId } from '../template/template.ts';
import { type Check, type Design, isLeased, locks, withinLeaseLimits } from './design.ts';

const checks: { readonly [lock in LockId]?: Check } = {
  'conditional-update': 'conditional',
  'unique-constraint': 'unique',
  'idempotency-key': 'idempotency-key',
  'atomic-counter': 'atomic',
};

export function designOfBlanks(blanks: Pick<Blanks, 'lock' | 'ttlSeconds' | 'heartbeatSeconds' | 'fencing'>): Design {
  const { ttlSeconds, heartbeatSeconds, fencing } = blanks;
  const lock = locks.find((id) => id === blanks.lock) ?? 'none';
  const leaseSeconds = isLeased(lock) && ttlSeconds ? withinLeaseLimits(ttlSeconds) : null;
  const renews = isLeased(lock) && !!heartbeatSeconds && (leaseSeconds === null || heartbeatSeconds < leaseSeconds);
  const check = checks[blanks.lock ?? 'none'] ?? (fencing === 'writes' || fencing === 'seal' ? 'token' : 'none');
  return { lock, leaseSeconds, renews, check, said: null };
}
