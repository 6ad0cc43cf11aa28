// Limits hold the address that exceeds them, and no other.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { database } from '#lib/node/store/database.ts';
import { from, inBrowser, newAccount, password } from '../account/account.fixture.ts';
import { rememberBrowser } from '../account/known-browser.ts';
import { checkPassword } from '../account/sign-in.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { mayAskForMail, mayBecomeGuest, maySignUp, takeGuess } from './limits.ts';
import { viewerOrGuest } from './viewer.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const signIn = async (address: string, email: string, given = password): Promise<string> =>
  (await from(address, () => checkPassword(email, given, Date.now()))).kind;

async function guessUntilThrottled(address: string, email: string): Promise<void> {
  await inBrowser(new Map(), async () => {
    for (let guess = 0; guess < 10; guess += 1) expect(await signIn(address, email, 'wrong')).toBe('wrong');
    expect(await signIn(address, email)).toBe('throttled');
  });
}

test('a guess that is refused writes nothing', async () => {
  const { email } = await newAccount(site);
  await guessUntilThrottled('persistent', email);
  const transact = vi.spyOn(await database(), 'transact');
  onTestFinished(() => transact.mockRestore());
  expect(await signIn('persistent', email)).toBe('throttled');
  expect(transact).not.toHaveBeenCalled();
});

test('wrong passwords from elsewhere do not lock the owner out', async () => {
  const { email } = await newAccount(site);
  await guessUntilThrottled('guesser', email);
  expect(await signIn('owner', email)).toBe('signed-in');
  expect(await signIn('guesser', email)).toBe('throttled');
});

test('at a shared address, only a browser that has signed in to this account before gets through', async () => {
  const other = await newAccount(site);
  const { id, email } = await newAccount(site);
  await guessUntilThrottled('office', email);
  await rememberBrowser(other.id);
  expect(await signIn('office', email)).toBe('throttled');
  await rememberBrowser(id);
  expect(await signIn('office', email)).toBe('signed-in');
});

test('one password tried on many accounts is stopped, and right passwords do not count', async () => {
  const guess = () => from('sprayer', () => takeGuess(`${randomUUID()}@example.org`, null, 0));
  for (let right = 0; right < 10; right += 1) await (await guess())!();
  expect((await Promise.all(Array.from({ length: 210 }, guess))).filter(Boolean)).toHaveLength(200);
});

test('a class of 40 at one address meets no limit, with two devices, a second sign-up and three typos each', async () => {
  const now = Date.now();
  async function learner(): Promise<readonly unknown[]> {
    const email = `${randomUUID()}@example.org`;
    const guess = () => takeGuess(email, null, now);
    const guests = [await mayBecomeGuest(now), await mayBecomeGuest(now)];
    const signUps = [await maySignUp(now), await maySignUp(now)];
    // The right password counts too until it is checked, and the whole class may be waiting for that.
    const guesses = [await guess(), await guess(), await guess(), await guess()];
    return [...guests, ...signUps, ...guesses, await mayAskForMail(now)];
  }
  const allowed = await Promise.all(Array.from({ length: 40 }, () => from('school', learner)));
  expect(allowed.flat().filter(Boolean)).toHaveLength(40 * 9);
});

test('one address makes 200 guests in an hour, and another address still can', async () => {
  const visit = (address: string) => inBrowser(new Map(), () => from(address, viewerOrGuest));
  const before = await site.db.user.count();
  for (let guest = 0; guest < 199; guest += 1) await from('crowd', () => mayBecomeGuest(Date.now()));
  await visit('crowd');
  await expect(visit('crowd')).rejects.toThrow('too many guests');
  expect(await site.db.user.count()).toBe(before + 1);
  expect(await visit('newcomer')).toMatchObject({ guest: true });
});
