// What the browser tests of demos and levels read from the player.
import type { Page } from '@playwright/test';
import { hydrated } from './scripts.ts';

export const moment = (page: Page) => page.getByRole('slider', { name: 'Moment' });
export const movesGroup = (page: Page) => page.getByRole('group', { name: 'Moves you can make here' });
export const momentOf = async (page: Page) => Number(await moment(page).inputValue());

/** The server's picture shows first; the live demo replaces it. */
export const ready = (page: Page) => hydrated(page.getByRole('button', { name: 'Copy link' }));
