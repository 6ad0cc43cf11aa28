// The command `node prisma/migrate.mjs`: its messages and exit codes, and the database that it leaves.
// @module-tag slow
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { linkFolder, withSlashes } from '#lib/testing/paths.fixture.ts';
import { Prisma } from '../generated/client.ts';
import { prismaOn } from './prisma.fixture.ts';

const here = path.resolve('prisma');
const folder = mkdtempSync(path.join(os.tmpdir(), 'fencepost-migrate-'));
const file = path.join(folder, 'test.db');

function migrate(...args: string[]) {
  const all = [path.join(here, 'migrate.mjs'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, all, { cwd: folder, encoding: 'utf8' });
  return { status, stdout, stderr };
}

const migrations = readdirSync(path.join(here, 'migrations'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => entry.name)
  .sort();

let first: ReturnType<typeof migrate>;
let db: ReturnType<typeof prismaOn>;
beforeAll(async () => {
  first = migrate('test.db');
  db = prismaOn(file);
  await db.$queryRaw`PRAGMA journal_mode = WAL`;
});
afterAll(async () => {
  await db.$disconnect();
  rmSync(folder, { recursive: true, force: true });
});

// `db` stays open, as it does while a server is running.
describe('migrating', () => {
  test('an empty file gets every migration in order, and the output names each', () => {
    const lines = migrations.map((name) => `Applied migration ${name}\n`).join('');
    expect(first).toEqual({ status: 0, stdout: lines, stderr: '' });
  });

  test('a second run applies nothing and keeps the rows', async () => {
    await db.user.create({ data: { id: 'ada', email: 'ada@example.org' } });
    expect(migrate('test.db')).toEqual({ status: 0, stdout: '', stderr: '' });
    expect(await db.user.findUnique({ where: { id: 'ada' } })).toMatchObject({ email: 'ada@example.org' });
  });

  test('a missing migration is refused in one line while another server has the file open, and nothing changes', async () => {
    const newest = migrations.at(-1)!;
    const rename = (from: string, to: string) =>
      db.$executeRaw`UPDATE _prisma_migrations SET migration_name = ${to} WHERE migration_name = ${from}`;
    await rename(newest, 'of-old');
    const { status, stdout, stderr } = migrate('test.db');
    await rename('of-old', newest);
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
    expect(stderr).toMatch(/^The database is in use: [^\n]+\n$/);
  });

  test('when an earlier release was stopped within a migration, its copy is restored and migrated', async () => {
    const cut = path.join(folder, 'cut.db');
    expect(migrate('cut.db').status).toBe(0);
    const half = prismaOn(cut);
    await half.user.create({ data: { id: 'kept' } });
    await half.$executeRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)').catch(() => {});
    await half.$queryRawUnsafe(`VACUUM INTO '${cut}.before-migration'`);
    await half.$executeRawUnsafe('UPDATE _prisma_migrations SET finished_at = NULL');
    await half.$executeRawUnsafe('DROP TABLE Attempt');
    await half.$disconnect();
    const again = migrate('cut.db');
    expect(again.status).toBe(0);
    expect(again.stdout).toContain('starting again from the copy');
    const healed = prismaOn(cut);
    expect(await healed.user.findMany({ select: { id: true } })).toEqual([{ id: 'kept' }]);
    expect(await healed.attempt.count()).toBe(0);
    await healed.$disconnect();
    expect(readdirSync(folder).filter((name) => name.includes('before-migration'))).toEqual([]);
  });

  test('a file that is not a database is refused and not changed', () => {
    const text = 'these are my notes and not a database\n'.repeat(200);
    writeFileSync(path.join(folder, 'odd.db'), text);
    const { status, stderr } = migrate('odd.db');
    expect(status).toBe(1);
    expect(stderr).toMatch(/odd\.db is damaged, or is not a SQLite database\. Restore a backup [^\n]+\n$/);
    expect(readFileSync(path.join(folder, 'odd.db'), 'utf8')).toBe(text);
  });

  test.each([
    [[]],
    [['a.db', 'b.db']],
    [['--help']],
    [['--new']],
    [['--new', 'Not Snake']],
    [['--new', '../escape']],
    [['']],
  ])('%j prints the usage, exits with code 2 and writes no file', (args) => {
    const before = readdirSync(folder);
    const { status, stdout, stderr } = migrate(...args);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toBe('usage: node prisma/migrate.mjs DATABASE_FILE | --new name_in_snake_case\n');
    expect(readdirSync(folder)).toEqual(before);
    expect(readdirSync(path.join(here, 'migrations')).filter((name) => name.includes('scape'))).toEqual([]);
  });
});

test('--new writes the SQL that a changed schema needs, for both databases', () => {
  const project = path.join(folder, 'project');
  const prisma = path.join(project, 'prisma');
  for (const name of ['package.json', 'prisma', 'lib/node/install', 'lib/node/cli/migrate', 'lib/node/store']) {
    cpSync(name, path.join(project, name), { recursive: true });
  }
  linkFolder(path.join(here, '..', 'node_modules'), path.join(project, 'node_modules'));
  const schema = readFileSync(path.join(prisma, 'schema.prisma'), 'utf8');
  const changed = schema.replace('model Prediction {', 'model Prediction {\n  note String?');
  writeFileSync(path.join(prisma, 'schema.prisma'), changed);
  const args = [path.join(prisma, 'migrate.mjs'), '--new', 'add_note'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(withSlashes(stdout)).toMatch(/^prisma\/migrations\/(\d{14}_add_note)\nprisma\/postgres\/\1\n$/);
  const folders = stdout.trim().split('\n');
  expect(folders.map((name) => readFileSync(path.join(project, name, 'migration.sql'), 'utf8'))).toEqual([
    '-- AlterTable\nALTER TABLE "Prediction" ADD COLUMN "note" TEXT;\n',
    '-- AlterTable\nALTER TABLE "Prediction" ADD COLUMN     "note" TEXT COLLATE "C";\n',
  ]);
  expect(readFileSync(path.join(prisma, 'migrations', 'schema.prisma'), 'utf8')).toBe(changed);
});

describe('the schema and the migrations agree', () => {
  type Model = { findFirst(): Promise<unknown> };
  const modelOf = (name: string) => (db as unknown as Record<string, Model>)[name[0]!.toLowerCase() + name.slice(1)]!;

  test.each(Object.values(Prisma.ModelName))('every column of %s can be read', async (name) => {
    await expect(modelOf(name).findFirst()).resolves.toBeDefined();
  });

  test('the database has only the tables of the schema', async () => {
    const tables = await db.$queryRaw<{ name: string }[]>`SELECT name FROM sqlite_master WHERE type = 'table'`;
    const own = tables.map((row) => row.name).filter((name) => !/^(sqlite|_prisma)_/.test(name));
    expect(own.sort()).toEqual(Object.values(Prisma.ModelName).sort());
  });

  test('the schema copy for the next migration equals today’s schema', () => {
    const read = (name: string) => readFileSync(path.join(here, name), 'utf8');
    expect(read('migrations/schema.prisma')).toBe(read('schema.prisma'));
  });
});

describe('an opened database', () => {
  test('refuses rows of a user who does not exist', async () => {
    const orphan = db.lessonRead.create({ data: { userId: 'nobody', slug: 'fencing', at: new Date(0) } });
    await expect(orphan).rejects.toMatchObject({ code: 'P2003' });
  });

  test('deletes everything of a deleted user', async () => {
    await db.user.create({
      data: {
        id: 'grace',
        lessonsRead: { create: { slug: 'fencing', at: new Date(0) } },
        accounts: { create: { provider: 'github', providerAccountId: '1' } },
        quizAnswers: { create: { id: 'q', quizId: 'x', given: '0', correct: true, at: new Date(0) } },
      },
    });
    await db.user.delete({ where: { id: 'grace' } });
    expect(await db.lessonRead.count()).toBe(0);
    expect(await db.oAuthAccount.count()).toBe(0);
    expect(await db.quizAnswer.count()).toBe(0);
  });
});
