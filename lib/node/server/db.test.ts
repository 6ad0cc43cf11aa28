// A write that succeeded stays, even if a transaction that was open at the same time is rolled back.
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openDatabase } from './db.ts';
import { openSite, type Site } from './fresh-site.fixture.ts';

let site: Site;

beforeAll(async () => {
  site = await openSite();
});

afterAll(() => site.close());

/** Prisma sends a query only when its promise is awaited. */
const send = <T>(query: PromiseLike<T>): Promise<T> => Promise.resolve(query);

/** Runs `beside` during a transaction that creates the user `inside` and is then rolled back. */
async function besideRollback<T>(beside: () => Promise<T>): Promise<T> {
  let answer: Promise<T> | undefined;
  const failing = site.db.$transaction(async (transaction) => {
    await transaction.user.create({ data: { id: 'inside' } });
    answer = beside();
    // Without the queue, the query would run now.
    for (let turn = 0; turn < 50; turn += 1) await new Promise(setImmediate);
    throw new Error('rolled back');
  });
  await expect(failing).rejects.toThrow('rolled back');
  return answer!;
}

test.each<[string, (db: Site['db'], id: string) => PromiseLike<unknown>]>([
  ['create', (db, id) => db.user.create({ data: { id } })],
  ['createMany', (db, id) => db.user.createMany({ data: [{ id }] })],
  ['raw', (db, id) => db.$executeRaw`INSERT INTO User (id) VALUES (${id})`],
])('a write (%s) beside an open transaction survives when that transaction is rolled back', async (id, write) => {
  await besideRollback(() => send(write(site.db, id)));
  const users = await site.db.user.findMany({ where: { id: { in: ['inside', id] } } });
  expect(users.map((user) => user.id)).toEqual([id]);
});

test('a read during an open transaction does not see its changes', async () => {
  expect(await besideRollback(() => send(site.db.user.count({ where: { id: 'inside' } })))).toBe(0);
});

test('many transactions and queries at once all succeed', async () => {
  const { db } = site;
  const work = Array.from({ length: 40 }, (_, at) =>
    at % 2 === 0
      ? db.user.create({ data: { id: `many-${at}` } })
      : db.$transaction((transaction) => transaction.user.create({ data: { id: `many-${at}` } })),
  );
  await Promise.all(work);
  expect(await db.user.count({ where: { id: { startsWith: 'many-' } } })).toBe(40);
});

test('the connection writes to the disk before it answers, and refuses references to rows that do not exist', async () => {
  const { db } = site;
  const pragma = async (name: string) =>
    Object.values((await db.$queryRawUnsafe<Record<string, unknown>[]>(`PRAGMA ${name}`))[0] ?? {})[0];
  expect(await pragma('journal_mode')).toBe('wal');
  expect(Number(await pragma('synchronous'))).toBe(2);
  expect(Number(await pragma('foreign_keys'))).toBe(1);
  await expect(db.lessonRead.create({ data: { userId: 'nobody', slug: 'x', at: new Date() } })).rejects.toThrow();
});

type Write = (db: Site['db'], id: string) => PromiseLike<unknown>;
const writes: readonly (readonly [string, Write])[] = [
  ['a query', (db, id) => db.user.create({ data: { id } })],
  [
    'a transaction that reads first',
    (db, id) =>
      db.$transaction(async (transaction) => {
        await transaction.user.count();
        await transaction.user.create({ data: { id } });
      }),
  ],
  ['a statement', (db, id) => db.direct.write(({ run }) => run('INSERT INTO User (id) VALUES (:id)', { id }))],
];

function lockedByAnother(): Sqlite.Database {
  const other = new Sqlite(site.db.direct.file).exec('BEGIN IMMEDIATE');
  onTestFinished(() => void other.close());
  return other;
}

test.each(writes)('%s waits while another program holds the lock, and reading goes on', async (id, write) => {
  const other = lockedByAnother();
  const saved = send(write(site.db, id));
  for (let turn = 0; turn < 50; turn += 1) {
    await new Promise(setImmediate);
    expect(await site.db.user.count({ where: { id } })).toBe(0);
  }
  other.exec('COMMIT');
  await saved;
  expect(await site.db.user.count({ where: { id } })).toBe(1);
});

test('a write gives up when its patience is over', async () => {
  lockedByAnother();
  await expect(site.db.direct.write(() => {}, 0)).rejects.toMatchObject({ code: 'SQLITE_BUSY' });
});

test.each(writes)(
  'after a COMMIT that failed, %s is committed and not left in the old transaction',
  async (name, write) => {
    const failing = site.db.$transaction(async (transaction) => {
      // With this, a missing user is noticed only by the COMMIT, which then leaves the transaction open.
      await transaction.$executeRaw`PRAGMA defer_foreign_keys = ON`;
      await transaction.lessonRead.create({ data: { userId: 'nobody', slug: 'x', at: new Date() } });
    });
    await expect(failing).rejects.toThrow();
    const id = `later ${name}`;
    await write(site.db, id);
    expect(site.db.direct.read('SELECT id FROM User WHERE id = :id', { id })).toEqual([[id]]);
  },
);

test('a database that cannot use the write-ahead log is refused', async () => {
  await expect(openDatabase('file::memory:')).rejects.toThrow('write-ahead log');
});
