// The copy that lies beside a database while it is migrated.
import { renameSync, rmSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { openExclusive } from './connections.mjs';

export const copyOf = (file) => `${file}.before-migration`;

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
  try {
    await db.backup(`${copy}.part`);
    renameSync(`${copy}.part`, copy);
  } catch (error) {
    removeCopy(copy);
    throw error;
  }
}
