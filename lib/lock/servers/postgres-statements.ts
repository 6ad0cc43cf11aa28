// The messages between PostgreSQL and its clients: a request with one or more statements, and an answer with a result
// for each. As in PostgreSQL's simple query protocol, the statements of one message form a transaction, unless they
// open one themselves. The client chooses the name of a `connection`. Left out: logging in, and portals.
import type { Ask } from '../client/conversation.ts';
import { FOREVER } from '../model/time.ts';
import { counted } from '../model/words.ts';
import type { Instant, Json, Ms, NodeId, Phrase, Wording } from '../types/index.ts';

export const POSTGRES: NodeId = 'postgres';
/** The row with the protected number, if that is in the database. */
export const ROW = 'number';

/** What FOR UPDATE does if another transaction has locked the row. */
type WhenLocked = 'wait' | 'nowait' | 'skip-locked';
export type Where = { readonly column: 'n' | 'version'; readonly is: number };

/** `as` is the name of the lock in events; the database itself only locks rows. With `named`, the text shows it. */
export type PostgresStatement =
  | { readonly run: 'begin' | 'commit' | 'rollback' | 'ping' }
  | { readonly run: 'select'; readonly row: string }
  | {
      readonly run: 'select for update';
      readonly row: string;
      readonly as: string;
      readonly whenLocked: WhenLocked;
      readonly named?: true;
    }
  | {
      readonly run: 'update';
      readonly row: string;
      /** A number, or one more than the present value. */
      readonly to: number | 'n + 1';
      readonly where: Where | null;
      /** Stored in the row, so that a client can check whether an update was its own. */
      readonly by: string | null;
    }
  /** Raises a version column; a rollback sets it back. */
  | { readonly run: 'raise version'; readonly row: string }
  /** Takes a number from a sequence; a rollback does not take it back. */
  | { readonly run: 'nextval' }
  | {
      readonly run: 'insert';
      readonly key: string;
      /** 'n' is the result of the statement before. */
      readonly value: string | 'n';
      /** For events: is the row the effect itself, and not only a record of it? */
      readonly counts: boolean;
    }
  | { readonly run: 'find'; readonly key: string }
  | { readonly run: 'lock'; readonly key: string; readonly scope: LockScope; readonly waits: boolean }
  | { readonly run: 'unlock'; readonly key: string }
  | LeaseStatement;

/** A statement on the table of lease rows. `now` is the client's time; null stands for the database's `now()`. */
export type LeaseStatement =
  | {
      readonly run: 'take lease' | 'renew lease';
      readonly key: string;
      readonly owner: string;
      readonly ttl: Ms;
      readonly now: Instant | null;
    }
  /** Without `owner`, it clears the lease of any client. */
  | { readonly run: 'clear lease'; readonly key: string; readonly owner: string | null }
  | { readonly run: 'read lease'; readonly key: string };

/** An advisory lock ends with its transaction or with its session. */
export type LockScope = 'transaction' | 'session';

/**
 * A query with `opens` creates the connection if necessary; without, it fails on an unknown connection. 'close' cancels
 * a running statement and ends the session; with `early`, it may have overtaken a query with `opens`.
 */
export type PostgresRequest = { readonly tag: string | null; readonly connection: string } & (
  | { readonly command: 'query'; readonly opens: boolean; readonly statements: readonly PostgresStatement[] }
  | { readonly command: 'close'; readonly early: boolean }
);

/**
 * SQLSTATEs, in this order: unique violation, lock not available, transaction has failed, transaction was idle for too
 * long, session was idle for too long, no such connection, deadlock detected, terminated by an administrator.
 */
export type SqlState = '23505' | '55P03' | '25P02' | '25P03' | '57P05' | '08003' | '40P01' | '57P01';

export type PostgresRow = { readonly n: number; readonly version: number; readonly by: string | null };
/** `rows` is the row count; `value` depends on the statement. */
export type StatementResult = { readonly rows: number; readonly value: Json };
/** `results` has one result for each statement, or none if a statement failed. */
export type PostgresReply = {
  readonly tag: string | null;
  readonly connection: string;
  readonly code: SqlState | null;
  readonly results: readonly StatementResult[];
};

/** `anew`: the client has closed its earlier connection. */
export function query(connection: string, statements: readonly PostgresStatement[], opens: boolean, anew = false): Ask {
  const name: Phrase = (wording) => statements.map((statement) => sqlOf(statement, wording)).join('; ');
  const body = { connection, command: 'query', opens, statements: statements as Json };
  return { to: POSTGRES, name, body, ...(anew ? { anew } : {}) };
}

/** A CancelRequest has its own connection, so it arrives even if the other one is broken. */
export function close(connection: string, early: boolean): Ask {
  return { to: POSTGRES, name: 'cancel, close', body: { connection, command: 'close', early }, anew: true };
}

/** The statement as short SQL, without `WHERE id = …`. */
function sqlOf(statement: PostgresStatement, wording: Wording): string {
  switch (statement.run) {
    case 'begin':
      return 'BEGIN';
    case 'commit':
      return 'COMMIT';
    case 'rollback':
      return 'ROLLBACK';
    case 'ping':
      return 'SELECT 1';
    case 'select':
      return 'SELECT n FROM t';
    case 'select for update': {
      const how = { wait: '', nowait: ' NOWAIT', 'skip-locked': ' SKIP LOCKED' }[statement.whenLocked];
      return `SELECT n FROM t${statement.named ? ` WHERE id = '${statement.as}'` : ''} FOR UPDATE${how}`;
    }
    case 'update': {
      const { to, where } = statement;
      const version = where?.column === 'version' ? ', version = version + 1' : '';
      const value = to === 'n + 1' ? `n + ${counted(1, wording)}` : counted(to, wording);
      const expected = where?.column === 'n' ? counted(where.is, wording) : where?.is;
      return `UPDATE t SET n = ${value}${version}${where ? ` WHERE ${where.column} = ${expected}` : ''}`;
    }
    case 'raise version':
      return 'UPDATE t SET version = version + 1';
    case 'nextval':
      return "SELECT nextval('fence')";
    case 'insert':
      return `INSERT INTO keys VALUES (${statement.key})`;
    case 'find':
      return `SELECT FROM keys WHERE key = ${statement.key}`;
    case 'lock': {
      const { key, scope, waits } = statement;
      return `SELECT pg_${waits ? '' : 'try_'}advisory_${scope === 'transaction' ? 'xact_' : ''}lock(hashtext('${key}'))`;
    }
    case 'unlock':
      return `SELECT pg_advisory_unlock(hashtext('${statement.key}'))`;
    case 'take lease': {
      const { key, owner, ttl, now } = statement;
      if (ttl >= FOREVER) return `UPDATE ${key} SET owner = ${owner} WHERE owner IS NULL`;
      return `UPDATE ${key} SET owner = ${owner}, expires = ${nowOf(now)} + ${ttl} WHERE expires <= ${nowOf(now)}`;
    }
    case 'renew lease': {
      const { key, owner, ttl, now } = statement;
      return `UPDATE ${key} SET expires = ${nowOf(now)} + ${ttl} WHERE owner = ${owner}`;
    }
    case 'clear lease': {
      const { key, owner } = statement;
      return `UPDATE ${key} SET owner = NULL${owner === null ? '' : ` WHERE owner = ${owner}`}`;
    }
    case 'read lease':
      return `SELECT owner FROM ${statement.key}`;
  }
}

/** Never the time itself, since a name must be the same whenever the message is sent. */
function nowOf(now: Instant | null): string {
  return now === null ? 'now()' : ':now';
}
