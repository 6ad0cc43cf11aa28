// What the browser tests of puzzles read from a puzzle's page, and do on it.
import { expect, type Page } from '@playwright/test';
import { moment } from './demo-page.ts';
import { hydrated } from './scripts.ts';

/** Waits until the puzzle answers to keys, and leaves it at its start. */
export async function listening(page: Page): Promise<void> {
  const step = page.getByRole('button', { name: 'Step' });
  await hydrated(step);
  await step.press('Enter');
  await expect(moment(page)).not.toHaveValue('0');
  await page.getByRole('button', { name: 'Reset' }).press('Enter');
  await expect(moment(page)).toHaveValue('0');
}

/** Every row of the table that describes the picture in words. */
export async function tableOf(page: Page): Promise<readonly string[]> {
  return page.locator('tbody tr').evaluateAll((rows) => rows.map((row) => row.textContent ?? ''));
}
