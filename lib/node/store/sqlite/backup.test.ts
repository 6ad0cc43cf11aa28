// A backup restores exactly what was there, and neither command destroys anything by mistake.
// @module-tag slow
import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { expectOneLine, installed, type Result } from '#lib/node/cli/fencepost/command.fixture.ts';
import { freePort } from '../../../../e2e/support/free-port.ts';
import { needsUnix } from '../../../../e2e/support/programs.ts';
import { migrate } from './apply-migrations.ts';

const { newFolder, fencepost } = installed();
const key = 'the key of the first site';

type Place = { readonly folder: string; readonly file: string; run(args: string[], env?: object): Result };

function emptyPlace(): Place {
  const folder = newFolder();
  return {
    folder,
    file: path.join(folder, 'site.db'),
    run: (args, env) => fencepost(folder, args, { DATABASE_URL: 'file:site.db', ...env }),
  };
}

/** Its user is only in the write-ahead log, as while a site runs. */
async function runningPlace(user = 'ada'): Promise<Place & { readonly db: Sqlite.Database }> {
  const place = emptyPlace();
  await migrate(place.file);
  writeFileSync(`${place.folder}/nextauth-secret`, key);
  const db = new Sqlite(place.file).exec(`PRAGMA journal_mode = WAL; INSERT INTO User (id) VALUES ('${user}')`);
  onTestFinished(() => void db.close());
  return { ...place, db };
}

async function backupOfAda(): Promise<string> {
  const { folder, run } = await runningPlace();
  expect(run(['backup', 'copy.db'])).toMatchObject({
    status: 0,
    stderr: '',
    stdout: expect.stringContaining('1 user and 0 reviews'),
  });
  return `${folder}/copy.db`;
}

function usersIn(file: string): unknown[] {
  const db = new Sqlite(file);
  const users = db.prepare('SELECT id FROM User').pluck().all();
  db.close();
  return users;
}

const asideIn = (folder: string): string =>
  `${folder}/${readdirSync(folder).find((name) => /db\.before-restore-\d+$/.test(name))}`;

/** Overwrites a page in the middle, which opening the file does not notice. */
function damage(file: string): void {
  writeFileSync(file, readFileSync(file).fill(7, 8 * 4096, 9 * 4096));
}

test('a backup of a running site restores its rows and its key elsewhere', async () => {
  const backup = await backupOfAda();
  const { folder, file, run } = emptyPlace();
  expect(run(['restore', backup])).toMatchObject({ status: 0, stderr: '' });
  expect(usersIn(file)).toEqual(['ada']);
  expect(readFileSync(`${folder}/nextauth-secret`, 'utf8')).toBe(key);
  expect(readFileSync(file).includes(key)).toBe(false);
});

test('only its owner can read a backup', needsUnix('file modes'), async () => {
  expect(statSync(await backupOfAda()).mode & 0o077).toBe(0);
});

test('the log that a killed site left is not played over the restored file, and the replaced data can be restored', async () => {
  const backup = await backupOfAda();
  const killed = await runningPlace('grace');
  const { folder, file, run } = emptyPlace();
  // Windows cannot read the index while SQLite has it locked.
  const endings = ['', '-wal', ...(process.platform === 'win32' ? [] : ['-shm'])];
  for (const ending of endings) copyFileSync(killed.file + ending, file + ending);
  expect(run(['restore', backup]).status).toBe(0);
  expect(usersIn(file)).toEqual(['ada']);
  expect(run(['restore', asideIn(folder)]).status).toBe(0);
  expect(usersIn(file)).toEqual(['grace']);
});

test('a database that is open is not replaced', async () => {
  const { file, run } = await runningPlace('grace');
  expectOneLine(run(['restore', await backupOfAda()]), 'Stop the site');
  expect(usersIn(file)).toEqual(['grace']);
});

test.each<[string, (file: string) => void]>([
  ['random bytes', (file) => writeFileSync(file, Buffer.alloc(9000, 'not a database'))],
  ['half a file', (file) => writeFileSync(file, readFileSync(file).subarray(0, 50_000))],
  ['a damaged page', damage],
])('%s: is refused as a backup; as the database it gets advice, which works', async (_, spoil) => {
  const backup = await backupOfAda();
  const { folder, file, db, run } = await runningPlace('grace');
  db.close();
  const spoilt = `${folder}/spoilt.db`;
  copyFileSync(backup, spoilt);
  spoil(spoilt);
  expectOneLine(run(['restore', spoilt]), 'Nothing was changed');
  expect(usersIn(file)).toEqual(['grace']);

  spoil(file);
  const bytes = readFileSync(file);
  expectOneLine(run([], { PORT: await freePort() }), /site\.db is damaged.*"fencepost restore FILE"/);
  expectOneLine(run(['backup', backup]), 'is damaged');
  expect(run(['restore', backup]).status).toBe(0);
  expect(usersIn(file)).toEqual(['ada']);
  expect(readFileSync(asideIn(folder)).equals(bytes)).toBe(true);
});

test('a file of another program is neither restored, nor started on, nor overwritten', async () => {
  const { folder, run } = await runningPlace();
  new Sqlite(`${folder}/other.db`).exec('CREATE TABLE Songs (name)').close();
  const other = `${folder}/other.db`;
  expectOneLine(emptyPlace().run(['restore', other]), 'not a backup of Fencepost');
  expectOneLine(run([], { DATABASE_URL: 'file:other.db', PORT: await freePort() }), 'belongs to another program');
  expectOneLine(run(['backup', other]), 'exists and is not a backup');
});

test('a backup replaces an older backup, and says what is wrong with any other target', async () => {
  const { db, folder, run } = await runningPlace();
  run(['backup', 'copy.db']);
  db.exec("INSERT INTO User (id) VALUES ('grace')");
  expect(run(['backup', 'copy.db']).stdout).toContain('2 users');
  for (const own of ['site.db', 'site.db-wal']) expectOneLine(run(['backup', own]), 'belongs to the database');
  expectOneLine(run(['backup', '.']), 'is a folder');
  expectOneLine(run(['backup', 'nowhere/copy.db']), 'its folder does not exist');
  expect(readdirSync(folder).filter((name) => name.endsWith('.part'))).toEqual([]);
});

test('a backup without a database fails, and makes none', () => {
  const { file, run } = emptyPlace();
  expectOneLine(run(['backup', 'copy.db']), `no Fencepost database at ${file}`);
  expect(existsSync(file)).toBe(false);
});

test('a key from the environment is backed up, and a different one at the restore is pointed out', async () => {
  const { folder, run } = await runningPlace();
  run(['backup', 'copy.db'], { NEXTAUTH_SECRET: 'the key from the environment' });
  const target = emptyPlace();
  expect(target.run(['restore', `${folder}/copy.db`], { NEXTAUTH_SECRET: key }).stderr).toContain(
    "not the backup's key",
  );
  expect(readFileSync(`${target.folder}/nextauth-secret`, 'utf8')).toBe('the key from the environment');
});

test.each(['41f25f4', '00ed069'])('a backup of %s is restored with its key', (release) => {
  const { folder, file, run } = emptyPlace();
  const old = new Sqlite(`${folder}/old.db`).exec(
    readFileSync(path.join('prisma', 'formats', `${release}.sql`), 'utf8'),
  );
  old.exec(`CREATE TABLE _fencepost_backup (secret TEXT); INSERT INTO _fencepost_backup VALUES ('${key}')`).close();
  expect(run(['restore', 'old.db'])).toMatchObject({ status: 0, stderr: '' });
  expect(usersIn(file)).toEqual(usersIn(`${folder}/old.db`));
  expect(readFileSync(`${folder}/nextauth-secret`, 'utf8').trim()).toBe(key);
});

test('a plain copy from 7b1ab2b is restored, with a word about its missing key', () => {
  const { folder, file, run } = emptyPlace();
  const old = new Sqlite(`${folder}/old.db`).exec(readFileSync(path.join('prisma', 'formats', '7b1ab2b.sql'), 'utf8'));
  old.exec('PRAGMA journal_mode = WAL').close();
  expect(run(['restore', 'old.db'])).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('has no session key'),
  });
  expect(usersIn(file)).toEqual(usersIn(`${folder}/old.db`));
});

test('an emptied database is refused, and a new one does not replace a backup that has users', async () => {
  const backup = await backupOfAda();
  const { file, db, run } = await runningPlace();
  db.exec('DELETE FROM User').close();
  expectOneLine(run(['backup', backup]), 'has no users');
  writeFileSync(file, '');
  expectOneLine(run([], { PORT: await freePort() }), /is damaged.*restore FILE/);
  expect(run(['restore', backup]).status).toBe(0);
  expect(usersIn(file)).toEqual(['ada']);
});

test('a restore keeps the key that another database in the folder needs', async () => {
  const { folder, run } = emptyPlace();
  writeFileSync(`${folder}/nextauth-secret`, 'the key of a neighbour');
  const [, kept = ''] = /The old one is in (.*)/.exec(run(['restore', await backupOfAda()]).stdout) ?? [];
  expect(readFileSync(kept, 'utf8')).toBe('the key of a neighbour');
});

test(
  'a database that is a link is restored where it really is',
  needsUnix('links to files for ordinary users'),
  async () => {
    const real = await runningPlace('grace');
    const { file, run } = emptyPlace();
    real.db.close();
    symlinkSync(real.file, file);
    expect(run(['restore', await backupOfAda()]).status).toBe(0);
    expect(usersIn(real.file)).toEqual(['ada']);
  },
);
