// A database holds password hashes and notes, so only its owner may read it. SQLite creates files that every user of
// the machine can read, but gives `-wal`, `-shm` and `-journal` the mode of their database.
import fs from 'node:fs';

/** Creates the file empty if it is missing, and takes all rights from other users. */
export function makePrivate(file: string): void {
  try {
    const stats = fs.statSync(file, { throwIfNoEntry: false });
    // A file that exists is never opened: closing it would release this process's SQLite locks on it.
    if (!stats) fs.appendFileSync(file, '', { mode: 0o600 });
    else if (stats.isFile() && stats.mode & 0o077) fs.chmodSync(file, stats.mode & 0o700);
  } catch {
    // The file belongs to another user, or the disk has no modes. If it cannot be used, SQLite says so next.
  }
}

/** Also covers the logs and copies that an earlier release left beside the database. */
export function makeDatabasePrivate(databaseFile: string): void {
  makePrivate(databaseFile);
  // If the name is a link, SQLite's logs are beside its target.
  const names = fs.existsSync(databaseFile) ? [databaseFile, fs.realpathSync(databaseFile)] : [];
  const endings = ['-wal', '-shm', '-journal', '.lock', '.before-migration', '.before-migration.part'];
  for (const name of names) {
    for (const ending of endings) if (fs.existsSync(name + ending)) makePrivate(name + ending);
  }
}
