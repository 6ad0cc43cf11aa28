// Signing in and deleting take many transactions. Wherever they stop, nothing is lost and nothing stays for good.
// @module-tag slow
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { database } from '#lib/node/store/database.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { progressIn, tablesOf, wholeLearner } from '../merge/merge.fixture.ts';
import { findViewer } from '../session/viewer.ts';
import { newAccount, password } from './account.fixture.ts';
import { eraseUser, finishDepartures } from './deletion.ts';
import { mergeGuest } from './merge-guest.ts';
import { checkPassword } from './sign-in.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** Lets `count` transactions commit, and rolls the next one back after its work. */
async function crashAfter(count: number, work: () => Promise<void>): Promise<void> {
  const db = await database();
  const { transact } = db;
  let left = count;
  const spy = vi.spyOn(db, 'transact').mockImplementation((userId, inside, options) =>
    transact(
      userId,
      async (connection) => {
        const result = await inside(connection);
        left -= 1;
        if (left < 0) throw new Error('crash');
        return result;
      },
      options,
    ),
  );
  await work()
    .catch((error) => expect(error.message).toBe('crash'))
    .finally(() => spy.mockRestore());
}

const exists = async (id: string): Promise<boolean> => (await site.db.user.count({ where: { id } })) > 0;

test('a guest’s move that crashes in every slice ends their session at once, and later has every row', {
  tags: 'slow',
}, async () => {
  const guest = await wholeLearner(site);
  const account = await newAccount(site);
  const before = await tablesOf(guest);
  await crashAfter(1, () => mergeGuest(guest, account.id));
  expect(await findViewer({ userId: guest, version: 0 })).toBeNull();
  for (let slice = 0; slice < 6; slice += 1) await crashAfter(1, finishDepartures);
  expect(await exists(guest)).toBe(true);
  // The learner signs in again, now as a visitor, while another process does its maintenance.
  await Promise.all([mergeGuest(null, account.id), finishDepartures()]);
  expect({ ...(await tablesOf(account.id)), User: [] }).toEqual({ ...before, User: [] });
  expect(await exists(guest)).toBe(false);
});

test('a guest who is moving goes to no second account, and is deleted with the first', async () => {
  const guest = await site.newUser();
  const first = await newAccount(site);
  const second = await newAccount(site);
  await site.db.lessonRead.create({ data: { userId: guest, slug: 'fencing', at: new Date() } });
  await crashAfter(1, () => mergeGuest(guest, first.id));
  await mergeGuest(guest, second.id);
  expect(Object.values(progressIn(await tablesOf(second.id))).flat()).toEqual([]);
  await eraseUser(first.id);
  await finishDepartures();
  expect(await exists(guest)).toBe(false);
});

test('a deletion that crashes has ended the sessions and freed the e-mail, and is completed later', async () => {
  const before = await site.everything();
  const { id: userId, email } = await newAccount(site);
  const changedAt = new Date();
  await site.db.note.createMany({
    data: Array.from({ length: 600 }, (_, at) => ({ userId, about: `${at}`, text: 'x', changedAt })),
  });
  await crashAfter(3, () => eraseUser(userId));
  expect(await site.db.note.count({ where: { userId } })).toBe(350);
  expect(await findViewer({ userId, version: 0 })).toBeNull();
  expect(await checkPassword(email, password, Date.now())).toEqual({ kind: 'wrong' });
  expect(await site.db.user.count({ where: { email } })).toBe(0);
  await finishDepartures();
  expect(await site.everything()).toEqual(before);
});
