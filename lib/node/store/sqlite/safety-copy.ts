// The copy that lies beside a database while it is migrated.
import { renameSync, rmSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { checkWhole, isDamage, openExclusive, readDatabase } from './connections.ts';
import { makePrivate } from './private-files.ts';

export const copyOf = (file: string): string => `${file}.before-migration`;

export const hasUsers = (db: Sqlite.Database): boolean =>
  (db.pragma('table_info(User)') as unknown[]).length > 0 && db.prepare('SELECT 1 FROM User').get() !== undefined;

/**
 * Checks a database against its copy, or a copy against its database. SQLite's own check accepts a file that was
 * emptied.
 */
export function isDamaged(file: string, other: string): boolean {
  try {
    checkWhole(file);
  } catch (error) {
    if (isDamage(error)) return true;
    throw error;
  }
  return !readDatabase(file, hasUsers) && readDatabase(other, hasUsers);
}

/**
 * Replaces all of a database, or throws. The driver's `backup` also reports success when the target is locked, and if
 * a reader has blocked the commit, it even counts every page. Only a real copy changes the target's schema version.
 */
export async function copyOnto(source: Sqlite.Database, target: string): Promise<void> {
  const version = (): unknown => readDatabase(target, (db) => db.pragma('schema_version', { simple: true }));
  const before = version();
  await source.backup(target);
  if (version() === before) throw new Sqlite.SqliteError(`${target} is in use, so nothing was copied`, 'SQLITE_BUSY');
}

/** Earlier releases migrated without a transaction. If one was stopped halfway, its copy has the whole database. */
export async function restore(copy: string, file: string): Promise<void> {
  openExclusive(file).close();
  const db = new Sqlite(copy);
  await copyOnto(db, file).finally(() => db.close());
  console.log('The last migration was not finished; starting again from the copy that was made before it.');
}

export function removeCopy(copy: string): void {
  for (const name of [copy, `${copy}.part`]) rmSync(name, { force: true });
}

/** The transaction is enough when this program is killed. The copy is for a disk that loses writes in a power cut. */
export async function makeCopy(db: Sqlite.Database, copy: string): Promise<void> {
  const part = `${copy}.part`;
  // SQLite refuses to overwrite a damaged file, such as a power cut can leave.
  rmSync(part, { force: true });
  makePrivate(part);
  try {
    await copyOnto(db, part);
    renameSync(part, copy);
  } finally {
    rmSync(part, { force: true });
  }
}
