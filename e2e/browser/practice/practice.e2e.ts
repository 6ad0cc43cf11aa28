// The template: its blanks, its verdict, the answer from memory, and what is saved.
import { expect, type Locator, type Page } from '@playwright/test';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/keys.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { fillTemplate, optionOf, passTemplate, verdictOn } from './template.fixture.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

test.use({ viewport: { width: 390, height: 844 } });

const paragraph = (page: Page): Locator => page.getByRole('region', { name: 'Your design in words' });
const design = (page: Page): Locator => page.getByRole('region', { name: 'Your design', exact: true });
const check = (page: Page): Locator => page.getByRole('button', { name: 'Check my answer' });
const attemptAddress = /\/practice\/[a-z-]+\/[0-9a-f-]{36}$/;

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await hydrated(paragraph(page));
}

test('a flawed choice gets its case and its run, and changing it wins the template', async ({ page }) => {
  await open(page, '/practice/booking/build');
  await fillTemplate(page, 'booking', { lock: 'redis', 'conditional-update': 'read-first' });
  await expect(paragraph(page)).toContainText(/a Redis lock because.*TTL of 30\ss with heartbeat renewal every 10\ss/);
  await expect(design(page)).toHaveCount(0);
  await expectUnderThumb(check(page));
  await check(page).click();
  await expect(verdictOn(page)).toContainText(/One choice to change.*both read “free”/);
  await expect(verdictOn(page)).toBeInViewport({ ratio: 1 });
  await page.getByText('See it break').click();
  await expect(design(page)).toContainText('sold twice');
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await optionOf(page, 'conditional-update', 'if-free').click();
  await expect(verdictOn(page)).toContainText(/All five points for a senior.*Fencepost checked every choice/);
  await expect(design(page)).toContainText('See it hold');
  await allSent(page);

  await paragraph(page)
    .getByRole('link', { name: /^authorise/ })
    .click();
  await optionOf(page, 'payment-order', 'fresh-keys').click();
  await expect(verdictOn(page)).toContainText('a retry charges again');
  await expect(design(page)).toHaveCount(0);
  await page.goto('/practice');
  await expect(page.getByText('2 attempts, best 5 of 5')).toBeVisible();
});

test('after a pass the words fade, and the answer from memory starts the conversation', async ({ page }) => {
  await open(page, '/practice/leader/build?lock=etcd&ttl=30&heartbeat=10');
  await passTemplate(page, 'leader');
  const said = await paragraph(page).innerText();
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Your answer')).toBeFocused();
  await expect(paragraph(page).getByText('an etcd lock')).toHaveCSS('color', 'rgba(0, 0, 0, 0)');
  expect(await paragraph(page).ariaSnapshot()).not.toContain('etcd');
  await page.getByRole('button', { name: 'Show the words' }).click();
  expect(await paragraph(page).ariaSnapshot()).toContain('etcd');
  await page.getByLabel('Your answer').fill(said);
  await page.getByRole('button', { name: /^Done/ }).click();
  await expect(page).toHaveURL(attemptAddress);
});

test('the keyboard alone fills and checks a template', async ({ page }) => {
  await open(page, '/practice/rate-limit/build');
  await optionOf(page, 'no-lock', 'atomic').press('Enter');
  for (const name of [/^I count/, /^A burst/, /^If the count/]) {
    await expect(page.getByRole('group', { name })).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  }
  await expect(check(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(verdictOn(page)).toBeFocused();
});

test('choices survive a reload, and a template that is checked offline is saved later', async ({ page, context }) => {
  await open(page, '/practice/transfer/build');
  await fillTemplate(page, 'transfer');
  await page.reload();
  await hydrated(check(page));
  await context.setOffline(true);
  await check(page).click();
  await expect(verdictOn(page)).toContainText('All five points');
  await page.close();
  await context.setOffline(false);
  const later = await context.newPage();
  await later.goto('/practice');
  await allSent(later);
  await later.reload();
  await expect(later.getByText('1 attempt, best 5 of 5')).toBeVisible();
});

test('the template can be won without script, and only its owner sees the attempt', async ({
  page: other,
  browser,
}) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto('/practice/file/build');
  await fillTemplate(page, 'file', { heartbeat: '0' });
  await check(page).click();
  await expect(verdictOn(page)).toContainText('A compaction takes four minutes');
  await optionOf(page, 'heartbeat', '10').click();
  await page.waitForURL(/heartbeat=10/);
  await passTemplate(page, 'file');
  await expect(page).toHaveURL(attemptAddress);
  await open(other, '/practice/file/build');
  await passTemplate(other, 'file');
  await allSent(other);
  expect((await other.goto(page.url()))?.status()).toBe(404);
});

test('an older draft and an older address keep their lock, numbers and words', async ({ page }) => {
  await page.addInitScript(() => {
    const typed = { lock: 'k8s-lease', reason: 'we <b>run</b> it', ttl: '15', heartbeat: '' };
    localStorage.setItem('fencepost.draft.leader', JSON.stringify({ id: 'any', typed, seconds: 9 }));
  });
  await page.goto('/practice/leader/build');
  await expect(paragraph(page)).toContainText(/a Kubernetes Lease.*15\ss/);
  await expect(page.getByText('we <b>run</b> it')).toBeVisible();
  await page.goto('/practice/booking?lock=etcd&ttl=15&heartbeat=5&fencing=seal&reason=because%20of%20the%20token');
  await expect(paragraph(page)).toContainText(/an etcd lock.*15\ss.*every 5\ss/);
  await expect(page.getByText('because of the token')).toBeVisible();
});
