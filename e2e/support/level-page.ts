// What the browser tests of levels read from a level's page, and do on it.
import { expect, type Page } from '@playwright/test';
import { moment } from './demo-page.ts';

/** A page that has just loaded may not be hydrated yet, so this repeats a harmless key until the page reacts. */
export async function listening(page: Page): Promise<void> {
  await expect(async () => {
    await page.getByRole('button', { name: 'Step' }).press('Enter');
    expect(await moment(page).inputValue()).not.toBe('0');
  }).toPass();
  await page.getByRole('button', { name: 'Reset' }).press('Enter');
  await expect(moment(page)).toHaveValue('0');
}

/** Every row of the table that describes the picture in words. */
export async function tableOf(page: Page): Promise<readonly string[]> {
  return page.locator('tbody tr').evaluateAll((rows) => rows.map((row) => row.textContent ?? ''));
}
