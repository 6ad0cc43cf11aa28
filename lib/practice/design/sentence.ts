// A design in words, for a design that has no filled template behind it.

import { shortDuration } from '#lib/units.ts';
import { type Check, type Design, isLeased, type Lock, lockNames, titled } from '../attack/design.ts';
import { storeChecks } from './diagram.ts';

function spokenLock(lock: Lock): string {
  const name = lockNames[lock];
  if (/^(no |one |Redlock)/.test(name)) return name;
  return `${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}`;
}

function spokenLease({ leaseSeconds, renews, renewSeconds, quorum }: Design): string {
  const granted = quorum ? `, granted by ${quorum.needs} of ${quorum.of} servers` : '';
  if (leaseSeconds === 'forever') return `${granted}. It never expires`;
  const length = leaseSeconds === null ? 'a TTL' : `a TTL of ${shortDuration(leaseSeconds)}`;
  const every = renewSeconds ? ` every ${shortDuration(renewSeconds)}` : '';
  return `${granted}. It has ${length}, ${renews ? `with a heartbeat${every}` : 'without renewal'}`;
}

function spokenCheck(check: Check, store: string): string {
  if (check === 'owner') return `Only its owner can release the lock, and ${store} checks nothing.`;
  if (check === 'client') return `The client checks before it writes, and ${store} checks nothing.`;
  return `${titled(store)} ${storeChecks[check] ?? 'checks nothing'}.`;
}

export function sentenceOfDesign(design: Design, store: string): string {
  const { lock, check } = design;
  const spoken = lock === 'none' && check === 'token' ? 'a lock that gives tokens' : spokenLock(lock);
  return `I’d use ${spoken}${isLeased(lock) ? spokenLease(design) : ''}. ${spokenCheck(check, store)}`;
}
