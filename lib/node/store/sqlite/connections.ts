// The ways in which a migration, a backup or a restore opens a database.
import Sqlite from 'better-sqlite3';
import { codeOfError } from './advice.ts';

/** Reads without locking the file, so that a second server can start while one is running. */
export function readDatabase<T>(file: string, read: (db: Sqlite.Database) => T): T {
  const db = new Sqlite(file, { timeout: 100 });
  try {
    return read(db);
  } finally {
    db.close();
  }
}

/** Locks the file until the connection is closed. Fails while another program has it open. */
export function openExclusive(file: string): Sqlite.Database {
  const db = new Sqlite(file, { timeout: 100 });
  try {
    db.pragma('locking_mode = EXCLUSIVE');
    db.exec('BEGIN EXCLUSIVE; COMMIT');
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

export const isDamage = (error: unknown): boolean => /^SQLITE_(CORRUPT|NOTADB)/.test(codeOfError(error));

/**
 * Reads every page, and throws SQLITE_CORRUPT if one is damaged. `integrity_check` also compares the indexes with their
 * tables.
 */
export function checkWhole(file: string, check: 'quick_check' | 'integrity_check' = 'quick_check'): void {
  if (readDatabase(file, (db) => db.pragma(check, { simple: true })) !== 'ok') {
    throw new Sqlite.SqliteError(`${file} is damaged`, 'SQLITE_CORRUPT');
  }
}
