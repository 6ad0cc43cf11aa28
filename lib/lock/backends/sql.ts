// Locks in PostgreSQL. The option `rowLock` chooses between two families that fail in opposite ways: a lock that ends
// with its connection and has no lease (sql/connection-lock.ts), and a lease in a row (sql/lease-row.ts). The server is
// servers/postgres.ts.
import { conversation } from '../client/conversation.ts';
import { FOREVER } from '../model/time.ts';
import { postgresServer } from '../servers/postgres.ts';
import { POSTGRES } from '../servers/postgres-statements.ts';
import type { Backend, BackendOptions } from '../types/index.ts';
import { connectionLockRecipe } from './sql/connection-lock.ts';
import { leaseRowRecipe } from './sql/lease-row.ts';

export const sql: Backend = {
  id: 'sql',
  title: 'PostgreSQL, a lock in the database',
  knobs: [
    'crashOf',
    'data',
    'deadlockTimeout',
    'durable',
    'expiryClock',
    'idleTimeout',
    'pool',
    'release',
    'rowLock',
    'session',
    'token',
    'whenLocked',
  ],
  defaults: { data: 'inside', deadlockTimeout: 10 },
  connections: true,
  tokens({ token, rowLock }) {
    if (rowLock === 'lease-row') return 'rising';
    if (token === 'none') return 'none';
    // A rollback sets the column back, so the next holder may get the same number.
    return token === 'counter' || rowLock === 'advisory-session' ? 'rising' : 'unordered';
  },
  ownCounter(options) {
    if (options.token === 'counter') return 'a sequence';
    return options.token === 'record-version' || isLeaseRow(options) ? 'a column' : null;
  },
  expires: (options) => isLeaseRow(options) || options.idleTimeout < FOREVER,
  expiresByWallClock: isLeaseRow,
  expiresByClientClock: (options) => isLeaseRow(options) && options.expiryClock === 'client',
  mayLastForever: true,
  removals: ['break'],
  endsWith: (options) => (isLeaseRow(options) ? 'lease' : 'session'),
  holdsData: (options) => options.data === 'inside' && !isLeaseRow(options),
  // With a sequence, so that the resource has tokens to check.
  dataOutside: { data: 'outside', token: 'counter' },
  problems: (options) => (isLeaseRow(options) ? leaseRowProblems(options) : connectionLockProblems(options)),
  servers: (options) => ({ [POSTGRES]: postgresServer(options, options.deadlockTimeout) }),
  client: (options) =>
    isLeaseRow(options)
      ? conversation(leaseRowRecipe(options), options)
      : conversation(connectionLockRecipe(options), options),
};

function isLeaseRow({ rowLock }: BackendOptions): boolean {
  return rowLock === 'lease-row';
}

function leaseRowProblems({ whenLocked, token, session, pool }: BackendOptions): readonly string[] {
  const found: string[] = [];
  if (whenLocked !== 'wait')
    found.push('a lease row never makes a statement wait; to ask only once, use a patience of 0');
  if (token !== 'none') found.push('a lease row counts its own tokens, so leave out the option token');
  if (session !== 'per-acquisition' || pool)
    found.push('a lease row does not belong to a connection, so sharing or pooling one changes nothing');
  return found;
}

function connectionLockProblems(options: BackendOptions): readonly string[] {
  const { data, rowLock, whenLocked, token, idleTimeout, session, release, expiryClock, pool } = options;
  const found: string[] = [];
  if (session === 'per-client')
    found.push('a connection of its own is the usual case; for threads on one connection use session=shared');
  const advisory = rowLock !== 'for-update';
  if (idleTimeout === 0) found.push('idleTimeout must be above 0; leave it out for a session that may idle forever');
  if (advisory && whenLocked === 'skip-locked')
    found.push('SKIP LOCKED skips rows, but an advisory lock does not lock rows');
  if (token !== 'none' && data === 'inside') {
    found.push('the lock and the data are in one transaction, so nothing needs to check a token');
  }
  if (token !== 'none' && (whenLocked === 'skip-locked' || (advisory && whenLocked === 'nowait'))) {
    found.push(
      `the token comes with the lock, so it does not work with '${whenLocked}', which may return without a lock`,
    );
  }
  if (release === 'delete')
    found.push('only its own connection can release this lock; a blind release needs rowLock=lease-row');
  if (expiryClock === 'client') found.push('this lock stores no expiry; expiryClock needs rowLock=lease-row');
  if (pool && rowLock !== 'advisory-session')
    found.push('a pool rolls back an open transaction, so only rowLock=advisory-session can stay on its connection');
  return found;
}
