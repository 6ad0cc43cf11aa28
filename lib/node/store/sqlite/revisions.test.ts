import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { database, transact } from '../database.ts';
import { saveNotes } from '../notes.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** Which of two users have a new revision after the work. */
async function changedBy(work: (first: string) => Promise<unknown>): Promise<boolean[]> {
  const [db, users] = [await database(), [await site.newUser(), await site.newUser()]];
  const before = users.map(db.revisionOf);
  await work(users[0]);
  return users.map((id, at) => db.revisionOf(id) !== before[at]);
}

const withPrisma = (id: string) =>
  transact(id, (tx) => saveNotes(tx, [{ about: 'a', text: 'b', changedAt: new Date() }]));
const prepared = (id: string) =>
  transact(id, ({ query }) => query('UPDATE User SET name = 1 WHERE id = :id', { id }), { onlyPrepared: true });

test.each([withPrisma, prepared])('a transaction ends the revision of its user alone (%#)', async (write) => {
  expect(await changedBy(write)).toEqual([true, false]);
});

test('another program’s write ends every revision, also just before one of our own', async () => {
  expect(await changedBy(site.newUser)).toEqual([true, true]);
  expect(await changedBy((id) => site.newUser().then(() => withPrisma(id)))).toEqual([true, true]);
});
