// @ts-check
// Checks the database and brings it up to date before the site opens it.
import { existsSync } from 'node:fs';
import { migrate } from '#prisma/apply-migrations.mjs';
import { checkWhole } from '#prisma/connections.mjs';
import { lockFileOf, shareLockFile } from '#prisma/lock-file.mjs';

/** @type {(file: string) => Promise<void>} */
export async function openForServing(file) {
  const isNew = !existsSync(file);
  console.log(`Database: ${file}${isNew ? ' (new)' : ''}`);
  const applied = await migrate(file);
  if (!isNew) for (const name of applied) console.log(`Applied migration ${name}`);
  shareLockFile(lockFileOf(file));
  // Writing to a damaged file would damage it further.
  checkWhole(file);
}
