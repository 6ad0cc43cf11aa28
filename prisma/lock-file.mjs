// A lock between processes. Node cannot lock a file, but SQLite can, and the system releases that lock when its holder is killed.
import Sqlite from 'better-sqlite3';

/**
 * Does the work while it holds the lock. Throws SQLITE_BUSY if the lock is taken.
 *
 * The empty file stays. If it were deleted, one process could lock the old file while another locks a new one.
 *
 * @template T
 * @param {string} file
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withLockFile(file, work) {
  const lock = new Sqlite(file, { timeout: 0 });
  try {
    // With its journal in memory, SQLite writes nothing to the disk.
    lock.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');
    return await work();
  } finally {
    lock.close();
  }
}
