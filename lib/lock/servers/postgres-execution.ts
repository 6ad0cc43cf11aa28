// Executes PostgreSQL statements under READ COMMITTED, the default isolation level. Source: postgresql.org,
// "Transaction Isolation". A statement sees the rows that were committed when it began. An UPDATE that had to wait for
// a row checks its condition again. An error rolls the transaction back at once, so its locks are free before the
// client sends ROLLBACK. Left out: in PostgreSQL, transactions that wait for a row compete for its new version; here
// they keep their order.

import { counted } from '../model/words.ts';
import type { Fence, Json, NodeId, Phrase } from '../types/index.ts';
import { deadlockKey, isDeadlocked, startWaiting } from './postgres-deadlocks.ts';
import { executeOnLeases } from './postgres-leases.ts';
import {
  commit,
  commitLeases,
  countWrite,
  fail,
  forget,
  handedTo,
  heldByOther,
  IMPLICIT,
  inTransaction,
  isHeld,
  keep,
  keySeen,
  leaveTransaction,
  noteAccess,
  noteFreed,
  noteGranted,
  openIn,
  type PostgresDraft,
  type RunningQuery,
  rowSeen,
  sessionIn,
  stage,
  startIdling,
  stopIdling,
  take,
  withLock,
} from './postgres-sessions.ts';
import type { PostgresRow, PostgresStatement, SqlState, Where } from './postgres-statements.ts';
import { withRow } from './table.ts';

/** Runs a message, and then the statements that waited for a lock that it has released. */
export function run(
  draft: PostgresDraft,
  connection: string,
  client: NodeId,
  statements: readonly PostgresStatement[],
  tag: string | null,
): void {
  const known = draft.database.sessions[connection];
  const session = known ? handedTo(client, known) : { client, gone: false, transaction: null, locks: [] };
  stopIdling(draft, connection);
  const running: RunningQuery = { tag, statements, results: [], waitsFor: null, token: 0 };
  keep(draft, connection, { ...session, running });
  proceed(draft, connection);
  serveQueue(draft);
}

/** Rolls back the open transaction and runs the statements that waited for its locks. */
export function endSession(draft: PostgresDraft, connection: string): void {
  draft.commands.push({ do: 'cancelTimer', key: deadlockKey(connection) });
  forget(draft, connection);
  serveQueue(draft);
}

/** Fails the waiting statement of a session that is part of a deadlock. */
export function checkForDeadlock(draft: PostgresDraft, connection: string): void {
  const { database } = draft;
  if (!isDeadlocked(database, connection)) return;
  draft.database = { ...database, queue: database.queue.filter((name) => name !== connection) };
  fail(draft, connection);
  finish(draft, connection, '40P01', 'ERROR 40P01 deadlock detected');
  serveQueue(draft);
}

// ---- one message --------------------------------------------------------------------------------------------------

type Done = { readonly rows: number; readonly value: Json; readonly said: Phrase; readonly token?: Fence };
type StatementOutcome = Done | { readonly waitsFor: string } | { readonly code: SqlState };

function proceed(draft: PostgresDraft, connection: string): void {
  let said: Phrase = '';
  for (;;) {
    const session = sessionIn(draft, connection);
    const running = session.running as RunningQuery;
    const [statement, ...statements] = running.statements;
    if (!statement) {
      finish(draft, connection, null, said);
      return;
    }
    const outcome = execute(draft, connection, statement);
    if ('code' in outcome) {
      fail(draft, connection);
      finish(draft, connection, outcome.code, `ERROR ${outcome.code}`);
      return;
    }
    const now = sessionIn(draft, connection);
    if ('waitsFor' in outcome) {
      keep(draft, connection, { ...now, running: { ...running, waitsFor: outcome.waitsFor } });
      draft.database = { ...draft.database, queue: [...draft.database.queue, connection] };
      startWaiting(draft, connection);
      return;
    }
    const { rows, value, token = running.token } = outcome;
    said = outcome.said;
    const results = [...running.results, { rows, value }];
    keep(draft, connection, { ...now, running: { ...running, statements, results, waitsFor: null, token } });
  }
}

function finish(draft: PostgresDraft, connection: string, code: SqlState | null, said: Phrase): void {
  if (sessionIn(draft, connection).transaction?.explicit === false) commit(draft, connection);
  const { running, gone, ...session } = sessionIn(draft, connection);
  const { tag, results, token } = running as RunningQuery;
  if (gone) {
    forget(draft, connection);
    return;
  }
  const locks = session.locks.map((lock) => noteGranted(draft, session.client, lock, token));
  const body = { tag, connection, code, results: code === null ? results : [] };
  draft.commands.push({ do: 'send', to: session.client, name: said, body });
  keep(draft, connection, { ...session, gone, locks, running: null });
  if (session.transaction !== null || locks.length > 0) startIdling(draft, connection);
}

/** Runs the waiting statements whose lock is free. Each may free more locks. */
function serveQueue(draft: PostgresDraft): void {
  for (;;) {
    const { queue, sessions } = draft.database;
    const next = queue.find((name) => !heldByOther(draft, name, sessions[name]?.running?.waitsFor ?? ''));
    if (next === undefined) return;
    draft.database = { ...draft.database, queue: queue.filter((name) => name !== next) };
    draft.commands.push({ do: 'cancelTimer', key: deadlockKey(next) });
    proceed(draft, next);
  }
}

// ---- one statement ------------------------------------------------------------------------------------------------

function execute(draft: PostgresDraft, connection: string, statement: PostgresStatement): StatementOutcome {
  const { transaction } = sessionIn(draft, connection);
  switch (statement.run) {
    case 'begin':
      if (transaction?.failed) return { code: '25P02' };
      inTransaction(draft, connection, { ...(transaction ?? IMPLICIT), explicit: true });
      return done('BEGIN', 0, 'BEGIN');
    case 'commit':
      // After an error, COMMIT is a ROLLBACK, and its answer says so.
      if (transaction?.failed) return execute(draft, connection, { run: 'rollback' });
      commit(draft, connection);
      return done('COMMIT', 0, 'COMMIT');
    case 'rollback':
      leaveTransaction(draft, connection, null);
      return done('ROLLBACK', 0, 'ROLLBACK');
  }
  if (transaction?.failed) return { code: '25P02' };
  if (transaction === null) inTransaction(draft, connection, IMPLICIT);
  switch (statement.run) {
    case 'ping':
      return done('1', 1);
    case 'select': {
      const row = rowSeen(draft, connection, statement.row);
      noteAccess(draft, connection, 'read', true, row.n);
      return done((wording) => `n = ${counted(row.n, wording)}`, 1, row);
    }
    case 'select for update': {
      const item = `row ${statement.row}`;
      if (heldByOther(draft, connection, item)) {
        if (statement.whenLocked === 'skip-locked') return done('0 rows');
        return statement.whenLocked === 'nowait' ? { code: '55P03' } : { waitsFor: item };
      }
      take(draft, connection, item, statement.as, 'transaction');
      const row = rowSeen(draft, connection, statement.row);
      return done((wording) => `n = ${counted(row.n, wording)}`, 1, row);
    }
    case 'update':
      return update(draft, connection, statement);
    case 'raise version': {
      const item = `row ${statement.row}`;
      if (heldByOther(draft, connection, item)) return { waitsFor: item };
      take(draft, connection, item, null, 'transaction');
      const row = rowSeen(draft, connection, statement.row);
      const version = row.version + 1;
      stage(draft, connection, statement.row, { ...row, version });
      return { ...done((wording) => `token ${wording.token(version)}`, 1, version), token: version };
    }
    case 'nextval': {
      const { database } = draft;
      const token = database.data.sequence + 1;
      draft.database = { ...database, data: { ...database.data, sequence: token } };
      inTransaction(draft, connection, { ...openIn(draft, connection), drew: true });
      return { ...done((wording) => `token ${wording.token(token)}`, 1, token), token };
    }
    case 'insert':
      return insert(draft, connection, statement);
    case 'find': {
      const value = keySeen(draft, connection, statement.key);
      return value === undefined ? done('0 rows') : done(`found ${value}`, 1, value);
    }
    case 'lock': {
      const item = `advisory ${statement.key}`;
      if (heldByOther(draft, connection, item)) return statement.waits ? { waitsFor: item } : done('f', 1, false);
      take(draft, connection, item, statement.key, statement.scope);
      return done(statement.waits ? 'locked' : 't', 1, true);
    }
    case 'unlock':
      return unlock(draft, connection, `advisory ${statement.key}`);
    case 'take lease':
    case 'renew lease':
    case 'clear lease':
    case 'read lease': {
      const { client } = sessionIn(draft, connection);
      const { leases, notes, ...outcome } = executeOnLeases(
        draft.database.data.leases ?? {},
        client,
        statement,
        draft.now,
      );
      commitLeases(draft, leases, notes);
      return outcome;
    }
  }
}

/**
 * The condition is checked twice: when the statement begins, and again when the row is locked. If only the second check
 * fails, the row stays locked although nothing was updated.
 */
function update(
  draft: PostgresDraft,
  connection: string,
  statement: PostgresStatement & { readonly run: 'update' },
): StatementOutcome {
  const { row: id, to, where, by } = statement;
  const item = `row ${id}`;
  const waited = sessionIn(draft, connection).running?.waitsFor === item;
  const refused = (row: PostgresRow): StatementOutcome => {
    noteAccess(draft, connection, 'write', false, to === 'n + 1' ? row.n + 1 : to);
    return done('UPDATE 0');
  };
  const before = rowSeen(draft, connection, id);
  if (!waited && !fits(before, where)) return refused(before);
  if (heldByOther(draft, connection, item)) return { waitsFor: item };
  take(draft, connection, item, null, 'transaction');
  const row = rowSeen(draft, connection, id);
  if (!fits(row, where)) return refused(row);
  const n = to === 'n + 1' ? row.n + 1 : to;
  stage(draft, connection, id, { n, version: row.version + (where?.column === 'version' ? 1 : 0), by: by ?? row.by });
  countWrite(draft, connection, n);
  return done('UPDATE 1', 1, n);
}

function fits(row: PostgresRow, where: Where | null): boolean {
  return where === null || row[where.column] === where.is;
}

/**
 * If another transaction is inserting the same key, wait until it ends; only then is it certain whether the key exists.
 */
function insert(
  draft: PostgresDraft,
  connection: string,
  statement: PostgresStatement & { readonly run: 'insert' },
): StatementOutcome {
  const { key, value, counts } = statement;
  const item = `key ${key}`;
  if (keySeen(draft, connection, key) !== undefined) {
    if (counts) noteAccess(draft, connection, 'write', false, 1);
    return { code: '23505' };
  }
  if (heldByOther(draft, connection, item)) return { waitsFor: item };
  take(draft, connection, item, null, 'transaction');
  const last = sessionIn(draft, connection).running?.results.at(-1)?.value ?? null;
  const open = openIn(draft, connection);
  inTransaction(draft, connection, { ...open, keys: withRow(open.keys, key, value === 'n' ? last : value) });
  if (counts) countWrite(draft, connection, 1);
  return done('INSERT 0 1', 1);
}

function unlock(draft: PostgresDraft, connection: string, item: string): StatementOutcome {
  const session = sessionIn(draft, connection);
  const lock = session.locks.find((one) => one.item === item);
  if (!lock || lock.bySession === 0) return done('f', 1, false);
  const less = { ...lock, bySession: lock.bySession - 1 };
  if (isHeld(less)) keep(draft, connection, { ...session, locks: withLock(session.locks, less) });
  else {
    keep(draft, connection, { ...session, locks: session.locks.filter((one) => one !== lock) });
    noteFreed(draft, session, lock, session.client);
  }
  return done('t', 1, true);
}

function done(said: Phrase, rows = 0, value: Json = null): Done {
  return { rows, value, said };
}
