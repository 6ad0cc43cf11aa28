// A lock between processes. Node cannot lock a file, but SQLite can, and the system releases that lock when its holder is killed.
import { accessSync, constants, existsSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { UserError } from './user-error.mjs';

/** @type {(databaseFile: string) => string} */
export const lockFileOf = (databaseFile) => `${databaseFile}.lock`;

/** @type {(file: string, begin: string, timeout?: number) => Sqlite.Database} */
function acquire(file, begin, timeout = 0) {
  let lock;
  try {
    lock = new Sqlite(file, { timeout });
    // SQLite silently takes no write lock on a file that it may only read.
    accessSync(file, constants.W_OK);
    // With its journal in memory, SQLite writes nothing to the disk.
    return lock.exec(`PRAGMA journal_mode = MEMORY; ${begin}`);
  } catch (error) {
    lock?.close();
    if (error.code?.startsWith('SQLITE_BUSY')) throw error;
    throw new UserError(
      existsSync(file)
        ? `${file} cannot be locked (${error.code}). It holds no data: delete it, then start again.`
        : `${file} cannot be created: check that its folder exists and can be written.`,
    );
  }
}

/**
 * Does the work while it holds the lock. Throws SQLITE_BUSY if the lock is taken.
 *
 * The empty file stays. If it were deleted, one process could lock the old file while another locks a new one.
 *
 * @template T
 * @param {string} file
 * @param {() => Promise<T>} work
 * @param {'IMMEDIATE' | 'EXCLUSIVE'} kind EXCLUSIVE also fails while the lock is shared
 * @returns {Promise<T>}
 */
export async function withLockFile(file, work, kind = 'IMMEDIATE') {
  const lock = acquire(file, `BEGIN ${kind}`);
  try {
    return await work();
  } finally {
    lock.close();
  }
}

/**
 * A running site shares the lock until it exits. Others can still migrate, but cannot replace the database under it.
 *
 * @type {(file: string) => void}
 */
export function shareLockFile(file) {
  const lock = acquire(file, 'BEGIN; SELECT 1 FROM sqlite_master', 5_000);
  process.once('exit', () => lock.close());
}
