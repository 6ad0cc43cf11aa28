// Finds the parts of the pages with code.
import { expect, type Locator, type Page } from '@playwright/test';

export const phone = { viewport: { width: 390, height: 664 }, hasTouch: true };

export const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('main').getByRole('button', { name: typeof name === 'string' ? new RegExp(`^${name}`) : name });
export const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 });
export const option = (page: Page, name: string): Locator => page.getByRole('radio', { name });
export const line = (page: Page, number: number): Locator => page.locator(`input[name=line][value="${number}"]`);
export const editor = (page: Page): Locator => page.locator('.cm-content');
export const status = (page: Page): Locator => page.locator('[data-bottom-bar]').getByRole('status');

/** Replaces the editor's text, as a paste does. */
export async function write(page: Page, source: string): Promise<void> {
  await editor(page).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

export async function expectNoSidewaysScroll(page: Page): Promise<void> {
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
}
