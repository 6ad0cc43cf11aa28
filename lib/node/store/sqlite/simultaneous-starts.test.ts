// Processes that migrate one database at the same time do not disturb each other.
// @module-tag slow
import { spawn } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import { root } from '#lib/node/install/installation.mjs';
import { migrate } from './apply-migrations.ts';
import { all, databaseAfter, expectWhole, query, rowsIn, run } from './databases.fixture.ts';
import { copyOf } from './safety-copy.ts';

test('if several processes start at once, one does the work and none fails', async () => {
  const file = await databaseAfter(all.slice(0, -1));
  const before = rowsIn(file);
  const start = async () => {
    const child = spawn(process.execPath, ['prisma/migrate.mjs', file], { cwd: root });
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (printed += text));
    const code = await new Promise((resolve) => child.once('close', resolve));
    return { code, printed };
  };
  const results = await Promise.all([start(), start(), start()]);
  expect(results.filter(({ code }) => code !== 0)).toEqual([]);
  expect(results.map(({ printed }) => printed).join('')).toBe(`Applied migration ${all.at(-1)!.name}\n`);
  expectWhole(file, before);
});

/**
 * Returns the errors of a process that gives up instead of waiting, because its clock gains a minute at every reading.
 */
function startWithoutWaiting(file: string): string {
  const fastClock = 'data:text/javascript,let now = Date.now(); Date.now = () => (now += 60_000);';
  return run(process.execPath, '--import', fastClock, 'prisma/migrate.mjs', file).stderr;
}

/**
 * Migrates, and pauses after closing the database for the nth time, when SQLite no longer locks it. Returns the errors
 * of a second process that starts in the pause, or undefined if there was no nth time.
 */
async function migrateWithPause(file: string, n: number): Promise<string | undefined> {
  const { close } = Sqlite.prototype;
  let left = n;
  let errors: string | undefined;
  const spy = vi.spyOn(Sqlite.prototype, 'close').mockImplementation(function (this: Sqlite.Database) {
    close.call(this);
    if (this.name === file && --left === 0) errors = startWithoutWaiting(file);
    return this;
  });
  await migrate(file).finally(() => spy.mockRestore());
  return errors;
}

function leaveHalfMigrated(file: string): void {
  copyFileSync(file, copyOf(file));
  query(file, 'UPDATE _prisma_migrations SET finished_at = NULL');
  query(file, 'DROP TABLE Attempt');
}

test.each([
  ['migrates a database', () => {}],
  ['restores a half-migrated database', leaveHalfMigrated],
])('wherever a process pauses while it %s, a second one has to wait and no row is lost', async (_, prepare) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const messages = new Set<string>();
  for (let n = 1; ; n += 1) {
    const file = await databaseAfter(all.slice(0, -1));
    const before = rowsIn(file);
    prepare(file);
    const errors = await migrateWithPause(file, n);
    expectWhole(file, before);
    if (errors === undefined) break;
    messages.add(errors);
  }
  expect([...messages]).toEqual([expect.stringMatching(/^The database is in use: /)]);
});
