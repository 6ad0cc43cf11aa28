// Copies a PostgreSQL database into a SQLite file, as it is at one moment. That needs no pg_dump, and the backup can be
// restored to either database.
import fs from 'node:fs';
import Sqlite from 'better-sqlite3';
import type pg from 'pg';
import { applyAll, readMigrations } from '../sqlite/apply-migrations.ts';
import { type BackupSource, backUp } from '../sqlite/backup.ts';
import { UserError } from '../sqlite/user-error.ts';
import { listApplied } from './apply-migrations.ts';
import { withClient } from './clients.ts';
import { nameOf } from './failures.ts';
import { noDatabaseAt } from './prepare.ts';
import { findSecret } from './session-key.ts';
import { asInSqlite } from './statements.ts';

type Table = { readonly name: string; readonly columns: readonly string[]; readonly rowsAtOnce: number };

/** The site's tables in a SQLite file. User is first, since the others refer to it. */
export function tablesOf(db: Sqlite.Database): readonly Table[] {
  const sql = `SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB '[A-Z]*' ORDER BY name <> 'User', name`;
  return (db.prepare(sql).pluck().all() as string[]).map((name) => {
    const columns = db.pragma(`table_info("${name}")`) as { name: string; type: string }[];
    const hasFiles = columns.some(({ type }) => type === 'BLOB');
    return { name, columns: columns.map((column) => column.name), rowsAtOnce: hasFiles ? 5 : 1000 };
  });
}

async function copyTable(
  client: pg.ClientBase,
  db: Sqlite.Database,
  { name, columns, rowsAtOnce }: Table,
): Promise<void> {
  const list = columns.map((column) => `"${column}"`).join();
  const insert = db.prepare(`INSERT INTO "${name}" (${list}) VALUES (${columns.map(() => '?')})`);
  await client.query(`DECLARE copied NO SCROLL CURSOR FOR SELECT ${list} FROM "${name}"`);
  for (let isDone = false; !isDone;) {
    const { rows } = await client.query({
      text: `FETCH ${rowsAtOnce} FROM copied`,
      rowMode: 'array',
      types: asInSqlite,
    });
    for (const row of rows) insert.run(row);
    isDone = rows.length < rowsAtOnce;
  }
  await client.query('CLOSE copied');
}

/** Needs a transaction in which the rows do not change. */
export async function postgresSource(client: pg.ClientBase, url: string): Promise<BackupSource> {
  const last = (await listApplied(client)).at(-1);
  if (!last) throw noDatabaseAt(url);
  const all = readMigrations();
  const migrations = all.slice(0, all.findIndex(({ name }) => name === last) + 1);
  if (migrations.length === 0) {
    throw new UserError(`${nameOf(url)} was last used by a newer release (${last}). Run this command with that one.`);
  }
  async function copyTo(file: string): Promise<void> {
    // Every digit, whatever the server is set to.
    await client.query('SET LOCAL extra_float_digits = 3');
    fs.writeFileSync(file, '', { mode: 0o600 });
    const db = new Sqlite(file);
    try {
      db.pragma('journal_mode = MEMORY');
      applyAll(db, migrations);
      db.exec('BEGIN');
      for (const table of tablesOf(db)) {
        // Migrations add rows too.
        db.exec(`DELETE FROM "${table.name}"`);
        await copyTable(client, db, table);
      }
      // A restore would wait for the leases of these processes (lease.ts).
      db.exec("DELETE FROM Throttle WHERE key LIKE 'process %'; COMMIT");
    } finally {
      db.close();
    }
  }
  const hasUsers = Boolean((await client.query('SELECT 1 FROM "User" LIMIT 1')).rowCount);
  return { name: nameOf(url), secret: await findSecret(client), hasUsers, copyTo };
}

export function backUpPostgres(url: string, file: string): Promise<void> {
  return withClient(url, async (client) => {
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
    await backUp(await postgresSource(client, url), file);
  });
}
