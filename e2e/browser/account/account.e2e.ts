// From guest to account, then to a second device, with the errors that can happen on the way.
import { type Browser, expect, type Page } from '@playwright/test';
import { freshEmail, password, signIn, signUp } from '../../support/account-forms.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { markRead, viewerOf } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

async function read(page: Page, slug: string) {
  await page.goto(`/lessons/${slug}`);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
}

const newDevice = async (browser: Browser) => (await browser.newContext()).newPage();

test('a guest’s progress survives signing up, and a second device gets it and adds its own', async ({
  page,
  browser,
}) => {
  await markRead(page, ['leases']);
  const email = freshEmail();
  await signUp(page, email);
  await page.getByRole('link', { name: 'Plan my evenings' }).click();
  await page.getByRole('button', { name: /Plan my evenings/ }).click();
  await expect(page.getByRole('heading', { level: 1, name: /^Tonight/ })).toBeVisible();
  const second = await newDevice(browser);
  await markRead(second, ['redlock-debate']);
  await signIn(second, email, { isMine: 'Yes' });
  await expect(second).toHaveURL(/\/$/);
  await expect(second.getByRole('heading', { level: 1, name: /^Tonight/ })).toBeVisible();
  expect((await (await second.request.get('/api/me')).json()).read.sort()).toEqual(['leases', 'redlock-debate']);
});

test('signing out leaves nothing of the learner behind', async ({ page }) => {
  await markRead(page, ['leases']);
  await signUp(page, freshEmail());
  await page.goto('/practice/cron');
  await expect(page.getByLabel('Your answer')).toBeFocused();
  await page.getByLabel('Your answer').fill('nobody else should read this');
  await page.reload();
  await expect(page.getByLabel('Your answer')).toHaveValue('nobody else should read this');
  await page.goto('/account');
  await page.getByRole('button', { name: 'Sign out', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/^Learn distributed locks/);
  await page.goto('/lessons/leases');
  await expect(page.getByRole('button', { name: 'Mark as read' })).toBeVisible();
  await page.goto('/practice/cron');
  await expect(page.getByLabel('Your answer')).toBeFocused();
  await expect(page.getByLabel('Your answer')).toHaveValue('');
  await expect(page.getByRole('button', { name: 'Switch to it' })).toBeHidden();
  await page.goto('/account');
  await expect(page).toHaveURL(/sign-in/);
});

test('a wrong password, a taken e-mail, a short password and a bad address each give a message', async ({ page }) => {
  const email = freshEmail();
  await signUp(page, email);
  await page.context().clearCookies();
  await signIn(page, email, { secret: 'wrong password here' });
  await expect(page.getByRole('main').getByRole('alert')).toContainText('Wrong e-mail or password');
  await signIn(page, freshEmail());
  await expect(page.getByRole('main').getByRole('alert')).toContainText('Wrong e-mail or password');
  await page.goto('/sign-up');
  await page.getByLabel('E-mail').fill(email.toUpperCase());
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Create the account' }).click();
  await expect(page.getByText('There is already an account with this e-mail.')).toBeVisible();
  await expect(page.getByLabel('E-mail')).toHaveValue(email.toUpperCase());
  await page.locator('form').evaluate((form) => form.setAttribute('novalidate', ''));
  await page.getByLabel('E-mail').fill('not an address');
  await page.getByLabel('Password').fill('short');
  await page.getByRole('button', { name: 'Create the account' }).click();
  await expect(page.getByText('That is not an e-mail address.')).toBeVisible();
  await expect(page.getByText('Use at least 10 characters.', { exact: true }).last()).toBeVisible();
});

test('signing up works before any script has run', async ({ browser }) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await signUp(page, freshEmail());
  await page.goto('/account');
  await expect(page.getByRole('heading', { level: 1, name: 'Account' })).toBeVisible();
});

test('a forged session counts as signed out', async ({ context, page, baseURL }) => {
  await context.addCookies([
    { name: 'next-auth.session-token', value: 'eyJhbGciOiJkaXIifQ.forged', url: baseURL ?? '' },
  ]);
  await page.goto('/account');
  await expect(page).toHaveURL(/sign-in/);
  await page.goto('/');
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/^Learn distributed locks/);
});

test('a new password and e-mail are set by keyboard, and the other device is signed out', async ({ page, browser }) => {
  const email = freshEmail();
  const moved = freshEmail();
  const next = 'purple monkey dishwasher';
  await signUp(page, email);
  const second = await newDevice(browser);
  await signIn(second, email);
  await expect(second).toHaveURL(/\/$/);
  async function fill(first: string, values: readonly [string, string]): Promise<void> {
    await page.getByLabel(first).fill(values[0]);
    await page.keyboard.press('Tab');
    await page.keyboard.type(`${values[1]}\n`);
  }
  await page.getByRole('link', { name: 'Change password' }).click();
  await fill('Current password', ['not my password', next]);
  await expect(page.getByLabel('Current password')).toHaveAccessibleDescription('Wrong password.');
  await expect(page.getByLabel('Current password')).toBeFocused();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await fill('Current password', [password, next]);
  await expect(page.getByText('Your password is changed.')).toBeVisible();
  await page.getByRole('link', { name: 'Change e-mail' }).click();
  await fill('New e-mail', [moved, next]);
  await expect(page.getByRole('definition').first()).toHaveText(moved);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await second.goto('/account');
  await expect(second).toHaveURL(/sign-in/);
  await signIn(second, moved, { secret: next });
  await expect(second).toHaveURL(/\/$/);
});

test('deleting an account leaves nothing in the browser, and frees its e-mail', async ({ page, context }) => {
  const email = freshEmail();
  await read(page, 'leases');
  await page.goto('/practice/cron');
  await expect(page.getByLabel('Your answer')).toBeFocused();
  await page.getByLabel('Your answer').fill('my draft');
  await signUp(page, email);
  const viewerId = await viewerOf(page);
  await page.getByRole('link', { name: 'Delete account' }).click();
  await page.getByLabel('Current password').fill(password);
  await page.getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.getByRole('heading', { name: 'Your data is deleted' })).toBeVisible();
  const stored = JSON.stringify(await context.storageState({ indexedDB: true }));
  expect([viewerId, 'my draft', 'session-token', '.browser"'].filter((trace) => stored.includes(trace))).toEqual([]);
  await signUp(page, email);
  expect((await (await page.request.get('/api/me')).json()).read).toEqual([]);
});
