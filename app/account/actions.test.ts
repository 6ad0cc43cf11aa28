// Which cookies and passwords work after each change to an account.
import { encode } from 'next-auth/jwt';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  from,
  inBrowser,
  newAccount,
  newPassword,
  password,
  submit,
} from '#lib/node/server/account/account.fixture.ts';
import { authOptions } from '#lib/node/server/account/auth.ts';
import { createResetLink } from '#lib/node/server/account/reset.ts';
import { checkPassword } from '#lib/node/server/account/sign-in.ts';
import { openSite, type Site, sessionCookie } from '#lib/node/server/fresh-site.fixture.ts';
import { maySignUp } from '#lib/node/server/session/limits.ts';
import { sessionName, startSession } from '#lib/node/server/session/session.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { askForLink, resetPassword } from '../reset-password/actions.ts';
import { createAccount } from '../sign-up/actions.ts';
import { deleteAccount, saveEmail, savePassword } from './actions.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const signIn = async (email: string, given: string): Promise<string> =>
  (await checkPassword(email, given, Date.now())).kind;

/** Tells whom a cookie of 7b1ab2b, which names no version, opens now. */
async function oldCookieOf(sub: string): Promise<() => Promise<string | undefined>> {
  const cookies = new Map([[sessionCookie, await encode({ token: { sub }, secret: process.env.NEXTAUTH_SECRET! })]]);
  const opens = async () => (await inBrowser(cookies, viewer))?.id;
  expect(await opens()).toBe(sub);
  return opens;
}

async function tokenFor(email: string, now = Date.now()): Promise<string> {
  const link = (await createResetLink(email, 'http://localhost', now))!;
  return new URL(link).searchParams.get('token')!;
}

describe('old cookies end', () => {
  test('at sign-up, and this browser stays signed in', { tags: 'slow' }, async () => {
    const guest = await site.newUser();
    await startSession(guest);
    const opens = await oldCookieOf(guest);
    expect(await submit(createAccount, { email: 'new@example.org', password })).toBe('/account?new=1');
    expect([await opens(), (await viewer())?.id]).toEqual([undefined, guest]);
  });

  test('at a change of password, and this browser stays signed in', async () => {
    const { id, email } = await newAccount(site);
    const opens = await oldCookieOf(id);
    expect(await submit(savePassword, { current: password, password: newPassword })).toBe('/account?changed=password');
    expect([await opens(), (await viewer())?.id]).toEqual([undefined, id]);
    expect([await signIn(email, password), await signIn(email, newPassword)]).toEqual(['wrong', 'signed-in']);
  });

  test('at sign-out, and an ended cookie can neither be renewed nor end a later session', async () => {
    const { id } = await newAccount(site);
    const opens = await oldCookieOf(id);
    const token = site.cookies.get(sessionName());
    const { events, jwt } = authOptions(null);
    const signOut = () => events!.signOut!({ token: { sub: id } } as never);
    await signOut();
    expect([await opens(), await viewer(), await jwt!.decode!({ token, secret: '' })]).toEqual([undefined, null, null]);
    await startSession(id, (await site.db.user.findUniqueOrThrow({ where: { id } })).sessionVersion);
    await signOut();
    expect((await viewer())?.id).toBe(id);
  });
});

describe('after a restore', () => {
  /** Returns a function that puts the user's row back as it is now. */
  async function backUp(id: string): Promise<() => Promise<unknown>> {
    const data = await site.db.user.findUniqueOrThrow({ where: { id } });
    return () => site.db.user.update({ where: { id }, data });
  }

  test('a user who was still a guest in the backup reaches that progress', async () => {
    const guest = await site.newUser();
    await startSession(guest);
    const restore = await backUp(guest);
    await submit(createAccount, { email: 'later@example.org', password });
    await restore();
    expect(await viewer()).toMatchObject({ id: guest, guest: true });
  });

  test('ending the sessions revives no cookie from after the backup', async () => {
    const { id } = await newAccount(site);
    const restore = await backUp(id);
    const first = new Map(site.cookies);
    await submit(savePassword, { current: password, password: newPassword });
    await restore();
    await inBrowser(first, () => submit(savePassword, { current: password, password: newPassword }));
    expect(await viewer()).toBeNull();
  });
});

test('a new e-mail signs in instead of the old one, and ends links that went to the old one', async () => {
  const taken = await newAccount(site);
  const { id, email } = await newAccount(site);
  const token = await tokenFor(email);
  expect(await submit(saveEmail, { email: taken.email, current: password })).toHaveProperty('email');
  expect(await submit(saveEmail, { email: ' Moved@Example.org', current: password })).toBe('/account?changed=email');
  expect(await viewer()).toMatchObject({ id, email: 'moved@example.org' });
  expect(await signIn('moved@example.org', password)).toBe('signed-in');
  expect(await submit(resetPassword, { token, password: newPassword })).toHaveProperty('form');
});

test('a cookie without the password changes and deletes nothing', async () => {
  const { id } = await newAccount(site);
  const before = await site.everything();
  const fields = { viewerId: id, current: 'delete', password: newPassword, email: 'thief@example.org' };
  for (const action of [savePassword, saveEmail, deleteAccount]) {
    expect(await submit(action, fields)).toEqual({ current: 'Wrong password.' });
  }
  expect(await site.everything()).toEqual(before);
});

test.each([' '.repeat(10), 'password12', '1234567890', 'qwertyuiop1', 'fencepost1'])(
  '“%s” is refused as a new password',
  async (weak) => {
    const { email } = await newAccount(site);
    const fields = { email: 'weak@example.org', current: password, password: weak, token: await tokenFor(email) };
    for (const action of [createAccount, savePassword, resetPassword]) {
      expect(await submit(action, fields)).toEqual({ password: expect.stringContaining('too easy to guess') });
    }
  },
);

describe('a link for a new password', () => {
  test('works once, ends all sessions, and is not stored', async () => {
    const { id, email } = await newAccount(site);
    const opens = await oldCookieOf(id);
    const token = await tokenFor(email);
    expect(JSON.stringify((await site.everything()).User)).not.toContain(token);
    expect(await submit(resetPassword, { token, password: newPassword })).toBe('/sign-in?changed=password');
    expect([await opens(), await signIn(email, newPassword)]).toEqual([undefined, 'signed-in']);
    expect(await submit(resetPassword, { token, password })).toHaveProperty('form');
  });

  test('ends after an hour, or when a newer one is made', async () => {
    const { email } = await newAccount(site);
    for (const token of [await tokenFor(email), await tokenFor(email, Date.now() - 3_600_001), '']) {
      expect(await submit(resetPassword, { token, password: newPassword })).toHaveProperty('form');
    }
  });

  test('is not promised by a site that sends no mail', async () => {
    expect(await submit(askForLink, { email: 'ada@example.org' })).toEqual({
      form: expect.stringContaining('operator'),
    });
  });
});

test('asking who has an account is limited by address', { tags: 'slow' }, async () => {
  const { email } = await newAccount(site);
  const ask = (address: string) => from(address, () => submit(saveEmail, { email, current: password }));
  for (let at = 0; at < 119; at += 1) await from('curious', () => maySignUp(Date.now()));
  await ask('curious');
  const tooMany = { form: expect.stringContaining('Too many') };
  expect(await ask('curious')).toEqual(tooMany);
  expect(await from('curious', () => submit(createAccount, { email, password }))).toEqual(tooMany);
  expect(await ask('another')).toBe('/account?changed=email');
});

test('a guest deletes their data by typing the word, and keeps no cookie', async () => {
  const viewerId = await site.newUser();
  await startSession(viewerId);
  expect(await submit(deleteAccount, { viewerId, current: 'no' })).toHaveProperty('current');
  expect(await submit(deleteAccount, { viewerId, current: 'Delete ' })).toEqual({});
  expect(await site.db.user.count({ where: { id: viewerId } })).toBe(0);
  expect([...site.cookies.values()].join('')).toBe('');
});

test('a repeated deletion succeeds, but only for the cookie of a user who is gone', async () => {
  const { id } = await newAccount(site);
  const remove = () => submit(deleteAccount, { viewerId: id, current: password });
  const cookies = new Map(site.cookies);
  await startSession(id, 123);
  expect(await remove()).toHaveProperty('form');
  for (const _ of [1, 2]) expect(await inBrowser(new Map(cookies), remove)).toEqual({});
  expect(await inBrowser(new Map(), remove)).toHaveProperty('form');
});
