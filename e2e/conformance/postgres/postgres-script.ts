// Random scripts for PostgreSQL on three connections. Each step has its SQL for the real server and its statements for
// the simulated one. There are few rows, keys and advisory locks, so the connections often compete for one.
import * as fc from 'fast-check';
import { FOREVER, type postgres } from '#lib/lock/index.ts';

export type Statement = postgres.PostgresStatement;
/** What a client can do on its connection: `vanish` closes the socket, and `terminate` is pg_terminate_backend. */
export type Act =
  { readonly act: 'say'; readonly statements: readonly Statement[] } | { readonly act: 'vanish' | 'terminate' };
export type Step = { readonly who: number } & Act;

export const CONNECTIONS = 3;
export const say = (...statements: readonly Statement[]): Act => ({ act: 'say', statements });

/** Row b is there so that a connection can hold more than the others ask for. */
const row = fc.constantFrom('a', 'a', 'a', 'b');
const key = fc.constantFrom('k', 'k', 'k', 'l');
const number = fc.constantFrom('1', '1', '1', '2');
const small = fc.integer({ min: 0, max: 3 });

const where = fc.oneof(
  fc.constant(null),
  fc.record({ column: fc.constantFrom('n' as const, 'version' as const), is: fc.integer({ min: 0, max: 1 }) }),
);
const update = fc
  .record({ row, to: fc.oneof(small, fc.constant('n + 1' as const)), where })
  .map((one): Statement => ({ run: 'update', ...one, by: null }));
const insert = fc
  .record({ key, value: fc.constantFrom('x', 'y') })
  .map((one): Statement => ({ run: 'insert', ...one, counts: false }));

const act: fc.Arbitrary<Act> = fc.oneof(
  { weight: 5, arbitrary: fc.constant(say({ run: 'begin' })) },
  { weight: 4, arbitrary: fc.constant(say({ run: 'commit' })) },
  { weight: 3, arbitrary: fc.constant(say({ run: 'rollback' })) },
  { weight: 2, arbitrary: row.map((id) => say({ run: 'select', row: id })) },
  {
    weight: 8,
    arbitrary: fc
      .record({
        row,
        whenLocked: fc.constantFrom('wait' as const, 'wait' as const, 'nowait' as const, 'skip-locked' as const),
      })
      .map((one) => say({ run: 'select for update', as: one.row, ...one })),
  },
  { weight: 8, arbitrary: update.map((one) => say(one)) },
  { weight: 1, arbitrary: row.map((id) => say({ run: 'raise version', row: id })) },
  { weight: 1, arbitrary: fc.constant(say({ run: 'nextval' })) },
  { weight: 5, arbitrary: insert.map((one) => say(one)) },
  // One message and so one transaction, like an idempotency key with its effect.
  {
    weight: 2,
    arbitrary: fc
      .record({ row, key })
      .map((one) =>
        say(
          { run: 'update', row: one.row, to: 'n + 1', where: null, by: null },
          { run: 'insert', key: one.key, value: 'x', counts: false },
        ),
      ),
  },
  { weight: 2, arbitrary: key.map((one) => say({ run: 'find', key: one })) },
  {
    weight: 8,
    arbitrary: fc
      .record({ key: number, scope: fc.constantFrom('session' as const, 'transaction' as const), waits: fc.boolean() })
      .map((one) => say({ run: 'lock', ...one })),
  },
  { weight: 4, arbitrary: number.map((one) => say({ run: 'unlock', key: one })) },
  { weight: 1, arbitrary: fc.constant<Act>({ act: 'vanish' }) },
  { weight: 1, arbitrary: fc.constant<Act>({ act: 'terminate' }) },
);

const steps = fc.array(
  fc.record({ who: fc.integer({ min: 0, max: CONNECTIONS - 1 }), act }).map(({ who, act: done }) => ({ who, ...done })),
  { minLength: 8, maxLength: 20, size: 'max' },
);

/** Most scripts begin with a lock or a transaction that the other connections will run into. */
const openings: readonly (readonly Step[])[] = [
  [],
  [0, 1, 2].map((who) => ({ who, ...say({ run: 'begin' }) })),
  [
    { who: 0, ...say({ run: 'begin' }) },
    { who: 0, ...say({ run: 'select for update', row: 'a', as: 'a', whenLocked: 'wait' }) },
    { who: 1, ...say({ run: 'begin' }) },
  ],
  [
    { who: 0, ...say({ run: 'begin' }) },
    { who: 0, ...say({ run: 'insert', key: 'k', value: 'x', counts: false }) },
  ],
  [
    { who: 0, ...say({ run: 'lock', key: '1', scope: 'session', waits: true }) },
    { who: 2, ...say({ run: 'begin' }) },
  ],
];
export const scripts: fc.Arbitrary<readonly Step[]> = fc
  .tuple(fc.constantFrom(...openings), steps)
  .map(([opening, rest]) => [...opening, ...rest]);

export const tables = `
  CREATE TABLE t (id text PRIMARY KEY, n int NOT NULL, version int NOT NULL, by text);
  CREATE TABLE keys (key text PRIMARY KEY, value text);
  CREATE TABLE locks (id text PRIMARY KEY, owner text, expires_at timestamptz, token int NOT NULL);
  CREATE SEQUENCE fence`;
export const afresh = `
  DELETE FROM t; DELETE FROM keys; DELETE FROM locks; ALTER SEQUENCE fence RESTART;
  INSERT INTO locks VALUES ('k', NULL, NULL, 0), ('l', NULL, NULL, 0);
  INSERT INTO t VALUES ('a', 0, 0, NULL), ('b', 0, 0, NULL)`;

/** Written from PostgreSQL's documentation, not from the names that the simulated server uses. */
export function sqlOf(statement: Statement): string {
  const at = (id: string) => `WHERE id = '${id}'`;
  switch (statement.run) {
    case 'begin':
    case 'commit':
    case 'rollback':
      return statement.run.toUpperCase();
    case 'ping':
      return 'SELECT 1';
    case 'select':
      return `SELECT n, version, by FROM t ${at(statement.row)}`;
    case 'select for update': {
      const how = { wait: '', nowait: 'NOWAIT', 'skip-locked': 'SKIP LOCKED' }[statement.whenLocked];
      return `SELECT n, version, by FROM t ${at(statement.row)} FOR UPDATE ${how}`;
    }
    case 'update': {
      const { row: id, to, where: condition } = statement;
      const version = condition?.column === 'version' ? ', version = version + 1' : '';
      const and = condition ? ` AND ${condition.column} = ${condition.is}` : '';
      return `UPDATE t SET n = ${to}${version} ${at(id)}${and} RETURNING n AS value`;
    }
    case 'raise version':
      return `UPDATE t SET version = version + 1 ${at(statement.row)} RETURNING version AS value`;
    case 'nextval':
      return "SELECT nextval('fence')::int AS value";
    case 'insert':
      return `INSERT INTO keys VALUES ('${statement.key}', '${statement.value}')`;
    case 'find':
      return `SELECT value FROM keys WHERE key = '${statement.key}'`;
    case 'lock': {
      const xact = statement.scope === 'transaction' ? 'xact_' : '';
      return statement.waits
        ? `SELECT true AS value FROM pg_advisory_${xact}lock(${statement.key})`
        : `SELECT pg_try_advisory_${xact}lock(${statement.key}) AS value`;
    }
    case 'unlock':
      return `SELECT pg_advisory_unlock(${statement.key}) AS value`;
    case 'take lease':
      return `UPDATE locks SET token = token + 1, owner = '${statement.owner}', expires_at = ${expiryOf(statement)}
        ${at(statement.key)} AND (owner IS NULL OR expires_at <= ${nowOf(statement)}) RETURNING token AS value`;
    case 'renew lease':
      return `UPDATE locks SET expires_at = ${expiryOf(statement)} ${at(statement.key)} AND owner = '${statement.owner}'`;
    case 'clear lease': {
      const and = statement.owner === null ? '' : ` AND owner = '${statement.owner}'`;
      return `UPDATE locks SET owner = NULL, expires_at = NULL ${at(statement.key)}${and}`;
    }
    case 'read lease':
      return `SELECT json_build_object('owner', owner, 'token', token) AS value FROM locks ${at(statement.key)}`;
  }
}

type Timed = Extract<Statement, { readonly ttl: number }>;

function nowOf({ now }: Timed): string {
  return now === null ? 'now()' : `to_timestamp(0) + interval '${now.$at} ms'`;
}

/** A lease without an end has no expiry, and NULL is never in the past. */
function expiryOf(statement: Timed): string {
  return statement.ttl >= FOREVER ? 'NULL' : `${nowOf(statement)} + interval '${statement.ttl} ms'`;
}
