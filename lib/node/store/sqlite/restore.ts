// Replaces the database and the session key by those of a backup. The backup is checked first, and the replaced data is
// kept.
import fs from 'node:fs';
import Sqlite from 'better-sqlite3';
import { codeOf, stop, warn } from '#lib/node/install/report.mjs';
import { openDataFolder, secretFileOf, storeSecret } from '#lib/node/settings/data-folder.ts';
import { contentsOf, copyDatabase, fileSource, hasTable, keyTable, syncToDisk, writeBackup } from './backup.ts';
import { checkWhole, isDamage, openExclusive } from './connections.ts';
import { lockFileOf, withLockFile } from './lock-file.ts';
import { copyOf } from './safety-copy.ts';
import { UserError } from './user-error.ts';

/** SQLite would play these over the restored file. */
const logs = ['-wal', '-shm', '-journal'];

/** Makes a database of a backup, and returns the backup's key. A plain copy of a database has none. */
export function unpack(file: string, unpacked: string): string | null {
  // Opening the backup itself would need the right to write beside it, if it is in WAL mode.
  if (fs.existsSync(`${file}-wal`)) copyDatabase(file, unpacked);
  else fs.copyFileSync(file, unpacked);
  fs.chmodSync(unpacked, 0o600);
  checkWhole(unpacked, 'integrity_check');
  const db = new Sqlite(unpacked);
  try {
    if (!hasTable(db, '_prisma_migrations') || !hasTable(db, 'ReviewLog')) {
      throw new UserError(`${file} is not a backup of Fencepost. Nothing was changed.`);
    }
    const secret = hasTable(db, keyTable) ? db.prepare(`SELECT secret FROM ${keyTable}`).pluck().get() : null;
    db.exec(`PRAGMA secure_delete = ON; DROP TABLE IF EXISTS ${keyTable}`);
    return typeof secret === 'string' ? secret : null;
  } finally {
    db.close();
  }
}

export const asideOf = (file: string): string =>
  `${file}.before-restore-${new Date().toISOString().replace(/\D/g, '')}`;

/**
 * Keeps the data that is about to be replaced: as a backup, or as it is if it is damaged. Returns that file. `real` is
 * where the database is, if its name is a link.
 */
async function setAside(databaseFile: string, real: string): Promise<string> {
  const aside = asideOf(real);
  try {
    // Fails while an older release or another program has the file open.
    openExclusive(databaseFile).close();
    await writeBackup(fileSource(databaseFile), aside);
  } catch (error) {
    if (!isDamage(error)) throw error;
    for (const ending of ['', ...logs]) if (fs.existsSync(real + ending)) fs.renameSync(real + ending, aside + ending);
  }
  // The next start would compare the restored file with this copy of the old one.
  if (fs.existsSync(copyOf(databaseFile))) fs.renameSync(copyOf(databaseFile), asideOf(copyOf(databaseFile)));
  return aside;
}

/** Another database in the same folder may need the old key. */
function replaceSecret(databaseFile: string, secret: string): void {
  const file = secretFileOf(databaseFile);
  if (fs.existsSync(file) && fs.readFileSync(file, 'utf8').trim() !== secret) {
    const aside = asideOf(file);
    fs.copyFileSync(file, aside);
    console.log(`The session key of this folder is now the backup's. The old one is in ${aside}`);
  }
  storeSecret(databaseFile, secret);
}

/** Says where the replaced data is, and whether sessions go on. */
export function reportRestored(file: string, secret: string | null, aside: string | null): void {
  if (aside) console.log(`The replaced data is in ${aside}. Delete it when you no longer need it.`);
  const set = process.env.NEXTAUTH_SECRET;
  if (!secret) warn(`${file} has no session key. Sessions go on only if this site has the key that it had then.`);
  else if (set && set !== secret) warn("NEXTAUTH_SECRET is not the backup's key. Unset it, or all sessions end.");
}

export function checkIsFile(file: string): void {
  if (!fs.existsSync(file) || !fs.statSync(file).isFile()) stop(`There is no file ${file}.`);
}

export const notABackup = (file: string): string => `${file} is damaged or is not a backup. Nothing was changed.`;

async function replace(databaseFile: string, file: string): Promise<void> {
  const exists = fs.existsSync(databaseFile);
  const real = exists ? fs.realpathSync(databaseFile) : databaseFile;
  const unpacked = `${real}.restoring`;
  const removeLogs = (of: string) => logs.map((ending) => fs.rmSync(of + ending, { force: true }));
  try {
    removeLogs(unpacked);
    const secret = unpack(file, unpacked);
    syncToDisk(unpacked);
    const aside = exists ? await setAside(databaseFile, real) : null;
    removeLogs(real);
    fs.renameSync(unpacked, real);
    console.log(`Restored ${contentsOf(databaseFile)} to ${databaseFile}`);
    if (secret) replaceSecret(databaseFile, secret);
    reportRestored(file, secret, aside);
  } finally {
    fs.rmSync(unpacked, { force: true });
    removeLogs(unpacked);
  }
}

export async function restore(databaseFile: string, file: string): Promise<void> {
  checkIsFile(file);
  if (file === databaseFile) stop(`${file} is the database itself. Name a backup.`);
  openDataFolder(databaseFile);
  try {
    await withLockFile(lockFileOf(databaseFile), () => replace(databaseFile, file), 'EXCLUSIVE');
  } catch (error) {
    if (codeOf(error).startsWith('SQLITE_BUSY')) stop(`${databaseFile} is in use. Stop the site, then restore.`);
    if (isDamage(error)) stop(notABackup(file));
    throw error;
  }
}
