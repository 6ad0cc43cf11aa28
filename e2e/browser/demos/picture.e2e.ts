// The picture of a run on a demo's page: it follows the player and the knobs, and keeps its place.
import { expect, type Locator, type Page } from '@playwright/test';
import { moment, momentOf, openMore } from '../../support/demo-page.ts';
import { test } from '../../support/test.ts';

const phone = { width: 390, height: 844 };
const picture = (page: Page): Locator => page.locator('[data-picture]');

async function open(page: Page, address: string): Promise<void> {
  await page.goto(`/demos/${address}`);
  await openMore(page);
}

test('the arrow keys step the picture from an empty run to the refusal, and its height stays', async ({ page }) => {
  await page.setViewportSize(phone);
  await open(page, 'pause-fence-writes?at=28');
  await expect(page.locator('[data-story]')).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Step' })).toBeInViewport();
  const refusal = await momentOf(page);
  const { height } = await picture(page).boundingBox();
  await picture(page).click();
  await page.keyboard.press('Home');
  await expect(page.locator('[data-store]')).toContainText('highest token: 33');
  await expect(page.locator('[data-ending], [data-in-flight]')).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-in-flight]')).toHaveCount(1);
  await expect(picture(page)).toContainText(/A → redis: SET \S+ A1 NX PX 30/);
  for (let step = 2; step <= refusal; step += 1) {
    await page.keyboard.press('ArrowRight');
    expect((await picture(page).boundingBox()).height).toBe(height);
  }
  await expect(page.locator('[data-store]')).toContainText('highest token: 35');
  await expect(page.locator('[data-ending]')).toHaveText('refused: 34 < 35');
  await expect(page.locator('[data-refused]')).toHaveCount(1);
  await expect(page.locator('[data-mark]')).toHaveCount(0);
});

test('harm is shown on the data, from the step that does it', async ({ page }) => {
  await open(page, 'seat-14a-paused?at=26');
  await expect(page.locator('[data-store=harmed]')).toHaveText('2 tickets: €360');
  await expect(page.locator('[data-mark]')).toHaveCount(0);
  await moment(page).fill(`${(await momentOf(page)) - 1}`);
  await expect(page.locator('[data-store=""]')).toHaveText('1 ticket: €180');
});

test('on a wide page the picture stays in sight and shows a turned knob', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, 'pause-no-fence');
  const checks = page.getByLabel('The store checks');
  await checks.scrollIntoViewIfNeeded();
  await checks.selectOption('writes');
  await expect(page.locator('[data-ending]')).toHaveText('refused: 34 < 35');
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
});

test('the scrubber is wide enough to aim with on every page', async ({ page }) => {
  for (const [width, address] of [
    [390, '/demos/pause-no-fence'],
    [1280, '/demos/pause-no-fence'],
    [1100, '/demos/seat-14a'],
  ] as const) {
    await page.setViewportSize({ width, height: 844 });
    await page.goto(address);
    const sliders = page.getByRole('slider', { name: 'Moment' });
    await expect(sliders.first()).toBeVisible();
    // A slider that is being replaced has no width.
    await expect(async () => {
      const lengths = await sliders.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().width));
      expect(lengths).not.toEqual([]);
      for (const length of lengths) expect(length, `${address} at ${width}`).toBeGreaterThanOrEqual(190);
    }).toPass();
  }
});

test('the result of a turned knob is described beside it, at once and in view, on a phone and on a wide page', async ({
  page,
}) => {
  for (const [width, height] of [
    [390, 844],
    [1280, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await open(page, 'pause-no-fence');
    const knobs = page.getByRole('region', { name: 'Change the settings' });
    const result = knobs.getByRole('status').filter({ hasText: /Broken|Nothing is broken/ });
    await expect(result).toHaveText(/^Broken at \d+ s: A and B both believe/);
    const checks = knobs.getByRole('combobox', { name: 'The store checks' });
    const pauses = knobs.getByRole('combobox', { name: /^Pause/ });
    await checks.scrollIntoViewIfNeeded();
    await checks.selectOption('writes');
    await expect(result).toHaveText(/1 refused/);
    await expect(result).toBeInViewport({ ratio: 1 });
    await pauses.scrollIntoViewIfNeeded();
    await pauses.selectOption('never');
    await expect(result).toHaveText(/^Nothing is broken in this run/);
    await expect(result).toBeInViewport({ ratio: 1 });
    await expect(pauses).toBeInViewport({ ratio: 1 });
    await knobs.getByRole('button', { name: 'See the picture' }).click();
    await expect(picture(page)).toBeFocused();
    await expect(picture(page)).toBeInViewport();
  }
});
