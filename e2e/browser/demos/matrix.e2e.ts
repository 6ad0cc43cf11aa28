// The matrix in a real browser: a cell links to its run, the address holds the view, and everything works without
// script.

import { expect } from '@playwright/test';
import { backends } from '#lib/lock/index.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { caption, openFolds } from '../../support/demo-page.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

test('a broken cell opens the run that breaks it', async ({ page }) => {
  await page.goto('/demos/matrix');
  await page.getByRole('link', { name: /^broken.*Redis, one server, client pause, without fencing/ }).press('Enter');
  await expect(page).toHaveURL(/\/demos\/playground\?lock=redis&.*moves=/);
  await openFolds(page, 'log');
  await expect(
    page
      .getByRole('table')
      .getByText(/^Broken: /)
      .first(),
  ).toBeVisible();
  await expect(caption(page)).toHaveAttribute('data-said', 'broken');
  await expect(page).toHaveTitle(/^Redis, one server: client pause, without fencing/);
  await expect(page.getByText(/Broken with one fault\. The shortest failing run has \d+ moves/)).toBeVisible();
  await expect(page.getByRole('radio', { name: 'Freeze' })).toBeChecked();
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test('a cell that holds opens with its proof and its name, loses the proof while a knob is turned, and links back', async ({
  page,
}) => {
  await page.goto('/demos/matrix');
  const cell = page.getByRole('link', { name: /^holds.*Redis, one server, client pause, with fencing/ });
  await expect(cell).toHaveText('✓');
  await cell.press('Enter');
  await expect(page).toHaveURL(/\/demos\/playground\?lock=redis&fence=reads-and-writes&/);
  await expect(page.getByText('“Redis, one server: client pause, with fencing”')).toBeVisible();
  const search = page.getByRole('region', { name: 'Search' });
  await expect(search).toContainText(/No failure found.*\d states/);

  const fence = page.getByLabel('Store checks');
  await hydrated(fence);
  await fence.selectOption('none');
  await expect(search).not.toContainText('No failure');
  await expect(page.getByText('client pause, with fencing”')).toBeHidden();
  await fence.selectOption('reads-and-writes');
  await expect(search).toContainText('No failure found');

  await page.getByRole('link', { name: 'Back to this row of the matrix' }).press('Enter');
  await expect(page).toHaveURL('/demos/matrix#redis');
  await expect(page.locator('tbody#redis')).toBeInViewport();
});

test('without script, an opened cell shows what the engine found, whatever the address claims', async ({ browser }) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto('/demos/matrix/one-believer');
  const holds = page.getByRole('link', { name: /^holds.*A mutex in one process, client pause, without fencing/ });
  const address = (await holds.getAttribute('href')) ?? '';
  await page.goto(`${address}&verdict=violated&states=1`);
  await expect(page.getByText(/No failure found with up to one fault \(\d+ states/)).toBeVisible();
  await page.context().close();
});

test('fencing and order are chosen by keyboard, are in the address, and stay for the next property', async ({
  page,
}) => {
  await page.goto('/demos/matrix');
  await page.getByLabel('Fencing', { exact: true }).selectOption('on');
  await expect(page.getByRole('link', { name: /without fencing/ })).toHaveCount(0);
  await page.getByRole('button', { name: 'failover' }).press('Enter');
  await expect(page).toHaveURL('/demos/matrix?fencing=on&order=by-5');
  await expect(page.locator('tbody').first()).toHaveAttribute('id', 'redis-replica');
  await page.getByRole('link', { name: 'No client is stuck' }).press('Enter');
  await expect(page).toHaveURL('/demos/matrix/nobody-stuck?fencing=on&order=by-5');
  await expect(page.getByLabel('Order', { exact: true })).toHaveValue('by-5');
});

test('Back returns to the matrix after a jump to its guide', async ({ page }) => {
  await page.goto('/demos/matrix');
  const jump = page.getByRole('link', { name: 'How to read the table' });
  await hydrated(jump);
  await jump.click();
  await page.getByRole('main').getByRole('link', { name: 'Demos', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Demos');
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Every lock against every fault');
});

test('a phone shows at most five screens before “Show all”, and a link to a later lock unfolds it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const address of ['/demos/matrix/one-believer', '/demos/matrix/nobody-stuck', '/demos/matrix']) {
    await page.goto(address);
    expect(await page.evaluate(() => document.documentElement.scrollHeight), address).toBeLessThanOrEqual(5 * 844);
  }
  const last = page.locator('tbody#queue');
  await expect(last).toBeHidden();
  const all = page.getByRole('button', { name: /^Show all \d+ locks/ });
  await hydrated(all);
  await all.click();
  await last.getByRole('link').first().click();
  await page.getByRole('link', { name: 'Back to this row of the matrix' }).click();
  await expect(last).toBeInViewport();
});

test.describe('on a phone, without script', () => {
  test.use({ viewport: { width: 390, height: 844 }, javaScriptEnabled: false });

  test('every lock has its rows, found by its title, and nothing is wider than the screen', async ({ page }) => {
    await page.goto('/demos/matrix?fencing=on');
    expect(await page.locator('tbody').count()).toBeGreaterThanOrEqual(Object.keys(backends).length);
    expect(await page.getByRole('link', { name: /^(holds|broken)/ }).count()).toBeGreaterThan(150);
    await expect(page.getByLabel('Fencing', { exact: true })).toBeHidden();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.getByText('Go to a lock', { exact: true }).click();
    await page.getByRole('link', { name: 'Redlock: a majority of independent Redis servers', exact: true }).click();
    await expect(page).toHaveURL(/#redlock$/);
    await expect(page.locator('tbody#redlock')).toBeInViewport();
    await expect(page.getByRole('columnheader', { name: 'partition' })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('tbody#redlock').getByRole('link')).toHaveText([...'✓✗✓✗✓✗✗']);
  });
});

test('a solution without a lock has one sentence where the question is about locks, and a link to its row works', async ({
  page,
}) => {
  await page.goto('/demos/matrix/one-believer#queue');
  await expect(page.getByText('This approach takes no lock, so the question does not apply.')).toHaveCount(1);
  await expect(page.locator('#queue')).toBeInViewport();
});
