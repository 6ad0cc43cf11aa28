// Brings a database up to date: applies the missing files of prisma/migrations, all in one transaction. The table
// `_prisma_migrations` records what was applied, in Prisma's own format, so that Prisma's tools and earlier releases
// can read it.
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type Sqlite from 'better-sqlite3';
import { root } from '#lib/node/install/installation.mjs';
import { storedTime } from '../sql.ts';
import { codeOfError } from './advice.ts';
import { isDamage, openExclusive, readDatabase } from './connections.ts';
import { lockFileOf, withLockFile } from './lock-file.ts';
import { copyOf, isDamaged, makeCopy, removeCopy, restore } from './safety-copy.ts';
import { UserError } from './user-error.ts';

const busyTimeoutMs = 5_000;

const recordTable = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
    "id"                    TEXT PRIMARY KEY NOT NULL,
    "checksum"              TEXT NOT NULL,
    "finished_at"           DATETIME,
    "migration_name"        TEXT NOT NULL,
    "logs"                  TEXT,
    "rolled_back_at"        DATETIME,
    "started_at"            DATETIME NOT NULL DEFAULT current_timestamp,
    "applied_steps_count"   INTEGER UNSIGNED NOT NULL DEFAULT 0
);`;

/**
 * One migration was edited after some databases had applied it. By the checksum of its earlier text, this is the SQL
 * that those databases still need.
 */
const corrections: Readonly<Record<string, string>> = {
  '4cc87712b3ad98f1e972a3b9afbb01976a633df0941b36b650d2becccd098a69': `ALTER TABLE "Plan" ADD COLUMN "kept" TEXT NOT NULL DEFAULT '[]'`,
};

export type Migration = { readonly name: string; readonly sql: string; readonly checksum: string };

/** In the order in which they are applied. */
export function readMigrations(folder = path.join(root, 'prisma', 'migrations')): readonly Migration[] {
  const entries = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return entries
    .map(({ name }) => name)
    .sort()
    .map((name) => {
      const sql = readFileSync(path.join(folder, name, 'migration.sql'), 'utf8');
      return { name, sql, checksum: createHash('sha256').update(sql).digest('hex') };
    });
}

type Applied = { readonly migration_name: string; readonly checksum: string; readonly finished_at: string | null };
type Difference = { readonly unfinished?: string; readonly unknown: string[]; readonly missing: Migration[] };

/** Compares what a database has applied with the migrations that there are. */
function compare(db: Sqlite.Database, migrations: readonly Migration[]): Difference {
  const tables = db.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all();
  if (tables.length > 0 && !tables.includes('_prisma_migrations')) {
    throw new UserError(
      `${db.name} belongs to another program: none of its tables is Fencepost's. Set DATABASE_URL to another file.`,
    );
  }
  const rows = tables.length
    ? db.prepare<[], Applied>('SELECT * FROM _prisma_migrations WHERE rolled_back_at IS NULL').all()
    : [];
  const checksums = new Map(rows.map((row) => [row.migration_name, row.checksum]));
  const names = new Set(migrations.map(({ name }) => name));
  return {
    unfinished: rows.find((row) => row.finished_at === null)?.migration_name,
    unknown: [...checksums.keys()].filter((name) => !names.has(name)),
    missing: migrations.flatMap((migration) => {
      if (!checksums.has(migration.name)) return [migration];
      const sql = corrections[checksums.get(migration.name) ?? ''];
      return sql ? [{ ...migration, sql }] : [];
    }),
  };
}

async function applyMissing(file: string, migrations: readonly Migration[]): Promise<string[]> {
  const db = openExclusive(file);
  try {
    const { unfinished, missing } = compare(db, migrations);
    if (unfinished) {
      throw new UserError(
        `An earlier release was stopped within the migration ${unfinished}, and the copy made before it is gone or damaged. Put a backup in the place of ${file}.`,
      );
    }
    if (db.pragma('page_count', { simple: true }) !== 0) await makeCopy(db, copyOf(file));
    applyAll(db, missing);
    return missing.map(({ name }) => name);
  } finally {
    db.close();
  }
}

export function applyAll(db: Sqlite.Database, migrations: readonly Migration[]): void {
  // SQLite rebuilds a table by deleting the old one, which would delete all rows that refer to it. This setting has no
  // effect inside a transaction.
  db.pragma('foreign_keys = OFF');
  db.exec('BEGIN');
  try {
    const countOrphans = (): number => (db.pragma('foreign_key_check') as unknown[]).length;
    const orphansBefore = countOrphans();
    db.exec(recordTable);
    for (const migration of migrations) apply(db, migration);
    if (countOrphans() > orphansBefore) throw new UserError('A migration would leave rows that refer to nothing.');
    db.exec('COMMIT');
  } catch (error) {
    // Some errors, such as a full disk, have rolled back already.
    if (db.inTransaction) db.exec('ROLLBACK');
    removeCopy(copyOf(db.name));
    throw error;
  }
}

function apply(db: Sqlite.Database, { name, sql, checksum }: Migration): void {
  const startedAt = storedTime(Date.now());
  try {
    db.exec(sql);
  } catch (error) {
    const reason = new UserError(`The migration ${name} cannot be applied: ${(error as Error).message}.`);
    throw Object.assign(reason, { code: codeOfError(error) });
  }
  db.prepare('DELETE FROM _prisma_migrations WHERE migration_name = ?').run(name);
  db.prepare(
    `INSERT INTO _prisma_migrations (id, checksum, finished_at, migration_name, started_at, applied_steps_count)
    VALUES (?, ?, ?, ?, ?, 1)`,
  ).run(randomUUID(), checksum, storedTime(Date.now()), name, startedAt);
}

const damagedBeside = (file: string): UserError =>
  new UserError(`${file} is damaged. Put ${copyOf(file)} in its place.`);

export function warnOfNewer(database: string, unknown: readonly string[]): void {
  if (unknown.length === 0) return;
  console.error(
    `${database} was last used by a newer release (${unknown.join(', ')}). If something fails, update Fencepost.`,
  );
}

async function bringUpToDate(file: string, migrations: readonly Migration[]): Promise<string[]> {
  const copy = copyOf(file);
  const { unfinished, missing, unknown } = readDatabase(file, (db) => compare(db, migrations));
  if (unfinished && existsSync(copy) && !isDamaged(copy, file)) await restore(copy, file);
  // An interrupted start has left a copy. It may be the only whole one, even if no migration is missing.
  if (existsSync(copy) && isDamaged(file, copy)) throw damagedBeside(file);
  const applied = unfinished || missing.length > 0 ? await applyMissing(file, migrations) : [];
  removeCopy(copy);
  warnOfNewer(file, unknown);
  return applied;
}

/** Returns the names of the migrations that it applied. When it throws, the database is as it was. */
export async function migrate(file: string, migrations = readMigrations()): Promise<string[]> {
  const giveUpAt = Date.now() + busyTimeoutMs;
  for (;;) {
    try {
      // The database's own lock ends with each connection, and does not protect the copy.
      return await withLockFile(lockFileOf(file), () => bringUpToDate(file, migrations));
    } catch (error) {
      if (isDamage(error) && existsSync(copyOf(file))) throw damagedBeside(file);
      // Another process may be migrating the file. Compare again when it has finished.
      if (!codeOfError(error).startsWith('SQLITE_BUSY') || Date.now() > giveUpAt) throw error;
      await sleep(50 + Math.random() * 100);
    }
  }
}
