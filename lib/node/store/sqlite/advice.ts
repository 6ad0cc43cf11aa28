// What an operator can do about an error of SQLite.

/** SQLite's name for an error, also if Prisma has wrapped it. */
export function codeOfError(error: unknown): string {
  type Wrapped = { code?: string; cause?: { originalCode?: string }; meta?: { driverAdapterError?: Wrapped } };
  const wrapped = error as Wrapped;
  return String((wrapped.meta?.driverAdapterError ?? wrapped).cause?.originalCode ?? wrapped.code);
}

/** Null for any other error. `command` is what the operator types to run `fencepost`. */
export function adviceFor(error: unknown, file: string, command = 'fencepost'): string | null {
  if (codeOfError(error) === 'DATABASE_DOWN') return (error as Error).message;
  const restore = `Restore a backup with "${command} restore FILE", or move the file away to start empty.`;
  const advice = {
    SQLITE_BUSY: 'The database is in use: stop the program that has it open (another server?), then try again.',
    SQLITE_FULL: `The disk of ${file} is full. Free some space.`,
    SQLITE_READONLY: `${file} cannot be written: check the rights of the file and of its folder.`,
    SQLITE_CANTOPEN: `${file} cannot be opened: check the rights of the file and of its folder.`,
    SQLITE_IOERR: `The disk refuses to read or write ${file}. Is it full, or is there a limit on the size of files?`,
    SQLITE_NOTADB: `${file} is damaged, or is not a SQLite database. ${restore}`,
    SQLITE_CORRUPT: `${file} is damaged. ${restore}`,
    DATABASE_GONE: `${file} or its log was deleted or replaced while the site ran. Stop the site and start it again; restore a backup if data is missing.`,
  };
  // SQLite's extended codes, such as SQLITE_READONLY_DIRECTORY, begin with a plain one.
  const code = codeOfError(error);
  return Object.entries(advice).find(([start]) => code.startsWith(start))?.[1] ?? null;
}
