// The copy that lies beside a database while it is migrated.
import { renameSync, rmSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { checkWhole, isDamage, openExclusive, readDatabase } from './connections.mjs';

export const copyOf = (file) => `${file}.before-migration`;

/** @type {(db: Sqlite.Database) => boolean} */
export const hasUsers = (db) =>
  db.pragma('table_info(User)').length > 0 && db.prepare('SELECT 1 FROM User').get() !== undefined;

/**
 * Checks a database against its copy, or a copy against its database. SQLite's own check accepts a file that was emptied.
 *
 * @type {(file: string, other: string) => boolean}
 */
export function isDamaged(file, other) {
  try {
    checkWhole(file);
  } catch (error) {
    if (isDamage(error)) return true;
    throw error;
  }
  return !readDatabase(file, hasUsers) && readDatabase(other, hasUsers);
}

/** Earlier releases applied migrations without a transaction. When one was stopped in the middle, its copy has the whole database. */
export async function restore(copy, file) {
  openExclusive(file).close();
  const db = new Sqlite(copy);
  try {
    await db.backup(file);
  } finally {
    db.close();
  }
  console.log('The last migration was not finished; starting again from the copy that was made before it.');
}

export function removeCopy(copy) {
  for (const name of [copy, `${copy}.part`]) rmSync(name, { force: true });
}

/** The transaction is enough when this program is killed. The copy is for a disk that loses writes in a power cut. */
export async function makeCopy(db, copy) {
  // SQLite refuses to overwrite a damaged file, such as a power cut can leave.
  rmSync(`${copy}.part`, { force: true });
  try {
    await db.backup(`${copy}.part`);
    renameSync(`${copy}.part`, copy);
  } catch (error) {
    removeCopy(copy);
    throw error;
  }
}
