// Says what the lock of a design is worth, after the design was attacked without it.
import { checkNames, isLeased } from './design.ts';
import type { AttackModel } from './model.ts';

/** What a lock can do here besides protecting the resource, which the engine does not measure. */
function otherUseOf({ target, design: { lock, leaseSeconds, renews } }: AttackModel): string | undefined {
  const { lockIsFor, workSeconds, threats } = target;
  if (lockIsFor || !workSeconds) return lockIsFor;
  if (!threats.includes('long-hold'))
    return renews || lock === 'lease-row' ? 'shows when its holder has crashed' : undefined;
  const isCheckoutHold = typeof leaseSeconds === 'number' && leaseSeconds >= workSeconds / 2;
  return isCheckoutHold ? 'keeps other customers away during checkout' : undefined;
}

/** Null for a transaction's lock that is not needed, since it costs no service and can guard what is not tested. */
export function lockPurposeOf(model: AttackModel, holdsWithout: boolean): string | null {
  const { target, design, check } = model;
  // Where no pause is tried against the data, a duplicate is harmless, and the lock does not rule it out.
  if (!holdsWithout && !target.threats.includes('pause'))
    return `The lock makes a second ${target.write} rare. Without it, that happens whenever two ${target.actor}s start together.`;
  if (!holdsWithout) return `This design needs its lock: without it, ${target.harm}.`;
  if (!isLeased(design.lock)) return null;
  const use = otherUseOf(model);
  const holds = `It also holds with the ${checkNames[check]} alone`;
  if (use) return `${holds}, so the lock is not for safety: it ${use}.`;
  return `${holds}, so the lock adds nothing${design.lock === 'lease-row' ? '' : ' but a dependency'}.`;
}
