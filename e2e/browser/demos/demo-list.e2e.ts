// The list of demos in a real browser: its ways in, and its filters with and without script.

import { expect } from '@playwright/test';
import { scenarios } from '#content/scenarios/index.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

test.describe('the list of demos', () => {
  test('says where to begin, and links to the rest', async ({ page }) => {
    await page.goto('/demos');
    const begin = page.getByRole('region', { name: 'Start with these three' });
    await expect(begin.getByRole('link')).toHaveCount(3);
    const others = page.getByRole('navigation', { name: 'More to try' });
    for (const [name, address] of [
      ['The matrix', '/demos/matrix'],
      ['Your own experiment', '/demos/experiment'],
    ] as const) {
      await expect(others.getByRole('link', { name: new RegExp(`^${name}`) })).toHaveAttribute('href', address);
    }
    await expect(others.getByRole('link')).toHaveCount(2);
    await begin.getByRole('link').first().press('Enter');
    await expect(page).toHaveURL('/demos/seat-14a');
  });

  test('is at most five screens of a phone, and unfolds the demos of a lesson', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/demos');
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(5 * 844);
    const list = page.getByRole('region', { name: 'All demos' });
    await list.locator('summary').first().click();
    await list.getByRole('link').first().click();
    await expect(page.locator('[data-picture]')).toBeVisible();
  });

  test('is filtered by keyboard at once, and the filter is in the address', async ({ page }) => {
    await page.goto('/demos');
    const list = page.getByRole('region', { name: 'All demos' });
    await hydrated(list);
    await page.getByRole('combobox', { name: 'Lock' }).selectOption('etcd');
    await expect(page).toHaveURL('/demos?lock=etcd');
    const etcd = scenarios.filter(({ backend }) => backend === 'etcd');
    await expect(list.getByRole('status')).toContainText(`${etcd.length} demo`);
    await expect(list.getByRole('listitem')).toHaveCount(etcd.length);
    await page.getByRole('combobox', { name: 'What breaks' }).selectOption('nothing');
    await expect(page).toHaveURL('/demos?lock=etcd&breaks=nothing');
    await list.getByRole('link', { name: 'Show all' }).press('Enter');
    await expect(page).toHaveURL('/demos');
    await expect(list.getByRole('listitem', { includeHidden: true })).toHaveCount(scenarios.length);
    await expect(page.getByRole('combobox', { name: 'Lock' })).toHaveValue('');
  });

  test('is filtered without script too, and ignores a hostile address', async ({ browser }) => {
    const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
    await page.goto('/demos?lock=constructor&use=<script>&breaks=a&breaks=b');
    const list = page.getByRole('region', { name: 'All demos' });
    await expect(list.getByRole('listitem', { includeHidden: true })).toHaveCount(scenarios.length);
    await page.getByRole('combobox', { name: 'Use case' }).selectOption('cron');
    await page.getByRole('button', { name: 'Show' }).click();
    await expect(page).toHaveURL(/\/demos\?.*use=cron/);
    await expect(list.getByRole('listitem')).toHaveCount(3);
    await page.context().close();
  });
});
