// The two ways in which a migration opens a database.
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
