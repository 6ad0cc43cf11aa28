// What a sign-in or a sign-up does with the browser's guest, by the answer that it sends.
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { savePassword } from '../../../../app/account/actions.ts';
import { POST as findGuest } from '../../../../app/api/guest/route.ts';
import { GET as getMe } from '../../../../app/api/me/route.ts';
import { createAccount } from '../../../../app/sign-up/actions.ts';
import { saveNote } from '../cards/notes.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { refuseOthers } from '../session/action.ts';
import { startSession } from '../session/session.ts';
import { viewer } from '../session/viewer.ts';
import { answerAuth } from '../sync/histories/auth.fixture.ts';
import { newAccount, newPassword, password, submit } from './account.fixture.ts';
import { userOfOAuth } from './account.ts';
import { authOptions } from './auth.ts';
import { declinesGuest } from './guest-choice.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

const notesOf = (userId: string): Promise<number> => site.db.note.count({ where: { userId } });
const find = async (guest: object) =>
  (await findGuest(new Request('http://localhost/api/guest', { method: 'POST', body: JSON.stringify(guest) }))).json();

async function newGuest(): Promise<{ id: string; proof: string }> {
  site.cookies.clear();
  await saveNote({ about: 'lesson:fencing', text: 'mine', seen: [''] });
  const { id } = await viewer();
  return { id, proof: (await find({ id })).proof };
}

const choices = [
  [{}, true],
  [{ guest: 'add' }, true],
  [{ guest: 'leave' }, false],
] as const;

test.each(choices)('a sign-in with a password and %j takes the guest: %s', async (choice, isTaken) => {
  const { id, email } = await newAccount(site);
  const guest = await newGuest();
  await answerAuth(['callback', 'credentials'], new URLSearchParams({ email, password, ...choice }));
  await submit(savePassword, { current: password, password: newPassword });
  // Another tab, perhaps of a released version, still has the guest's proof or a visitor's page.
  expect((await find(guest)).kind).toBe(isTaken ? 'signed-in' : 'left-behind');
  expect(await refuseOthers({ viewerId: 'visitor' }, await viewer())).toEqual(isTaken ? null : { kind: 'wrong-user' });
  expect([await notesOf(id), await notesOf(guest.id)]).toEqual(isTaken ? [1, 0] : [0, 1]);
});

test.each(choices)('a sign-in with GitHub and %j takes the guest: %s', async (choice, isTaken) => {
  for (const hasAccount of [true, false]) {
    const identity = { provider: 'github', providerAccountId: crypto.randomUUID() };
    if (hasAccount) await userOfOAuth({ ...identity, name: null }, null);
    const guest = await newGuest();
    // An earlier try was given up.
    await declinesGuest(['signin', 'github'], new URLSearchParams({ guest: 'leave' }));
    await declinesGuest(['signin', 'github'], new URLSearchParams(choice));
    const { jwt } = authOptions(guest.id, await declinesGuest(['callback', 'github'], null)).callbacks;
    const { sub, version, device } = await jwt({ token: {}, user: {}, account: { type: 'oauth', ...identity } });
    await startSession(sub, version, device);
    await find(guest);
    expect(await notesOf(sub)).toBe(isTaken ? 1 : 0);
  }
});

const newcomer = () => ({ email: `${crypto.randomUUID()}@example.org`, password });

test.each(choices)('a sign-up with %j takes the guest: %s', { tags: 'slow' }, async (choice, isTaken) => {
  const guest = await newGuest();
  expect(await submit(createAccount, { ...newcomer(), ...choice })).toBe('/account?new=1');
  expect((await find(guest)).kind).toBe(isTaken ? 'signed-in' : 'left-behind');
  expect(await notesOf((await viewer()).id)).toBe(isTaken ? 1 : 0);
  site.cookies.clear();
  expect((await find(guest)).kind).toBe(isTaken ? 'signed-up' : 'found');
});

test('“No” gives no second account to somebody who is signed in', { tags: 'slow' }, async () => {
  const { id } = await newAccount(site);
  expect(await submit(createAccount, { ...newcomer(), guest: 'leave' })).toEqual({
    form: expect.stringContaining('already signed in'),
  });
  expect((await viewer()).id).toBe(id);
});

test('only the session that declined a guest is given their proof', { tags: 'slow' }, async () => {
  const declined = async () => (await (await getMe(new Request('http://localhost/api/me'))).json()).declinedGuest;
  const guest = await newGuest();
  const account = { ...newcomer(), guest: 'leave' };
  await submit(createAccount, account);
  expect(await declined()).toEqual(guest);
  await answerAuth(['callback', 'credentials'], new URLSearchParams(account));
  expect(await declined()).toBeUndefined();
});

test('an unknown answer is no yes', async () => {
  expect(await declinesGuest(['callback', 'credentials'], new URLSearchParams({ guest: 'No' }))).toBeNull();
  expect(await submit(createAccount, { ...newcomer(), guest: 'No' })).toHaveProperty('guest');
});
