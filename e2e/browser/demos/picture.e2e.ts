// The picture of a run in the playground: it follows the transport bar and the settings, and stays in sight.
import { expect, type Locator, type Page } from '@playwright/test';
import { caption, moment, momentOf, openFolds, ready } from '../../support/demo-page.ts';
import { test } from '../../support/test.ts';

const picture = (page: Page): Locator => page.locator('[data-story]');

test('the keys step the picture from an empty run to the refusal, and its height stays', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/demos/pause-fence-writes?at=28');
  await ready(page);
  const { height } = await picture(page).boundingBox();
  await picture(page).click();
  await page.keyboard.press('Home');
  await expect(picture(page)).toContainText('€100');
  await expect(page.locator('[data-ending], [data-refused]')).toHaveCount(0);
  for (let step = 1; step <= 28; step += 1) {
    await page.keyboard.press('Shift+ArrowRight');
    expect((await picture(page).boundingBox()).height).toBe(height);
  }
  await expect(page).toHaveURL(/at=28$/);
  await expect(page.locator('[data-ending]')).toHaveText('refused: 34 < 35');
  await expect(page.locator('[data-refused]')).toHaveCount(1);
});

test('harm is shown on the data, from the step that does it', async ({ page }) => {
  await page.goto('/demos/seat-14a-paused?at=26');
  await ready(page);
  await expect(page.locator('[data-store=harmed]')).toBeVisible();
  await expect(picture(page)).toContainText('2 tickets');
  await moment(page).fill(`${(await momentOf(page)) - 1}`);
  await expect(page.locator('[data-store=harmed]')).toHaveCount(0);
  await expect(picture(page)).not.toContainText('2 tickets');
});

for (const [width, height] of [
  [390, 664],
  [1280, 664],
]) {
  test(`at ${width} px the picture stays in sight while the settings scroll, and covers none that has the focus`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto('/demos/pause-no-fence');
    await openFolds(page, 'settings', 'log');
    const pauses = page.getByRole('combobox', { name: 'Pause' });
    await pauses.focus();
    await pauses.selectOption('never');
    await expect(caption(page)).toHaveText(/^Nothing broke in this run/);
    for (const part of [picture(page), caption(page), pauses]) await expect(part).toBeInViewport({ ratio: 1 });
    for (let back = 0; back < 10; back += 1) {
      await page.keyboard.press('Shift+Tab');
      const isCovered = await page.evaluate(() => {
        const { x, y, width, height } = document.activeElement.getBoundingClientRect();
        return document.querySelector('[data-demo]').contains(document.elementFromPoint(x + width / 2, y + height / 2));
      });
      expect(isCovered).toBe(false);
    }
  });
}
