// What the browser tests of the playground and the puzzles read from a run, and do beside it.
import type { Locator, Page } from '@playwright/test';
import { hydrated } from './scripts.ts';

export const moment = (page: Page): Locator => page.getByRole('slider', { name: 'Time' });
export const movesGroup = (page: Page): Locator => page.getByRole('group', { name: 'Moves you can make here' });
export const momentOf = async (page: Page): Promise<number> => Number(await moment(page).inputValue());
export const barButton = (within: Page | Locator, name: string): Locator =>
  within.locator('[data-transport]').getByRole('button', { name, exact: true });

/** The sentence under the picture. Its `data-said` is the verdict. */
export const caption = (page: Page): Locator => page.locator('[data-said]');

/** The server's picture shows first; the live demo replaces it. */
export const ready = (page: Page): Promise<void> => hydrated(moment(page));

const titles = { settings: 'More settings and faults', moves: 'Choose the next move', code: 'Code', log: 'Log' };

export async function openFolds(page: Page, ...folds: (keyof typeof titles)[]): Promise<void> {
  await ready(page);
  for (const fold of folds) await page.locator('summary', { hasText: new RegExp(`^${titles[fold]}$`) }).press('Enter');
}
