// What the browser tests of demos and levels read from the player.
import type { Locator, Page } from '@playwright/test';
import { hydrated } from './scripts.ts';

export const moment = (page: Page) => page.getByRole('slider', { name: 'Moment' });
export const movesGroup = (page: Page) => page.getByRole('group', { name: 'Moves you can make here' });
export const momentOf = async (page: Page) => Number(await moment(page).inputValue());

export const caption = (page: Page): Locator => page.locator('[data-caption]');
const more = (page: Page): Locator => page.getByRole('main').getByRole('button', { name: 'More', exact: true });

/** The server's picture shows first; the live demo replaces it. */
export const ready = (page: Page): Promise<void> => hydrated(more(page));

export async function openMore(page: Page): Promise<void> {
  await ready(page);
  await more(page).click();
}
