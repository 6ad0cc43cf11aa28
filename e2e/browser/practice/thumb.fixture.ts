import { expect, type Locator, type Page } from '@playwright/test';

/** On a phone, the control is wide, at the right edge, and in the bar at the bottom. */
export async function expectUnderThumb(control: Locator): Promise<void> {
  const { width, height } = control.page().viewportSize()!;
  const box = (await control.boundingBox())!;
  expect(box.width).toBeGreaterThan(width / 3);
  expect(width - box.x - box.width).toBeLessThan(24);
  expect(height - box.y).toBeLessThan(130);
  await expect(control).toBeInViewport({ ratio: 1 });
}

/** Without scrolling, the whole field stands above the bar, which has its button. */
export async function expectFieldInSight(page: Page): Promise<void> {
  const field = page.getByRole('main').getByRole('textbox');
  const bar = page.locator('form [data-bottom-bar]');
  await expect(field, page.url()).toBeInViewport({ ratio: 1 });
  const { y, height } = (await field.boundingBox())!;
  expect(y + height, page.url()).toBeLessThanOrEqual((await bar.boundingBox())!.y);
  expect(await page.evaluate(() => scrollY), page.url()).toBe(0);
  await expectUnderThumb(bar.locator('[type=submit]'));
}
