// A start never gives up a whole file for one that a power cut damaged, or for a copy that did not happen.
// @module-tag slow
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { migrate } from './apply-migrations.ts';
import { all, databaseAfter, expectWhole, folder, namesOf, query, rowsIn, run } from './databases.fixture.ts';
import { copyOf, makeCopy, restore } from './safety-copy.ts';

test.each([
  ['before', all.slice(0, -1)],
  ['after', all],
])(
  'a database that a power cut damaged %s the commit is refused, and its copy is kept and named',
  async (_, applied) => {
    const file = await databaseAfter(applied);
    query(file, 'PRAGMA journal_mode = DELETE');
    const [index] = query(file, "SELECT rootpage FROM sqlite_master WHERE name = 'User_email_key'") as {
      rootpage: number;
    }[];
    const copy = `${file}.before-migration`;
    copyFileSync(file, copy);
    const damaged = readFileSync(file).fill(0, (index!.rootpage - 1) * 4096, index!.rootpage * 4096);
    writeFileSync(file, damaged);
    const { status, stderr } = run(process.execPath, 'prisma/migrate.mjs', file);
    expect({ status, stderr }).toEqual({ status: 1, stderr: `${file} is damaged. Put ${copy} in its place.\n` });
    expect(readFileSync(file).equals(damaged)).toBe(true);
    expect(query(copy, 'PRAGMA integrity_check')).toEqual([{ integrity_check: 'ok' }]);
  },
);

const damages: [string, (file: string) => void][] = [
  ['empty', (file) => writeFileSync(file, '')],
  ['full of zeros', (file) => writeFileSync(file, Buffer.alloc(8192))],
  ['missing', (file) => rmSync(file, { force: true })],
];

test.each(damages)(
  'a database that is %s is refused, and following the advice brings all rows back',
  async (_, damage) => {
    const file = await databaseAfter(all.slice(0, -1));
    const before = rowsIn(file);
    copyFileSync(file, copyOf(file));
    damage(file);
    const { status, stderr } = run(process.execPath, 'prisma/migrate.mjs', file);
    expect({ status, stderr }).toEqual({
      status: 1,
      stderr: `${file} is damaged. Put ${copyOf(file)} in its place.\n`,
    });
    copyFileSync(copyOf(file), file);
    await migrate(file);
    expectWhole(file, before);
  },
);

test.each(damages)('a copy that is %s does not replace a half-migrated database', async (_, damage) => {
  const file = await databaseAfter(all);
  const before = rowsIn(file);
  query(file, 'UPDATE _prisma_migrations SET finished_at = NULL');
  damage(copyOf(file));
  await expect(migrate(file)).rejects.toThrow('gone or damaged. Put a backup');
  expect(rowsIn(file)).toEqual(before);
});

test.each(damages)('an unfinished copy that is %s is made again', async (_, damage) => {
  const file = await databaseAfter(all.slice(0, -1));
  const before = rowsIn(file);
  damage(`${copyOf(file)}.part`);
  await migrate(file);
  expectWhole(file, before);
});

test('an interrupted first start leaves an empty database and an empty copy, and the next start finishes', async () => {
  const file = `${folder}/first.db`;
  for (const name of [file, copyOf(file)]) writeFileSync(name, '');
  expect(await migrate(file)).toEqual(namesOf(all));
});

function open(file: string): Sqlite.Database {
  const db = new Sqlite(file);
  onTestFinished(() => void db.close());
  return db;
}

const locks = { writer: 'BEGIN IMMEDIATE', reader: 'BEGIN; SELECT * FROM sqlite_master' };
const notCopied = { code: 'SQLITE_BUSY', message: expect.stringContaining('nothing was copied') };

// A writer stops the copy at its first page, and a reader at its commit. Both come after the check for other programs.
test.each([
  ['writer', 'WAL'],
  ['writer', 'DELETE'],
  ['reader', 'DELETE'],
] as const)('a restore that a %s blocks in %s mode fails, and the next start restores the copy', async (who, mode) => {
  const file = await databaseAfter(all.slice(0, -1));
  query(file, `PRAGMA journal_mode = ${mode}`);
  const before = rowsIn(file);
  copyFileSync(file, copyOf(file));
  query(file, 'UPDATE _prisma_migrations SET finished_at = NULL');
  query(file, "UPDATE User SET name = 'half migrated'");
  const restoring = restore(copyOf(file), file);
  const other = open(file).exec(locks[who]);
  await expect(restoring).rejects.toMatchObject(notCopied);
  other.close();
  await migrate(file);
  expectWhole(file, before);
});

test.each(['writer', 'reader'] as const)('a copy that a %s blocks fails, and the earlier copy stays', async (who) => {
  const file = await databaseAfter(all);
  const copy = copyOf(file);
  copyFileSync(file, copy);
  const copying = makeCopy(open(file), copy);
  open(`${copy}.part`).exec(locks[who]);
  await expect(copying).rejects.toMatchObject(notCopied);
  expect(rowsIn(copy)).toEqual(rowsIn(file));
  expect(existsSync(`${copy}.part`)).toBe(false);
});
