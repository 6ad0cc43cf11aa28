// Chooses the one lock of a design among those that a text names or implies.
import { type Check, isLeased, isTransaction, type Lock } from './design.ts';
import { lockTools } from './meanings.ts';
import { accepts, type Target } from './target.ts';
import type { UsedIdea } from './used-ideas.ts';

/** Where the data is in the database, these protect it without a check. */
const guardsData = ({ transactional }: Target, lock: Lock): boolean =>
  transactional === true &&
  lock !== 'open-transaction' &&
  (isTransaction(lock) || lock === 'owner' || lock === 'queue');

/** Whether the lock that an idea implies goes before the leased one that the design has. */
function overrules({ lock, isMistake }: UsedIdea, leased: Lock | undefined): boolean {
  // A lock that is held too long is a transaction only if the answer names no lease.
  if (lock === 'open-transaction') return leased === undefined;
  // An answer with a Raft log names Redis to say why it is not enough.
  return isMistake || leased === undefined || (lock === 'raft-log' && (leased === 'redis' || leased === 'redlock'));
}

export function lockOf(used: readonly UsedIdea[], target: Target, check: Check): Lock | undefined {
  const isLockFree = used.some(({ idea, lock }) => idea === 'no-lock' || idea === 'drop-lock' || lock === 'none');
  // SET with NX is no lock if it records a run or starts a counter.
  const setsData = ['unique', 'idempotency-key'].includes(check) || (check === 'atomic' && isLockFree);
  const isTool = (idea: string) => idea !== 'set-nx' || !setsData;
  const named = Object.entries(lockTools).flatMap(([idea, lock]) =>
    used.some((one) => one.idea === idea) && isTool(idea) && !target.means[idea] ? lock : [],
  );
  const products = named.filter((lock) => lock !== 'lease');
  const leased = products.find(isLeased);
  // “No lock” beside a row lock or an owner is about a lock service.
  const implied = used.find(({ lock, isMistake }) => lock && lock !== 'lease' && (lock !== 'none' || isMistake));
  if (implied && overrules(implied, leased)) return implied.lock;
  const isTrusted = used.some(({ lock, isMistake }) => lock === 'lease' && isMistake);
  // With a Redis lock in front of a row lock, the row lock protects the data.
  const guard = accepts(target.accepts, check) ? undefined : products.find((lock) => guardsData(target, lock));
  const hasLease = used.some(({ lock }) => lock === 'lease') || (!isLockFree && named.includes('lease'));
  return (isTrusted ? leased : guard) ?? products[0] ?? (hasLease ? 'lease' : undefined);
}
