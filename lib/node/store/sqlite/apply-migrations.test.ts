// A database of any earlier version is migrated without losing a row, even if the program is killed or the disk is
// full.
// @module-tag slow

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import Sqlite from 'better-sqlite3';
import { expect, test } from 'vitest';
import { root } from '#lib/node/install/installation.mjs';
import { needsUnix } from '../../../../e2e/support/programs.ts';
import { type Migration, migrate } from './apply-migrations.ts';
import {
  all,
  appliedTo,
  columnsIn,
  databaseAfter,
  expectWhole,
  folder,
  namesOf,
  query,
  rowsIn,
  run,
} from './databases.fixture.ts';

// Some databases have applied an earlier text of this migration, without this column.
const kept = /^ {4}"kept" .*\n/m;
const withEarlierText = all.map((migration) =>
  migration.name === '20261218033620_plans_and_evenings'
    ? {
        ...migration,
        sql: migration.sql.replace(kept, ''),
        checksum: '4cc87712b3ad98f1e972a3b9afbb01976a633df0941b36b650d2becccd098a69',
      }
    : migration,
);

test.each([
  ...all.map((last, at) => [last.name, all.slice(0, at + 1), namesOf(all.slice(at + 1))] as const),
  [
    '20261218033620_plans_and_evenings, in its earlier text',
    withEarlierText,
    ['20261218033620_plans_and_evenings'],
  ] as const,
])('a database that ends with %s comes up to date with all its rows', async (_, migrations, missing) => {
  const file = await databaseAfter(migrations);
  const before = rowsIn(file);
  expect(await migrate(file)).toEqual(missing);
  expectWhole(file, before);
  const fresh = await databaseAfter(all);
  expect(columnsIn(file)).toEqual(columnsIn(fresh));
  expect(await migrate(file)).toEqual([]);
});

test('the table of applied migrations is the same as Prisma’s', async () => {
  const sample = readFileSync(path.join(root, 'prisma', 'formats', '7b1ab2b.sql'), 'utf8');
  const [table] = query(
    await databaseAfter(all),
    "SELECT sql FROM sqlite_master WHERE name = '_prisma_migrations'",
  ) as { sql: string }[];
  expect(sample.replace('IF NOT EXISTS ', '')).toContain(table!.sql);
});

// Kills the process at its nth call to the driver: before the transaction, within it or after it.
const killer = path.join(folder, 'kill.mjs');
writeFileSync(
  killer,
  `import { createRequire } from 'node:module';
  const { prototype } = createRequire(${JSON.stringify(path.join(root, 'package.json'))})('better-sqlite3');
  let left = Number(process.env.CALLS);
  for (const name of ['prepare', 'exec', 'pragma', 'backup', 'close']) {
    const call = prototype[name];
    prototype[name] = function (...given) {
      left -= 1;
      if (left === 0) process.kill(process.pid, 'SIGKILL');
      return call.apply(this, given);
    };
  }`,
);

test('a process that is killed at any point leaves the old database or the new one, and the next start finishes', {
  tags: 'slow',
  ...needsUnix('signals'),
}, async () => {
  const states = new Set<number>();
  for (let calls = 1; ; calls += 1) {
    const file = await databaseAfter(all.slice(0, -2));
    const before = rowsIn(file);
    const { signal } = spawnSync(
      process.execPath,
      ['--import', pathToFileURL(killer).href, 'prisma/migrate.mjs', file],
      {
        cwd: root,
        env: { ...process.env, CALLS: String(calls) },
      },
    );
    const applied = appliedTo(file).length;
    expect([all.length - 2, all.length]).toContain(applied);
    states.add(applied);
    await migrate(file);
    expectWhole(file, before);
    if (signal === null) break;
    expect(signal).toBe('SIGKILL');
  }
  expect(states.size).toBe(2);
});

test.each(['WAL', 'DELETE'])(
  'a process that is killed while it writes to the disk (journal_mode = %s) loses nothing',
  async (mode) => {
    const file = await databaseAfter(all.slice(0, -1));
    query(file, `PRAGMA journal_mode = ${mode}`);
    const before = rowsIn(file);
    const sql = `CREATE TABLE Endless AS
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i, randomblob(1000) FROM n`;
    const script = `import { migrate, readMigrations } from './lib/node/store/sqlite/apply-migrations.ts';
    const endless = { name: '99990101000000_endless', sql: ${JSON.stringify(sql)}, checksum: '' };
    await migrate(${JSON.stringify(file)}, [...readMigrations(), endless]);`;
    const child = spawn(
      process.execPath,
      ['--import', './lib/node/install/typescript.mjs', '--input-type=module', '--eval', script],
      { cwd: root, stdio: 'inherit' },
    );
    const closed = new Promise((resolve) => child.once('close', (_, signal) => resolve(signal)));
    // SQLite writes a transaction to the disk before it ends when it outgrows the memory for pages.
    const writtenTo = mode === 'WAL' ? `${file}-wal` : file;
    await expect.poll(() => statSync(writtenTo).size, { timeout: 20_000 }).toBeGreaterThan(5_000_000);
    child.kill('SIGKILL');
    expect(await closed).toBe('SIGKILL');
    expect(appliedTo(file)).toEqual(namesOf(all.slice(0, -1)));
    expect(await migrate(file)).toEqual([all.at(-1)!.name]);
    expectWhole(file, before);
  },
);

const next = (sql: string): readonly Migration[] => [...all, { name: '99990101000000_next', sql, checksum: 'none' }];

test.each([
  [
    'fails at its second statement',
    'DROP TABLE Attempt; INSERT INTO Nowhere VALUES (1)',
    /99990101000000_next.*Nowhere/,
  ],
  ['leaves rows without their user', 'DELETE FROM User', /refer to nothing/],
])('a migration that %s changes nothing', async (_, sql, reason) => {
  const file = await databaseAfter(all);
  const before = rowsIn(file);
  await expect(migrate(file, next(sql))).rejects.toThrow(reason);
  expectWhole(file, before);
});

test('a table that is rebuilt as Prisma does it keeps the rows that refer to it', async () => {
  const file = await databaseAfter(all);
  const before = rowsIn(file);
  const sql = `PRAGMA defer_foreign_keys=ON;
    PRAGMA foreign_keys=OFF;
    CREATE TABLE "new_User" ("id" TEXT NOT NULL PRIMARY KEY, "email" TEXT, "name" TEXT NOT NULL DEFAULT '');
    INSERT INTO "new_User" ("id", "email", "name") SELECT "id", "email", coalesce("name", '') FROM "User";
    DROP TABLE "User";
    ALTER TABLE "new_User" RENAME TO "User";
    PRAGMA foreign_keys=ON;
    PRAGMA defer_foreign_keys=OFF;`;
  expect(await migrate(file, next(sql))).toEqual(['99990101000000_next']);
  expect(rowsIn(file)).toEqual({ ...before, User: [{ id: 'ada', email: null, name: 'Ada' }] });
  expect(query(file, 'PRAGMA foreign_key_check')).toEqual([]);
});

test('a database of a newer release opens, with one line that says so', async () => {
  const file = await databaseAfter(next('CREATE TABLE Later (id TEXT)'));
  const { status, stdout, stderr } = run(process.execPath, 'prisma/migrate.mjs', file);
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  expect(stderr).toMatch(/^[^\n]+ was last used by a newer release \(99990101000000_next\)[^\n]+\n$/);
});

// The limit, in blocks of 512 bytes, is a little more or less than the size of the database.
test.each([
  ['copy', -1],
  ['new tables', 0],
])(
  'a disk without room for the %s leaves the database as it was, and the reason is one line',
  needsUnix('sh'),
  async (_, more) => {
    // A migration that only adds columns needs no room.
    const lastWithTables = all.findLastIndex(({ sql }) => sql.includes('CREATE TABLE'));
    const file = await databaseAfter(all.slice(0, lastWithTables));
    query(file, 'PRAGMA journal_mode = DELETE');
    // A new table could fit into the pages that a dropped one has left.
    query(file, 'VACUUM');
    const before = rowsIn(file);
    const blocks = statSync(file).size / 512 + more;
    const { status, stdout, stderr } = run(
      'sh',
      '-c',
      `ulimit -f ${blocks}; exec "${process.execPath}" prisma/migrate.mjs "${file}"`,
    );
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
    expect(stderr).toMatch(/^The disk refuses [^\n]+\n$/);
    expect(rowsIn(file)).toEqual(before);
    expect(readdirSync(path.dirname(file))).toEqual(['site.db', 'site.db.lock']);
  },
);

test('a file that cannot be opened, or belongs to another program, is refused in one line', () => {
  const foreign = path.join(folder, 'foreign.db');
  const db = new Sqlite(foreign);
  db.exec('CREATE TABLE Recipe (id TEXT)');
  db.close();
  const notAFile = mkdtempSync(path.join(folder, 'folder-'));
  const refused = [notAFile, foreign].map((file) => run(process.execPath, 'prisma/migrate.mjs', file));
  expect(refused).toEqual([
    { status: 1, stdout: '', stderr: expect.stringMatching(/^[^\n]+ cannot be opened: [^\n]+\n$/) },
    { status: 1, stdout: '', stderr: expect.stringMatching(/^[^\n]+ belongs to another program: [^\n]+\n$/) },
  ]);
});
