// Temporary databases for the tests of migrations, and checks of what they hold.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, expect } from 'vitest';
import { root } from '#lib/node/install/installation.mjs';
import { fillFile } from '../fill-tables.fixture.ts';
import { type Migration, migrate, readMigrations } from './apply-migrations.ts';

export const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-apply-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

export const all = readMigrations();
export const namesOf = (migrations: readonly Migration[]) => migrations.map(({ name }) => name);
let files = 0;

/** Creates a database with these migrations and a user who has a row in every table. */
export async function databaseAfter(migrations: readonly Migration[]): Promise<string> {
  files += 1;
  const file = path.join(folder, String(files), 'site.db');
  mkdirSync(path.dirname(file));
  await migrate(file, migrations);
  query(file, "INSERT INTO User (id, name) VALUES ('ada', 'Ada')");
  const db = new Sqlite(file);
  expect(fillFile(db, 'ada')).toBeGreaterThanOrEqual(6);
  db.close();
  // The site uses this mode.
  query(file, 'PRAGMA journal_mode = WAL');
  return file;
}

export const run = (command: string, ...args: string[]) => {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: root, encoding: 'utf8' });
  return { status, stdout, stderr };
};

export function query(file: string, sql: string): unknown[] {
  const db = new Sqlite(file, { timeout: 5_000 });
  const statement = db.prepare(sql);
  const rows = statement.reader ? statement.all() : [statement.run()];
  db.close();
  return rows;
}

/** Without Clock, which held nothing of a learner and is gone. */
const tablesIn = (file: string) =>
  query(
    file,
    "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT IN ('_prisma_migrations', 'Clock')",
  ) as {
    name: string;
  }[];
export const rowsIn = (file: string) =>
  Object.fromEntries(tablesIn(file).map(({ name }) => [name, query(file, `SELECT * FROM "${name}"`)]));
export const columnsIn = (file: string) =>
  query(
    file,
    `SELECT t.name || '.' || c.name AS name, c.type, c."notnull", c.dflt_value, c.pk
    FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' ORDER BY 1`,
  );
export const appliedTo = (file: string) =>
  (query(file, 'SELECT migration_name AS name FROM _prisma_migrations ORDER BY 1') as { name: string }[]).map(
    ({ name }) => name,
  );

/** The file is up to date, has all its earlier rows, and only its lock file beside it. */
export function expectWhole(file: string, before: ReturnType<typeof rowsIn>): void {
  expect(appliedTo(file)).toEqual(namesOf(all));
  const after = rowsIn(file);
  // Later migrations add rows to this table.
  expect({ ...after, RuleChange: after.RuleChange?.slice(0, before.RuleChange?.length) }).toMatchObject(before);
  expect(query(file, 'PRAGMA foreign_key_check')).toEqual([]);
  expect(query(file, 'PRAGMA integrity_check')).toEqual([{ integrity_check: 'ok' }]);
  expect(readdirSync(path.dirname(file))).toEqual(['site.db', 'site.db.lock']);
}
