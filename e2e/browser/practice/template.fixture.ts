// What the tests of the template and of its answer from memory share.
import type { Locator, Page } from '@playwright/test';
import { hydrated } from '../../support/scripts.ts';

export const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
export const paragraph = (page: Page): Locator => region(page, 'Your design in words');
export const button = (page: Page, name: string): Locator => page.getByRole('button', { name });
export const attemptAddress = /\/practice\/redis-lock\/[0-9a-f-]{36}/;
export const flawedRecall = 'To release the lock, I compare my value after a GET, and then send a plain <b>DEL</b>.';

export async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await hydrated(page.locator('#step'));
}
