// An exercise's tables in a real PostgreSQL. A third connection looks at them, because a query in a session would
// change that session's snapshot and its conflicts.
import type pg from 'pg';
import { type SqlExercise, type SqlSession, sqlSessions } from '#lib/code/sql/exercise.ts';
import type { RecordedRow, RecordedValue, SqlTable, SqlVerdict } from '#lib/code/sql/record.ts';
import { connectPostgres } from '../servers/postgres.ts';

export type ExerciseDatabase = Awaited<ReturnType<typeof openDatabase>>;

type Row = Readonly<Record<string, RecordedValue>>;
type Write = { readonly by: SqlSession; readonly xid: string; readonly table: string; readonly row: Row };

/** pgrowlocks shows who holds each row. No query shows uncommitted rows, so a trigger reports them. */
const instruments = `CREATE SCHEMA tools; CREATE EXTENSION pgrowlocks SCHEMA tools;
  CREATE FUNCTION tools.report_write() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE NOTICE '%', json_build_object('xid', pg_current_xact_id(), 'table', TG_TABLE_NAME, 'row', NEW);
    RETURN NULL;
  END $$`;

const listTables = `SELECT table_name AS name, array_agg(column_name::text ORDER BY ordinal_position) AS columns
  FROM information_schema.columns WHERE table_schema = 'public' GROUP BY 1 ORDER BY table_name::regclass`;

const readRows = (table: string): string => `SELECT '${table}' AS table, to_json(t) AS row, pids
  FROM ${table} t LEFT JOIN tools.pgrowlocks('${table}') ON locked_row = t.ctid`;

export async function openDatabase(port: number) {
  const monitor = await connectPostgres(port);
  await monitor.query(instruments);
  let tables: readonly Omit<SqlTable, 'rows'>[] = [];
  let writes: Write[] = [];

  async function connect(by: SqlSession): Promise<{ client: pg.Client; pid: number }> {
    const client = await connectPostgres(port);
    client.on('notice', ({ severity, message = '' }) => {
      if (severity === 'NOTICE') writes.push({ by, ...JSON.parse(message) });
    });
    // sessions.ts decides which session looks for a deadlock.
    await client.query("SET deadlock_timeout = '1h'");
    return { client, pid: (await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid };
  }
  const connections = { A: await connect('A'), B: await connect('B') };

  async function uncommittedWrites(): Promise<readonly Write[]> {
    if (writes.length === 0) return writes;
    const open = "SELECT xid FROM unnest($1::xid8[]) AS xid WHERE pg_xact_status(xid) = 'in progress'";
    const { rows } = await monitor.query(open, [writes.map(({ xid }) => xid)]);
    writes = writes.filter((write) => rows.some(({ xid }) => xid === write.xid));
    return writes;
  }

  return {
    clientOf: (session: SqlSession): pg.Client => connections[session].client,

    async create(schema: string, source: string): Promise<void> {
      const shown = /^\/\*(.*?)\*\//s.exec(source)?.[1] ?? '';
      await monitor.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${schema}; ${shown}`);
      tables = (await monitor.query(listTables)).rows;
      for (const { name } of tables) {
        await monitor.query(`CREATE TRIGGER report AFTER INSERT OR UPDATE ON ${name}
          FOR EACH ROW EXECUTE FUNCTION tools.report_write()`);
      }
    },

    async reset({ rows }: SqlExercise): Promise<void> {
      await monitor.query(`${tables.map(({ name }) => `DELETE FROM ${name};`).join('')}${rows}`);
      writes = [];
    },

    async isBlocked(session: SqlSession): Promise<boolean> {
      const text = 'SELECT cardinality(pg_blocking_pids($1)) > 0 AS waits';
      return (await monitor.query({ name: 'blocked', text, values: [connections[session].pid] })).rows[0].waits;
    },

    async readTables(): Promise<readonly SqlTable[]> {
      const pending = await uncommittedWrites();
      const stored = await monitor.query<{ table: string; row: Row; pids: number[] | null }>(
        tables.map(({ name }) => readRows(name)).join(' UNION ALL '),
      );
      return tables.map(({ name, columns }) => {
        const rows = new Map<string, RecordedRow>();
        for (const { row, pids } of stored.rows.filter(({ table }) => table === name)) {
          const committed = Object.values(row);
          const lockedBy = sqlSessions.filter((session) => pids?.includes(connections[session].pid));
          rows.set(String(committed[0]), { committed, pending: null, lockedBy });
        }
        for (const { by, row } of pending.filter(({ table }) => table === name)) {
          const values = Object.values(row);
          const { committed = null, lockedBy = [] } = rows.get(String(values[0])) ?? {};
          rows.set(String(values[0]), { committed, pending: { by, values }, lockedBy });
        }
        return { name, columns, rows: [...rows.keys()].sort().map((key) => rows.get(key)!) };
      });
    },

    async check({ check }: SqlExercise, answers: readonly string[]): Promise<SqlVerdict> {
      const calls = "WITH calls (session, answer) AS (VALUES ('A', $1), ('B', $2))";
      return (await monitor.query(`${calls} ${check}`, [...answers])).rows[0];
    },

    async close(): Promise<void> {
      await Promise.all([monitor.end(), connections.A.client.end(), connections.B.client.end()]);
    },
  };
}
