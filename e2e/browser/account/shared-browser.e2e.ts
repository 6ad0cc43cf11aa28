// Two people use one browser in turn, and nothing of one reaches the other. The pages get real input only.
import { type Browser, chromium, expect, type Page } from '@playwright/test';
import { freshEmail, guestAnswer, password, signIn, signUp } from '../../support/account-forms.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { paceBrowser, test } from '../../support/pace.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { flags } from '../../support/settings.ts';
import { markRead, viewerOf } from '../../support/site/given-work.ts';
import { pause } from '../../support/site/pause.ts';

const notePlace = (page: Page) => page.locator('[data-note="lesson:leases"]');
const answer = (page: Page) => page.getByLabel('Your answer');
const exported = async (page: Page) => (await page.request.get('/api/export/data.json')).text();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function newAccount(browser: Browser): Promise<string> {
  const email = freshEmail();
  const page = await browser.newPage({ javaScriptEnabled: false });
  await signUp(page, email);
  await page.close();
  return email;
}

async function signOut(page: Page): Promise<void> {
  await page.goto('/account');
  await button(page, 'Sign out').click();
  await page.waitForURL('/');
}

async function typeAnswer(page: Page, text: string): Promise<void> {
  await page.goto('/practice/cron');
  await hydrated(answer(page));
  await answer(page).fill(text);
}

async function typeNote(page: Page, text: string): Promise<void> {
  await hydrated(notePlace(page));
  await notePlace(page).scrollIntoViewIfNeeded();
  await notePlace(page).getByRole('button').click();
  await page.getByLabel('Your note').fill(text);
}

/** Resolves once the tab has loaded again by itself. */
async function expectReset(tab: Page, change: () => Promise<unknown>): Promise<void> {
  await Promise.all([tab.waitForEvent('load'), change()]);
}

test('an old tab starts anew at each change, and unsent words wait for their owner', async ({ page, browser }) => {
  const [ada, bob] = await Promise.all([newAccount(browser), newAccount(browser)]);
  await signIn(page, ada);
  await page.waitForURL('/');
  const old = await page.context().newPage();
  await old.goto('/lessons/leases');
  await page.context().route('/api/reviews', (route) => route.abort());
  await typeNote(old, 'Ada’s note');
  await page.goto('/account');
  await button(page, 'Sign out').click();
  await expectReset(old, () => button(page, 'Sign out without saving').click());
  await page.waitForURL('/');
  await page.context().unrouteAll();
  await expectReset(old, () => signIn(page, bob));
  await typeNote(old, 'Bob’s note');
  await expect(old.getByText('Saved', { exact: true })).toBeVisible();
  expect((await exported(old)).match(/\w+’s note/g)).toEqual(['Bob’s note']);

  await signOut(page);
  await signIn(page, ada);
  await page.waitForURL('/');
  await allSent(page);
  expect((await exported(page)).match(/\w+’s note/g)).toEqual(['Ada’s note']);
});

test('a writer whose session has ended leaves the field, and has their words back after a sign-in', async ({
  page,
}) => {
  const email = freshEmail();
  await signUp(page, email);
  await page.route('/api/reviews', (route) => route.abort());
  await typeAnswer(page, 'not yet sent');
  await page.context().clearCookies();
  await pause(page);
  await page.keyboard.type('!');
  await page.waitForURL('/sign-in');
  await expect(page.getByText('You were signed out')).toBeVisible();
  await page.keyboard.type('the rest of the sentence');
  await page.unrouteAll();
  await page.goto('/practice/cron');
  await hydrated(answer(page));
  await expect(answer(page)).toHaveValue('');
  await signIn(page, email);
  await page.waitForURL('/');
  await expect.poll(() => exported(page)).toContain('not yet sent!');
  await expect(page.getByText('You were signed out')).toBeHidden();
});

for (const keepsPages of [false, true]) {
  test(`Back restores no text after a sign-out, in a browser that ${keepsPages ? 'keeps' : 'reloads'} pages`, async () => {
    // The headless shell needs a flag for that, and Playwright passes one against it.
    const ignoreDefaultArgs = keepsPages ? ['--disable-back-forward-cache'] : [];
    const browser = paceBrowser(await chromium.launch({ args: [...flags, '--enable-bfcache'], ignoreDefaultArgs }));
    const page = await browser.newPage();
    await signUp(page, freshEmail());
    const fields = [
      ['/lessons/seat-14a', 'Your answer, in one sentence.'],
      ['/practice/cron', 'Your answer'],
      ['/review/cards/new', 'Question'],
    ];
    for (const [address, label] of fields) {
      await page.goto(address);
      await hydrated(page.getByLabel(label).first());
      await page.getByLabel(label).first().fill('a secret');
    }
    await signOut(page);
    for (const [address, label] of fields.reverse()) {
      await page.evaluate(() => setTimeout(() => history.back()));
      await expect(async () => {
        expect(await page.evaluate(() => location.pathname)).toBe(address);
        await hydrated(page.getByLabel(label).first());
        await expect(page.getByLabel(label).first()).toHaveValue('', { timeout: 500 });
      }).toPass({ timeout: 15_000 });
    }
    expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('a secret');
    await browser.close();
  });
}

test('“No” leaves a guest whole on both devices, and “Yes” adds them to the account', async ({ page, browser }) => {
  const [ada, bob] = await Promise.all([newAccount(browser), newAccount(browser)]);
  await markRead(page, ['leases']);
  const guestId = await viewerOf(page);
  const phone = await browser.newPage({ storageState: await page.context().storageState() });
  const old = await page.context().newPage();
  await page.context().route('/api/reviews', (route) => route.abort());
  await typeAnswer(old, 'the guest’s draft');

  const ownPage = await page.context().newPage();
  await ownPage.goto('/account/delete');

  await page.goto('/sign-in');
  await expect(page.getByText(/sign out(?!\.)|Shared or lost/i)).toHaveCount(0);
  await page.getByLabel('E-mail').fill(bob);
  await page.getByLabel('Password').fill(password);
  await button(page, 'Sign in').click();
  await expect(guestAnswer(page, 'Yes')).toBeFocused();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await guestAnswer(page, 'No').check();
  await expectReset(old, () => button(page, 'Sign in').click());
  await page.context().unrouteAll();
  await hydrated(answer(old));
  await expect(answer(old)).toHaveValue('');
  await answer(old).fill('Bob’s draft');
  await expect.poll(() => exported(page)).toContain('Bob’s draft');
  expect(await exported(page)).not.toMatch(/guest’s draft|leases/);
  await phone.goto('/lessons/leases');
  await expect(phone.getByText('You have read this page.')).toBeVisible();

  await signOut(page);
  await expect(answer(old)).toHaveValue('the guest’s draft');
  await expect(ownPage.getByRole('heading', { level: 1 })).toHaveText('Delete your data');
  await expect(page.getByRole('heading', { level: 1 })).not.toContainText(/^Learn distributed locks/);
  expect([await viewerOf(page), await viewerOf(phone)]).toEqual([guestId, guestId]);
  await signIn(page, ada, { isMine: 'Yes' });
  await page.waitForURL('/');
  await expect.poll(() => exported(page)).toContain('the guest’s draft');
  expect((await exported(page)).match(/Bob’s draft|leases/g)).toEqual(['leases']);
  await phone.close();
});

test('a visitor’s draft is asked about too, and is back after “No” and a sign-out', async ({ page, browser }) => {
  const bob = await newAccount(browser);
  await typeAnswer(page, 'the visitor’s draft');
  await signIn(page, bob, { isMine: 'No' });
  await page.waitForURL('/');
  await page.goto('/practice/cron');
  await hydrated(answer(page));
  await expect(answer(page)).toHaveValue('');
  expect(await exported(page)).not.toContain('visitor’s draft');
  await signOut(page);
  await page.goto('/practice/cron');
  await expect(answer(page)).toHaveValue('the visitor’s draft');
});

async function fillSignUp(page: Page, email: string): Promise<void> {
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill(password);
}

test('“No” at a sign-up leaves a guest whole on both devices, with their unsent draft', async ({ page, browser }) => {
  const taken = await newAccount(browser);
  await markRead(page, ['leases']);
  const guestId = await viewerOf(page);
  const phone = await browser.newPage({ storageState: await page.context().storageState() });
  await page.context().route('/api/reviews', (route) => route.abort());
  await typeAnswer(page, 'the guest’s draft');

  await page.goto('/sign-in');
  await guestAnswer(page, 'No').check();
  await page.getByRole('link', { name: 'Create an account' }).click();
  await page.waitForURL('/sign-up');
  await fillSignUp(page, taken);
  await button(page, 'Create the account').click();
  await expect(guestAnswer(page, 'Yes')).toBeFocused();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await guestAnswer(page, 'No').check();
  await button(page, 'Create the account').click();
  await expect(page.getByText('There is already an account')).toBeVisible();
  await expect(guestAnswer(page, 'No')).toBeChecked();
  await fillSignUp(page, freshEmail());
  await expectReset(page, () => button(page, 'Create the account').click());
  await expect(page.getByText('Your account is ready.')).toBeVisible();
  await page.context().unrouteAll();
  await page.goto('/practice/cron');
  await hydrated(answer(page));
  await expect(answer(page)).toHaveValue('');
  expect(await exported(page)).not.toMatch(/guest’s draft|leases/);
  await phone.goto('/lessons/leases');
  await expect(phone.getByText('You have read this page.')).toBeVisible();

  await signOut(page);
  await expect.poll(() => Promise.all([viewerOf(page), viewerOf(phone)])).toEqual([guestId, guestId]);
  await expect.poll(() => exported(phone)).toContain('the guest’s draft');
  await phone.close();
});

test('a sign-up that is pressed before the scripts arrive asks about a visitor’s draft', async ({ page }) => {
  await typeAnswer(page, 'the visitor’s draft');
  const release = await holdScripts(page);
  await page.goto('/sign-up', { waitUntil: 'domcontentloaded' });
  await fillSignUp(page, freshEmail());
  await button(page, 'Create the account').click();
  release();
  await guestAnswer(page, 'No').check();
  await expectReset(page, () => button(page, 'Create the account').click());
  await expect(page.getByText('Your account is ready.')).toBeVisible();
  expect(await exported(page)).not.toContain('visitor’s draft');
  await signOut(page);
  await page.goto('/practice/cron');
  await expect(answer(page)).toHaveValue('the visitor’s draft');
});

test('a sign-up that learns of a guest only at the press asks, and keeps what was typed', async ({ page }) => {
  await page.goto('/sign-up');
  await hydrated(button(page, 'Create the account'));
  await fillSignUp(page, freshEmail());
  await markRead(page, ['leases']);
  await button(page, 'Create the account').click();
  await expect(page.getByText('First say whether')).toBeVisible();
  await expect(page.getByLabel('Password')).toHaveValue(password);
  await guestAnswer(page, 'Yes').check();
  await button(page, 'Create the account').click();
  await expect(page.getByText('Your account is ready.')).toBeVisible();
});

test('a guest who is declined without scripts is back after the sign-out', async ({ page, browser }) => {
  const plain = await browser.newPage({ javaScriptEnabled: false });
  await markRead(plain, ['leases']);
  const guestId = await viewerOf(plain);
  await plain.goto('/sign-up');
  await fillSignUp(plain, freshEmail());
  await guestAnswer(plain, 'No').check();
  await button(plain, 'Create the account').click();
  await expect(plain.getByText('Your account is ready.')).toBeVisible();
  expect(await exported(plain)).not.toContain('leases');

  // The same browser with scripts switched on, which a sign-out needs.
  await page.context().addCookies(await plain.context().cookies());
  await plain.close();
  await page.goto('/account');
  await expect.poll(() => page.localStorage.getItem('fencepost-declined-guests')).toContain(guestId);
  await signOut(page);
  await expect.poll(() => viewerOf(page)).toBe(guestId);
});

test('a sign-out clears what a later release may store, and leaves other sites’ data', async ({ page }) => {
  await signUp(page, freshEmail());
  await page.evaluate(async () => {
    const opening = indexedDB.open('keyval-store');
    opening.onupgradeneeded = () => opening.result.createObjectStore('keyval');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    for (const name of ['fencepost-novel', 'other-novel']) {
      for (const storage of [localStorage, sessionStorage]) storage.setItem(name, 'on');
      await Promise.all([caches.open(name), cookieStore.set(name, 'on')]);
      const put = opening.result.transaction('keyval', 'readwrite').objectStore('keyval').put('on', name);
      await new Promise((resolve) => put.addEventListener('success', resolve));
    }
  });
  await signOut(page);
  const left = await page.evaluate(async () => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await result(indexedDB.open('keyval-store'));
    return [
      Object.keys(localStorage),
      Object.keys(sessionStorage),
      await caches.keys(),
      (await cookieStore.getAll()).map(({ name }) => name),
      await result(database.transaction('keyval').objectStore('keyval').getAllKeys()),
    ].map((names) => names.filter((name) => name.endsWith('-novel')));
  });
  expect(left).toEqual(Array(5).fill(['other-novel']));
});
