// The health of the site with good and bad databases. Each test loads the modules again, like a new server.
// @module-tag slow
import { mkdirSync, mkdtempSync, readdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { migratedFile } from '#lib/node/server/fresh-site.fixture.ts';
import { closeDatabase, setDatabase, transact } from '#lib/node/store/database.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { needsUnix } from '../../../e2e/support/programs.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-health-'));
/** Empties the log, since a test that leaves an error there fails. */
const takeLog = (): string => vi.mocked(console.error).mock.calls.splice(0).join('\n');

afterEach(async () => {
  takeLog();
  await closeDatabase();
  vi.unstubAllEnvs();
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function server(url: string | undefined) {
  vi.resetModules();
  vi.stubEnv('DATABASE_URL', url);
  vi.stubEnv('NEXTAUTH_SECRET', 'a secret that only the tests know');
  vi.stubEnv('NEXTAUTH_URL', 'http://localhost:3000');
  vi.stubEnv('FENCEPOST_VERSION', '1.2.3');
  setDatabase(() => openSqlite(url?.slice('file:'.length) ?? '/no/such/file'));
  const { GET } = await import('./route.ts');
  return async () => {
    const response = await GET();
    return { status: response.status, cache: response.headers.get('Cache-Control'), body: await response.json() };
  };
}

const ill = {
  status: 503,
  cache: 'no-store',
  body: { ok: false, version: '1.2.3', database: 'does not answer' },
};
const cannotSave = { ...ill, body: { ...ill.body, database: 'cannot save' } };
const lessons = readdirSync('content/lessons').length;
const well = { status: 200, cache: 'no-store', body: { ok: true, version: '1.2.3', database: 'answers', lessons } };

test('a migrated database answers: 200 with the version, and no cache stores the answer', {
  tags: 'slow',
}, async () => {
  const ask = await server(`file:${await migratedFile(folder)}`);
  expect(await ask()).toEqual(well);
  expect(await ask()).toEqual(well);
});

test('an empty file without tables is 503', async () => {
  const ask = await server(`file:${path.join(folder, 'empty.db')}`);
  expect(await ask()).toEqual(ill);
});

test('a file that is no database is 503, and repeated requests leave no open files behind', async () => {
  const file = path.join(folder, 'corrupt.db');
  writeFileSync(file, 'not a database at all, but long enough to have a header '.repeat(100));
  const ask = await server(`file:${file}`);
  for (let at = 0; at < 5; at += 1) expect(await ask()).toEqual(ill);
  expect(takeLog()).toContain('fencepost restore FILE');
  if (process.platform !== 'linux') return;
  const held = readdirSync('/proc/self/fd').filter((fd) => {
    try {
      return readlinkSync(`/proc/self/fd/${fd}`) === file;
    } catch {
      return false;
    }
  });
  expect(held).toEqual([]);
});

test('a full disk is 503 with advice in the log, until there is room again', async () => {
  const ask = await server(`file:${await migratedFile(mkdtempSync(`${folder}/`))}`);
  const limitPages = (count: number) => transact('', ({ query }) => query(`PRAGMA max_page_count = ${count}`, {}));
  await limitPages(1);
  for (let at = 0; at < 2; at += 1) expect(await ask()).toEqual(cannotSave);
  expect(takeLog()).toMatch(/^fencepost: The disk of .* is full[^\n]*$/);
  await limitPages(100_000);
  expect(await ask()).toEqual(well);
  expect(await findProfile('health')).toBeNull();
});

test.each(['', '-wal'])(
  'deleting test.db%s under the site is 503',
  needsUnix('way to delete an open database'),
  async (ending) => {
    const file = await migratedFile(mkdtempSync(`${folder}/`));
    const ask = await server(`file:${file}`);
    expect(await ask()).toEqual(well);
    rmSync(file + ending);
    expect(await ask()).toEqual(cannotSave);
    expect(takeLog()).toContain('was deleted or replaced');
  },
);

test('a missing folder is 503, and the site recovers when the folder exists', async () => {
  const missing = path.join(folder, 'later');
  const ask = await server(`file:${path.join(missing, 'test.db')}`);
  expect(await ask()).toEqual(ill);
  mkdirSync(missing);
  await migratedFile(missing);
  expect(await ask()).toEqual(well);
});

test('an environment without a database is 503 and does not throw', async () => {
  const ask = await server(undefined);
  expect(await ask()).toEqual(ill);
});

test('the answer does not reveal where the database is or why it failed', async () => {
  const ask = await server(`file:${path.join(folder, 'nowhere', 'test.db')}`);
  expect(JSON.stringify(await ask())).not.toContain(folder);
});
