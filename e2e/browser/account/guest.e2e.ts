// A guest keeps their progress beside other apps on the same host, and is told if it cannot be found.
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import { encode } from 'next-auth/jwt';
import { newFolder } from '../../operation/client.ts';
import { freshEmail, guestAnswer, password, signIn, signUp } from '../../support/account-forms.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { test } from '../../support/pace.ts';
import { hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { type OwnSite, startSite } from '../../support/site/own-site.ts';
import { sessionCookie, siteSecret, storeLearner } from '../../support/site/stored-learner.ts';
import { becomeVisitor } from '../../support/visitor.ts';

const isRead = (page: Page) => page.getByText('You have read this page.');
const notice = (page: Page) => page.getByRole('alert').filter({ hasText: 'can no longer find' });
const me = async (page: Page, site = '') => (await page.request.get(`${site}/api/me`)).json();
const savedNote = async (page: Page) => (await (await page.request.get('/api/notes?about=lesson:leases')).json()).text;
const hasProof = (page: Page) => page.waitForFunction(() => localStorage.getItem('fencepost-user')?.includes('proof'));

async function read(page: Page, slug: string, site = ''): Promise<void> {
  await page.goto(`${site}/lessons/${slug}`);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(isRead(page)).toBeVisible();
  await hasProof(page);
}

async function openNote(page: Page): Promise<void> {
  const place = page.locator('[data-note="lesson:leases"]');
  await place.scrollIntoViewIfNeeded();
  await place.getByRole('button', { name: 'Add a note' }).click();
}

test.describe('beside a second site', () => {
  // In one worker, so that the site starts once.
  test.describe.configure({ mode: 'default' });
  let second: OwnSite;
  test.beforeAll(async () => {
    second = await startSite(path.join(newFolder('second'), 'site.db'));
  });
  test.afterAll(() => second.stop());

  test('two sites on two ports of one host are used in turn, and each keeps its guest', async ({ page }) => {
    await read(page, 'leases');
    await read(page, 'redlock-debate', second.address);
    // Without a page, so the cookies alone have to do it.
    expect([(await me(page)).read, (await me(page, second.address)).read]).toEqual([['leases'], ['redlock-debate']]);
    await markRead(page, ['fencing']);
    await markRead(page, ['clocks'], second.address);
    expect((await me(page)).read.sort()).toEqual(['fencing', 'leases']);
    expect((await me(page, second.address)).read.sort()).toEqual(['clocks', 'redlock-debate']);
  });

  test('two sites with the same session key also keep their guests', async ({ page }) => {
    const twin = await startSite(path.join(newFolder('twin'), 'site.db'));
    try {
      await read(page, 'leases', second.address);
      await read(page, 'redlock-debate', twin.address);
      for (const address of [`${second.address}/lessons/leases`, `${twin.address}/lessons/redlock-debate`]) {
        await page.goto(address);
        await expect(isRead(page)).toBeVisible();
      }
    } finally {
      await twin.stop();
    }
  });

  test('a session of an earlier release is taken over at the first page, or ends at a sign-out', async ({
    page,
    context,
  }) => {
    const url = second.address;
    const { userId, token } = await storeLearner(second.file, {});
    await context.addCookies([{ name: sessionCookie, value: token, url }]);
    await page.goto(`${url}/lessons/leases`);
    await hasProof(page);
    expect((await context.cookies()).map(({ name }) => name)).not.toContain(sessionCookie);
    await context.addCookies([{ name: sessionCookie, value: 'of-another-app', url }]);
    expect((await me(page, url)).viewerId).toBe(userId);

    await page.goto('about:blank');
    const { csrfToken } = await (await page.request.get(`${url}/api/auth/csrf`)).json();
    await context.clearCookies({ name: /session-token/ });
    await context.addCookies([
      { name: sessionCookie, value: await encode({ token: { sub: userId }, secret: siteSecret }), url },
    ]);
    await page.request.post(`${url}/api/auth/signout`, { form: { csrfToken, json: 'true' } });
    expect((await context.cookies()).filter(({ name, value }) => name.includes('session') && value)).toEqual([]);
    await context.addCookies([{ name: sessionCookie, value: token, url }]);
    expect((await me(page, url)).who).toBeNull();
  });
});

test('another app’s cookies do no harm, and stay as they are', async ({ page, context, baseURL: url = '' }) => {
  await read(page, 'leases');
  const names = ['next-auth.callback-url', 'next-auth.csrf-token', sessionCookie, 'fencepost-browser'].sort();
  await context.addCookies(names.map((name) => ({ name, value: 'theirs', url })));
  expect((await me(page)).read).toEqual(['leases']);
  const email = freshEmail();
  await signUp(page, email);
  await page.getByRole('button', { name: 'Sign out everywhere' }).click();
  await page.waitForURL('/');
  await signIn(page, email);
  await page.waitForURL('/');
  expect((await me(page)).read).toEqual(['leases']);
  const others = (await context.cookies()).filter(({ name }) => !/^fencepost-(zone$|.{8}\.)/.test(name));
  expect(others.map(({ name, value }) => `${name}=${value}`).sort()).toEqual(names.map((name) => `${name}=theirs`));
});

test('a guest whose cookie is lost is found again, by an open page and by a new one', async ({ page, context }) => {
  await read(page, 'leases');
  await openNote(page);
  await context.clearCookies();
  await page.getByLabel('Your note').fill('typed without a cookie');
  await expect.poll(() => savedNote(page)).toBe('typed without a cookie');
  // An open page would restore the cookie by itself.
  await page.goto('about:blank');
  await context.clearCookies();
  await page.goto('/');
  await expect(page.getByRole('heading', { level: 1 })).not.toContainText(/^Learn distributed locks/);
  expect((await me(page)).read).toEqual(['leases']);
  await expect(notice(page)).toBeHidden();
});

test('a guest who cannot be found is told so until they close the notice, and waiting work is saved', async ({
  page,
  context,
}) => {
  await read(page, 'leases');
  const { viewerId: id } = await me(page);
  await openNote(page);
  // As an earlier release stored them.
  await page.evaluate((user) => localStorage.setItem('fencepost-user', JSON.stringify(user)), { id, guest: true });
  await context.clearCookies();
  await page.getByLabel('Your note').fill('waiting');
  await expect(notice(page)).toBeVisible();
  await expect.poll(() => savedNote(page)).toBe('waiting');
  // This field still names the lost guest.
  await page.getByLabel('Your note').fill('typed after the loss');
  await expect.poll(() => savedNote(page)).toBe('typed after the loss');
  await page.goto('/');
  await expect(notice(page)).toBeVisible();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await notice(page).getByRole('button', { name: 'Close' }).click();
  await read(page, 'fencing');
  await expect(notice(page)).toBeHidden();
});

test('a guest who signs in without cookie or proof is told that their progress is missing', async ({
  page,
  context,
}) => {
  const email = freshEmail();
  await signUp(page, email);
  await becomeVisitor(page);
  await read(page, 'leases');
  const { viewerId: id } = await me(page);
  await page.goto('/sign-in');
  await hydrated(page.getByLabel('E-mail'));
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill(password);
  await guestAnswer(page, 'Yes').check();
  // Set on the next page, since this one may still fetch a new proof.
  await page.addInitScript(
    (user) => {
      if (location.pathname === '/') localStorage.setItem('fencepost-user', JSON.stringify(user));
    },
    { id, guest: true },
  );
  await page.route('/api/guest', (route) => (page.url().endsWith('/sign-in') ? route.abort() : route.continue()));
  await context.clearCookies();
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await expect(notice(page)).toContainText('not in your account');
  await page.goto('/account');
  await notice(page).getByRole('button', { name: 'Close' }).click();
  await expect(notice(page)).toBeHidden();
});

test('a guest who signs up is known as an account at once, and is not called lost later', async ({ page, context }) => {
  await read(page, 'leases');
  await signUp(page, freshEmail());
  await page.waitForFunction(() => localStorage.getItem('fencepost-user')?.includes('"guest":false'));
  await context.clearCookies();
  await page.goto('/lessons/leases');
  await page.waitForFunction(() => !localStorage.getItem('fencepost-user'));
  await expect(notice(page)).toBeHidden();
});
