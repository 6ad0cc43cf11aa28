// Other users of the machine can read none of the database's files, even in a folder that is open to them.
import { chmodSync, mkdtempSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import { needsUnix } from '../../../../e2e/support/programs.ts';
import { folder } from './databases.fixture.ts';
import { prepareFile } from './prepare-file.ts';
import { copyOf, makeCopy } from './safety-copy.ts';

function openFolder(): string {
  const open = mkdtempSync(`${folder}/open-`);
  chmodSync(open, 0o755);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  return open;
}

function openWithLogs(file: string): Sqlite.Database {
  const db = new Sqlite(file).exec("PRAGMA journal_mode = WAL; INSERT INTO User (id) VALUES ('ada')");
  onTestFinished(() => void db.close());
  return db;
}

const modesIn = (open: string): string[] =>
  readdirSync(open).map((name) => `${name} ${(statSync(`${open}/${name}`).mode & 0o777).toString(8)}`);

test('a new database, its logs, its lock and its copy have mode 600', needsUnix('file modes'), async () => {
  const open = openFolder();
  const file = `${open}/a.db`;
  await prepareFile(file);
  await makeCopy(openWithLogs(file), copyOf(file));
  expect(modesIn(open)).toEqual(['', '-shm', '-wal', '.before-migration', '.lock'].map((end) => `a.db${end} 600`));
});

test('a start closes the files that were open to all, also behind a link', needsUnix('file modes'), async () => {
  const open = openFolder();
  symlinkSync(`${open}/real.db`, `${open}/a.db`);
  await prepareFile(`${open}/a.db`);
  openWithLogs(`${open}/a.db`);
  for (const name of readdirSync(open)) chmodSync(`${open}/${name}`, 0o644);
  await prepareFile(`${open}/a.db`);
  expect(modesIn(open)).toEqual(['a.db 600', 'a.db.lock 600', 'real.db 600', 'real.db-shm 600', 'real.db-wal 600']);
});
