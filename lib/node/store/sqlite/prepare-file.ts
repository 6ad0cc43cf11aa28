// Checks the database and brings it up to date before the site opens it.
import { existsSync, statSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { secretFileOf } from '#lib/node/settings/data-folder.ts';
import { migrate } from './apply-migrations.ts';
import { checkWhole } from './connections.ts';
import { lockFileOf, shareLockFile } from './lock-file.ts';
import { makeDatabasePrivate } from './private-files.ts';

export async function prepareFile(file: string): Promise<void> {
  const size = statSync(file, { throwIfNoEntry: false })?.size;
  // The key is made after the database, so this file once had tables.
  if (size === 0 && existsSync(secretFileOf(file))) throw new Sqlite.SqliteError('emptied', 'SQLITE_CORRUPT');
  const isNew = !size;
  console.log(`Database: ${file}${isNew ? ' (new)' : ''}`);
  makeDatabasePrivate(file);
  const applied = await migrate(file);
  if (!isNew) for (const name of applied) console.log(`Applied migration ${name}`);
  shareLockFile(lockFileOf(file));
  // Writing to a damaged file would damage it further.
  checkWhole(file);
}
