// What `transact` promises, on SQLite.
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { connect, type Transaction, transact } from './database.ts';
import { findNotes, saveNotes } from './notes.ts';
import { openSqlite } from './sqlite/open.ts';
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
const insertOrphan = ({ query }: Transaction) =>
  query("INSERT INTO LessonRead (userId, slug, at) VALUES ('nobody', 'x', '')", {});

function lockedByAnother(): Sqlite.Database {
  const other = new Sqlite(site.file).exec('BEGIN IMMEDIATE');
  onTestFinished(() => void other.close());
  return other;
}

describe.each([false, true])('a transaction with onlyPrepared: %s', (onlyPrepared) => {
  const write = (name: string, work: (tx: Transaction) => Promise<unknown> = insertUser, maxWaitMs?: number) =>
    transact(`${name} ${onlyPrepared}`, work, { onlyPrepared, maxWaitMs });
  const exists = async (name: string) => (await findProfile(`${name} ${onlyPrepared}`)) !== null;

  test('is seen by nobody else, and when it is rolled back, a write beside it stays', async () => {
    let beside: Promise<unknown> | undefined;
    const failing = write('inside', async (tx) => {
      await insertUser(tx);
      beside = Promise.all([
        write('beside'),
        transact(`other kind ${onlyPrepared}`, insertUser, { onlyPrepared: !onlyPrepared }),
      ]);
      await manyTurns();
      expect([await exists('inside'), await findProfile(tx)]).toMatchObject([false, { guest: true }]);
      expect(await findNotes(tx)).toEqual({});
      throw new Error('rolled back');
    });
    await expect(failing).rejects.toThrow('rolled back');
    await beside;
    expect([await exists('inside'), await exists('beside'), await exists('other kind')]).toEqual([false, true, true]);
  });

  test('writes to the disk before it answers, and refuses references to rows that do not exist', async () => {
    const pragmas = await write('pragmas', ({ query }) =>
      Promise.all(['journal_mode', 'synchronous', 'secure_delete'].map((name) => query(`PRAGMA ${name}`, {}))),
    );
    expect(pragmas).toEqual([[['wal']], [[2]], [[1]]]);
    await expect(write('orphan', insertOrphan)).rejects.toThrow(/FOREIGN KEY/i);
  });

  test('waits while another program holds the lock, runs its work once, and reading goes on', async () => {
    const other = lockedByAnother();
    let runs = 0;
    const saved = write('waiting', async (tx) => {
      runs += 1;
      await findProfile(tx);
      await insertUser(tx);
    });
    await manyTurns();
    expect([runs, await exists('waiting')]).toEqual([0, false]);
    other.exec('COMMIT');
    await saved;
    expect([runs, await exists('waiting')]).toEqual([1, true]);
  });

  test('gives up when its time to wait is over', async () => {
    lockedByAnother();
    await expect(write('impatient', insertUser, 0)).rejects.toThrow();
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

test('nothing can be written outside a transaction', async () => {
  const { prisma, query } = await connect('outside');
  await expect(prisma.user.create({ data: { id: 'outside' } })).rejects.toThrow(/readonly/);
  await expect(query("INSERT INTO User (id) VALUES ('outside')", {})).rejects.toThrow(/readonly/);
});

test('a database that cannot use the write-ahead log is refused', async () => {
  await expect(openSqlite(':memory:')).rejects.toThrow('write-ahead log');
});
