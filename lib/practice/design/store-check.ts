// What the store does in a design, in the words that its sentence and its diagram share.
import type { Check, Design, Lock } from '../attack/design.ts';
import type { Target } from '../attack/target.ts';

export type StoreWords = Pick<Target, 'store' | 'transactional'>;

/** The owner is checked by the lock, and a client's own check protects nothing. */
const byCheck: { readonly [check in Check]?: string } = {
  token: 'rejects operations with stale tokens',
  'write-token': 'rejects stale tokens on writes only',
  'store-token': 'issues tokens, and rejects stale ones',
  // A design does not say which condition: a version, a free seat and `stock > 0` are all one.
  conditional: 'checks a condition as it writes',
  unique: 'refuses a second row with the same key',
  'idempotency-key': 'acts once for each idempotency key',
  atomic: 'reads and writes in one atomic step',
};

const keepsLock = 'holds the lock from read to commit';
const aborts = 'delays or aborts a conflicting transaction';
/** Where the data is in the database, these protect it without a further check. */
const byLock: { readonly [lock in Lock]?: string } = {
  sql: keepsLock,
  'open-transaction': keepsLock,
  advisory: keepsLock,
  serializable: aborts,
  spanner: aborts,
  queue: 'takes writes from the current consumer only',
  owner: 'takes writes from the current owner only',
};

/** Undefined if the store accepts every write. */
export function storeCheckOf({ lock, check }: Design, { transactional }: StoreWords): string | undefined {
  return byCheck[check] ?? (transactional && byLock[lock]);
}
