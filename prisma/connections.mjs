// The ways in which a migration, a backup or a restore opens a database.
import Sqlite from 'better-sqlite3';

/**
 * Reads without locking the file, so that a second server can start while one is running.
 *
 * @type {<T>(file: string, read: (db: Sqlite.Database) => T) => T}
 */
export function readDatabase(file, read) {
  const db = new Sqlite(file, { timeout: 100 });
  try {
    return read(db);
  } finally {
    db.close();
  }
}

/** Locks the file until the connection is closed. Fails while another program has it open. */
export function openExclusive(file) {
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

/** @type {(error: unknown) => boolean} */
export const isDamage = (error) => /^SQLITE_(CORRUPT|NOTADB)/.test(error.code);

/**
 * Reads every page, and throws SQLITE_CORRUPT if one is damaged. `integrity_check` also compares the indexes with their tables.
 *
 * @type {(file: string, check?: 'quick_check' | 'integrity_check') => void}
 */
export function checkWhole(file, check = 'quick_check') {
  if (readDatabase(file, (db) => db.pragma(check, { simple: true })) !== 'ok') {
    throw new Sqlite.SqliteError(`${file} is damaged`, 'SQLITE_CORRUPT');
  }
}
