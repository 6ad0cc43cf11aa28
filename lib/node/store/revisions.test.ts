// When a user's revision ends, on both databases.
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { type Connection, database, transact } from './database.ts';
import { saveNotes } from './notes.ts';
import { isOnPostgres } from './postgres/schema.fixture.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const revisionOf = async (id: string) => (await database()).revisionOf(id);

/** Which of two users have a new revision after the work. */
async function changedBy(work: (first: string, second: string) => Promise<unknown>): Promise<boolean[]> {
  const users = [await site.newUser(), await site.newUser()];
  const before = await Promise.all(users.map(revisionOf));
  await work(users[0], users[1]);
  return (await Promise.all(users.map(revisionOf))).map((after, at) => after !== before[at]);
}

const note = { about: 'a', text: 'b', changedAt: new Date() };
const addNote =
  (id: string) =>
  ({ query }: Connection) =>
    query(`INSERT INTO Note (userId, about, text, changedAt) VALUES (:id, 'c', 'd', '2026-01-01')`, { id });
const withPrisma = (id: string) => transact(id, (tx) => saveNotes(tx, [note]));
const prepared = (id: string) => transact(id, addNote(id), { onlyPrepared: true });

test.each([withPrisma, prepared])('a transaction ends the revision of its user alone (%#)', async (write) => {
  expect(await changedBy(write)).toEqual([true, false]);
});

test.each([withPrisma, prepared])('the revision after a transaction lasts (%#)', async (write) => {
  const id = await site.newUser();
  await write(id);
  expect(await revisionOf(id)).not.toBeNull();
  expect(await revisionOf(id)).toBe(await revisionOf(id));
});

test('a revision from during a transaction ends with it', async () => {
  const id = await site.newUser();
  const during = await transact(id, (tx) => saveNotes(tx, [note]).then(() => revisionOf(id)));
  expect(await revisionOf(id)).not.toBe(during);
});

test('another process’s transaction ends it, also just before one of our own', async () => {
  const other = await site.open();
  onTestFinished(() => other.close());
  const elsewhere = (id: string) => other.transact(id, addNote(id), { onlyPrepared: true });
  expect((await changedBy(elsewhere))[0]).toBe(true);
  expect(await changedBy((first, second) => elsewhere(second).then(() => withPrisma(first)))).toEqual([true, true]);
});

test('a row that another program adds ends it', async () => {
  expect((await changedBy((userId) => site.db.note.create({ data: { userId, ...note } })))[0]).toBe(true);
});

test('on SQLite another program’s write ends every revision, also just before one of our own', async () => {
  expect(await changedBy(site.newUser)).toEqual([!isOnPostgres, !isOnPostgres]);
  expect(await changedBy((id) => site.newUser().then(() => withPrisma(id)))).toEqual([true, !isOnPostgres]);
});
