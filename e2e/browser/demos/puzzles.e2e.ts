// What puzzles of both kinds have in common: they open from any link, hydrate, fit a phone, and axe finds nothing.
import { expect } from '@playwright/test';
import { allPuzzles } from '#content/puzzles/list.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const hostile = [
  ['/demos/break/paused-holder', '?moves=1n&sum=<script>alert(1)</script>&at=1'],
  ['/demos/fix/fix-paused-holder', '?lease=1-ms'],
  ['/demos/fix/fix-paused-holder', `?lease=15-ms&moves=${'9n.'.repeat(500)}`],
] as const;
for (const [path, query] of hostile) {
  test(`${path}${query.slice(0, 60)} gives a message and a way back`, async ({ page }) => {
    const errors = collectErrors(page);
    await page.goto(path + query);
    const alert = page.getByRole('alert').filter({ hasText: 'The puzzle starts from the beginning.' });
    await expect(alert).toContainText(/^The .+\./);
    await alert.getByRole('link', { name: 'Open it with a clean link' }).click();
    await expect(page).toHaveURL(new RegExp(`${path}$`));
    await expect(alert).toHaveCount(0);
    expect(errors).toEqual([]);
  });
}

test('the three released lists lead to the one list', async ({ page }) => {
  for (const path of ['/demos/break', '/demos/fix', '/practice/code'])
    expect((await page.request.get(path)).url()).toMatch(/\/demos\/puzzles$/);
  await page.goto('/demos/puzzles');
  await expect(page.getByRole('main').getByRole('listitem')).toHaveCount(allPuzzles.length);
  await expect(page.getByRole('link', { name: 'Check your own lock' })).toBeVisible();
});

test('no error, nothing that axe objects to in either theme, and nothing wider than a phone', async ({ page }) => {
  const errors = collectErrors(page);
  await page.setViewportSize({ width: 390, height: 844 });
  for (const address of ['/demos/break/clock-jump', '/demos/fix/fix-dead-holder']) {
    await page.goto(address);
    await hydrated(page.getByRole('heading', { level: 1 }));
    expect(await objectionsInBothThemes(page), address).toEqual([]);
    const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(over, address).toBeLessThanOrEqual(0);
  }
  expect(errors).toEqual([]);
});
