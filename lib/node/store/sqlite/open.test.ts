// What `transact` promises only on SQLite.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { connect, type Transaction, transact } from '../database.ts';
import { findProfile } from '../users.ts';
import { openSqlite } from './open.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const insertUser = ({ query, userId }: Transaction) => query('INSERT INTO User (id) VALUES (:userId)', { userId });
const insertOrphan = ({ query }: Transaction) =>
  query("INSERT INTO LessonRead (userId, slug, at) VALUES ('nobody', 'x', '')", {});

describe('a transaction', () => {
  const write = (name: string, work: (tx: Transaction) => Promise<unknown> = insertUser) => transact(name, work);
  const exists = async (name: string) => (await findProfile(name)) !== null;

  test('writes to the disk before it answers', async () => {
    const pragmas = await write('pragmas', ({ query }) =>
      Promise.all(['journal_mode', 'synchronous', 'secure_delete'].map((name) => query(`PRAGMA ${name}`, {}))),
    );
    expect(pragmas).toEqual([[['wal']], [[2]], [[1]]]);
  });

  test('whose COMMIT failed does not take the next one with it', async () => {
    const failing = write('failing', async (tx) => {
      // With this, a missing user is noticed only by the COMMIT, which then leaves the transaction open.
      await tx.query('PRAGMA defer_foreign_keys = ON', {});
      await insertOrphan(tx);
    });
    await expect(failing).rejects.toThrow();
    await write('later');
    expect(await exists('later')).toBe(true);
  });
});

test('nothing can be written outside a transaction', async () => {
  const { prisma, query } = await connect('outside');
  await expect(prisma.user.create({ data: { id: 'outside' } })).rejects.toThrow(/readonly/);
  await expect(query("INSERT INTO User (id) VALUES ('outside')", {})).rejects.toThrow(/readonly/);
});

test('a database that cannot use the write-ahead log is refused', async () => {
  await expect(openSqlite(':memory:')).rejects.toThrow('write-ahead log');
});
