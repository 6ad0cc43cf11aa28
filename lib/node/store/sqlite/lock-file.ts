// A lock between processes. Node cannot lock a file, but SQLite can, and the system releases that lock when its holder
// is killed.
import { accessSync, constants, existsSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { codeOfError } from './advice.ts';
import { makePrivate } from './private-files.ts';
import { UserError } from './user-error.ts';

export const lockFileOf = (databaseFile: string): string => `${databaseFile}.lock`;

function acquire(file: string, begin: string, timeout: number = 0): Sqlite.Database {
  let lock: Sqlite.Database | undefined;
  makePrivate(file);
  try {
    lock = new Sqlite(file, { timeout });
    // SQLite silently takes no write lock on a file that it may only read.
    accessSync(file, constants.W_OK);
    // With its journal in memory, SQLite writes nothing to the disk.
    return lock.exec(`PRAGMA journal_mode = MEMORY; ${begin}`);
  } catch (error) {
    lock?.close();
    if (codeOfError(error).startsWith('SQLITE_BUSY')) throw error;
    throw new UserError(
      existsSync(file)
        ? `${file} cannot be locked (${codeOfError(error)}). It holds no data: delete it, then start again.`
        : `${file} cannot be created: check that its folder exists and can be written.`,
    );
  }
}

/**
 * Does the work while it holds the lock. Throws SQLITE_BUSY if the lock is taken.
 *
 * The empty file stays. If it were deleted, one process could lock the old file while another locks a new one.
 * EXCLUSIVE also fails while the lock is shared.
 */
export async function withLockFile<T>(
  file: string,
  work: () => Promise<T>,
  kind: 'IMMEDIATE' | 'EXCLUSIVE' = 'IMMEDIATE',
): Promise<T> {
  const lock = acquire(file, `BEGIN ${kind}`);
  try {
    return await work();
  } finally {
    lock.close();
  }
}

/**
 * A running site shares the lock until it exits. Others can still migrate, but cannot replace the database under it.
 */
export function shareLockFile(file: string): void {
  const lock = acquire(file, 'BEGIN; SELECT 1 FROM sqlite_master', 5_000);
  process.once('exit', () => lock.close());
}
