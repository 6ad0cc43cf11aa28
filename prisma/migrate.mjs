// `node prisma/migrate.mjs FILE` brings a database up to date. `--new what_changes` writes the next migration.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { migrate } from './apply-migrations.mjs';
import { copyOf } from './safety-copy.mjs';
import { UserError } from './user-error.mjs';

const reasons = {
  SQLITE_BUSY: () => 'The database is in use: stop the program that has it open (another server?), then start again.',
  SQLITE_FULL: (file) => `The disk is full: ${file} needs room for a copy of itself while it is brought up to date.`,
  SQLITE_READONLY: (file) => `${file} cannot be written: check the rights of the file and of its folder.`,
  SQLITE_CANTOPEN: (file) => `${file} cannot be opened: check the rights of the file and of its folder.`,
  SQLITE_NOTADB: (file) =>
    existsSync(copyOf(file)) ? reasons.SQLITE_CORRUPT(file) : `${file} is not a SQLite database.`,
  SQLITE_IOERR: (file) =>
    `The disk refuses to read or write ${file}. Is it full, or is there a limit on the size of files?`,
  SQLITE_CORRUPT: (file) =>
    `${file} is damaged. Put ${existsSync(copyOf(file)) ? copyOf(file) : 'a backup'} in its place.`,
};

const [first, second] = process.argv.slice(2);
if (first === '--new' && /^[a-z0-9_]+$/.test(second ?? '')) {
  // Loaded only here, because it loads Prisma's large schema engine.
  const { writeMigration } = await import('./write-migration.mjs');
  await writeMigration(second);
} else if (first && !first.startsWith('-') && !second) {
  const file = path.resolve(first);
  try {
    for (const name of await migrate(file)) console.log(`Applied migration ${name}`);
  } catch (error) {
    // SQLite's extended codes, such as SQLITE_READONLY_DIRECTORY, begin with a plain one.
    const code = Object.keys(reasons).find((start) => error.code?.startsWith(start));
    if (!code && !(error instanceof UserError)) throw error;
    console.error(code ? reasons[code](file) : error.message);
    process.exitCode = 1;
  }
} else {
  console.error('usage: node prisma/migrate.mjs DATABASE_FILE | --new name_in_snake_case');
  process.exitCode = 2;
}
