// @ts-check
// Replaces the database and the session key by those of a backup. The backup is checked first, and the replaced data is kept.
import fs from 'node:fs';
import Sqlite from 'better-sqlite3';
import { checkWhole, isDamage, openExclusive } from '#prisma/connections.mjs';
import { lockFileOf, withLockFile } from '#prisma/lock-file.mjs';
import { copyOf } from '#prisma/safety-copy.mjs';
import { UserError } from '#prisma/user-error.mjs';
import { contentsOf, copyDatabase, hasTable, keyTable, syncToDisk, writeBackup } from './backup.mjs';
import { openDataFolder, secretFileOf, storeSecret } from './data-folder.mjs';
import { codeOf, stop, warn } from './report.mjs';

/** SQLite would play these over the restored file. */
const logs = ['-wal', '-shm', '-journal'];

/**
 * Makes a database of a backup, and returns the backup's key. A plain copy of a database has none.
 *
 * @type {(file: string, unpacked: string) => string | null}
 */
function unpack(file, unpacked) {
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

/** @type {(file: string) => string} */
const asideOf = (file) => `${file}.before-restore-${new Date().toISOString().replace(/\D/g, '')}`;

/**
 * Keeps the data that is about to be replaced: as a backup, or as it is if it is damaged. Returns that file. `real` is where the database
 * is, if its name is a link.
 *
 * @type {(databaseFile: string, real: string) => string}
 */
function setAside(databaseFile, real) {
  const aside = asideOf(real);
  try {
    // Fails while an older release or another program has the file open.
    openExclusive(databaseFile).close();
    writeBackup(databaseFile, aside);
  } catch (error) {
    if (!isDamage(error)) throw error;
    for (const ending of ['', ...logs]) if (fs.existsSync(real + ending)) fs.renameSync(real + ending, aside + ending);
  }
  // The next start would compare the restored file with this copy of the old one.
  if (fs.existsSync(copyOf(databaseFile))) fs.renameSync(copyOf(databaseFile), asideOf(copyOf(databaseFile)));
  return aside;
}

/**
 * Another database in the same folder may need the old key.
 *
 * @type {(databaseFile: string, secret: string) => void}
 */
function replaceSecret(databaseFile, secret) {
  const file = secretFileOf(databaseFile);
  if (fs.existsSync(file) && fs.readFileSync(file, 'utf8').trim() !== secret) {
    const aside = asideOf(file);
    fs.copyFileSync(file, aside);
    console.log(`The session key of this folder is now the backup's. The old one is in ${aside}`);
  }
  storeSecret(databaseFile, secret);
  const set = process.env.NEXTAUTH_SECRET;
  if (set && set !== secret) warn("NEXTAUTH_SECRET is not the backup's key. Unset it, or all sessions end.");
}

/** @type {(databaseFile: string, file: string) => void} */
function replace(databaseFile, file) {
  const exists = fs.existsSync(databaseFile);
  const real = exists ? fs.realpathSync(databaseFile) : databaseFile;
  const unpacked = `${real}.restoring`;
  const removeLogs = (/** @type {string} */ of) => logs.map((ending) => fs.rmSync(of + ending, { force: true }));
  try {
    removeLogs(unpacked);
    const secret = unpack(file, unpacked);
    syncToDisk(unpacked);
    const aside = exists ? setAside(databaseFile, real) : null;
    removeLogs(real);
    fs.renameSync(unpacked, real);
    console.log(`Restored ${contentsOf(databaseFile)} to ${databaseFile}`);
    if (aside) console.log(`The replaced data is in ${aside}. Delete it when you no longer need it.`);
    if (secret) replaceSecret(databaseFile, secret);
    else warn(`${file} has no session key. Sessions go on only if this site has the key that it had then.`);
  } finally {
    fs.rmSync(unpacked, { force: true });
    removeLogs(unpacked);
  }
}

/** @type {(settings: import('./settings.mjs').Settings, file: string) => Promise<void>} */
export async function restore({ databaseFile }, file) {
  if (!fs.existsSync(file) || !fs.statSync(file).isFile()) stop(`There is no file ${file}.`);
  if (file === databaseFile) stop(`${file} is the database itself. Name a backup.`);
  openDataFolder(databaseFile);
  try {
    await withLockFile(lockFileOf(databaseFile), async () => replace(databaseFile, file), 'EXCLUSIVE');
  } catch (error) {
    if (codeOf(error).startsWith('SQLITE_BUSY')) stop(`${databaseFile} is in use. Stop the site, then restore.`);
    if (isDamage(error)) stop(`${file} is damaged or is not a backup. Nothing was changed.`);
    throw error;
  }
}
