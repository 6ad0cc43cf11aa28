// What `transact` promises, on both databases.
import Sqlite from 'better-sqlite3';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { type Connection, connect, type Transaction, transact } from './database.ts';
import { findNotes, saveNotes } from './notes.ts';
import { isOnPostgres } from './postgres/schema.fixture.ts';
import { findProfile, saveUser } from './users.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function manyTurns(): Promise<void> {
  for (let turn = 0; turn < 50; turn += 1) await new Promise(setImmediate);
}

const insertUser = ({ query, userId }: Transaction) => query('INSERT INTO User (id) VALUES (:userId)', { userId });

/** Makes the user, and locks their row as another process would. Returns what ends the lock. */
async function lockedByAnother(id: string): Promise<() => unknown> {
  await transact(id, insertUser);
  if (!isOnPostgres) {
    const other = new Sqlite(site.file).exec('BEGIN IMMEDIATE');
    onTestFinished(() => void other.close());
    return () => other.exec('COMMIT');
  }
  const other = new pg.Client(site.file);
  await other.connect();
  onTestFinished(() => other.end());
  await other.query(`BEGIN; SELECT 1 FROM "User" WHERE id = '${id}' FOR UPDATE`);
  return () => other.query('COMMIT');
}

describe('a transaction', () => {
  const write = (name: string, work: (tx: Transaction) => Promise<unknown> = insertUser, maxWaitMs?: number) =>
    transact(name, work, { maxWaitMs });
  const exists = async (name: string) => (await findProfile(name)) !== null;

  test('is seen by nobody else, and when it is rolled back, a write beside it stays', async () => {
    let beside: Promise<unknown> | undefined;
    const failing = write('inside', async (tx) => {
      await insertUser(tx);
      beside = write('beside');
      await manyTurns();
      expect([await exists('inside'), await findProfile(tx)]).toMatchObject([false, { guest: true }]);
      throw new Error('rolled back');
    });
    await expect(failing).rejects.toThrow('rolled back');
    await beside;
    expect([await exists('inside'), await exists('beside')]).toEqual([false, true]);
  });

  test('waits while another program holds the lock, runs its work once, and reading goes on', async () => {
    const unlock = await lockedByAnother('waiting');
    let runs = 0;
    const saved = write('waiting', async ({ query, userId }) => {
      runs += 1;
      await query("UPDATE User SET name = 'Ada' WHERE id = :userId", { userId });
    });
    const name = async () => (await findProfile('waiting'))?.name;
    await manyTurns();
    expect([await name(), runs]).toEqual([null, 0]);
    await unlock();
    await saved;
    expect([await name(), runs]).toEqual(['Ada', 1]);
  });

  test('gives up when its time to wait is over, and the next one works', async () => {
    const unlock = await lockedByAnother('impatient');
    await expect(write('impatient', findProfile, 0)).rejects.toThrow();
    await unlock();
    expect(await write('impatient', findProfile)).toMatchObject({ guest: true });
  });

  test('refuses references to rows that do not exist', async () => {
    const sql = "INSERT INTO LessonRead (userId, slug, at) VALUES ('unknown', 'x', '2026-01-01')";
    await expect(write('orphan', ({ query }) => query(sql, {}))).rejects.toThrow(/FOREIGN KEY/i);
  });
});

test('one user’s transactions take turns, so reading and then writing loses no update', async () => {
  await transact('counter', (tx) => saveUser(tx));
  const increment = () =>
    transact('counter', async (tx) => {
      const { count = '0' } = await findNotes(tx);
      await new Promise(setImmediate);
      await saveNotes(tx, [{ about: 'count', text: String(Number(count) + 1), changedAt: new Date() }]);
    });
  await Promise.all(Array.from({ length: 40 }, increment));
  expect(await findNotes('counter')).toEqual({ count: '40' });
});

test('raw SQL gives times as they are stored, and takes no value from inside a quoted text', async () => {
  await site.db.user.create({ data: { id: 'raw', createdAt: new Date(0) } });
  const select = ({ query }: Connection) => query("SELECT createdAt, '12:30' FROM User WHERE id = :id", { id: 'raw' });
  const rows = [['1970-01-01T00:00:00.000+00:00', '12:30']];
  expect([await select(await connect('raw')), await transact('raw', select)]).toEqual([rows, rows]);
});
