// Limits hold the address that exceeds them, and no other.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { database } from '#lib/node/store/database.ts';
import { from, inBrowser, newAccount, password } from '../account/account.fixture.ts';
import { rememberBrowser } from '../account/known-browser.ts';
import { checkPassword } from '../account/sign-in.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { takeGuess } from './limits.ts';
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
  const [other, { id, email }] = [await newAccount(site), await newAccount(site)];
  await guessUntilThrottled('office', email);
  await rememberBrowser(other.id);
  expect(await signIn('office', email)).toBe('throttled');
  await rememberBrowser(id);
  expect(await signIn('office', email)).toBe('signed-in');
});

test('one password tried on many accounts is stopped, and right passwords do not count', async () => {
  const guess = () => from('sprayer', () => takeGuess(`${randomUUID()}@example.org`, null, 0));
  for (let right = 0; right < 100; right += 1) await (await guess())!();
  expect((await Promise.all(Array.from({ length: 60 }, guess))).filter(Boolean)).toHaveLength(50);
});

test('one address makes 60 guests in an hour, and another address still can', async () => {
  const visit = (address: string) => inBrowser(new Map(), () => from(address, viewerOrGuest));
  const before = await site.db.user.count();
  for (let guest = 0; guest < 60; guest += 1) await visit('crowd');
  await expect(visit('crowd')).rejects.toThrow('too many guests');
  expect(await site.db.user.count()).toBe(before + 60);
  expect(await visit('newcomer')).toMatchObject({ guest: true });
});
