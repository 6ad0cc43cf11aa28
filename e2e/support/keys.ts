// Keys for the review page.

import { expect, type Page } from '@playwright/test';
import { hydrated } from './scripts.ts';

export async function reveal(page: Page): Promise<void> {
  await hydrated(page.getByRole('button', { name: /Show answer/ }));
  await page.locator('body').press(' ');
  await expect(page.getByRole('group', { name: /did you know it\?$/i })).toBeVisible();
}

/** Shows the answer and presses a digit: 1 is missed, and the others are known. */
export async function gradeCard(page: Page, grade: 1 | 2 | 3 | 4): Promise<void> {
  await reveal(page);
  await page.keyboard.press(String(grade));
  await expect(page.getByRole('group', { name: /did you know it\?$/i })).toBeHidden();
}

/** The cards that the line above the card says are left, with the one that is shown. */
export async function expectLeft(page: Page, cards: number): Promise<void> {
  await expect(async () => {
    const words = (await page.locator('[data-card-place]').textContent()) ?? '';
    const [first = 0, total, repeats = 0] = (words.match(/\d+/g) ?? []).map(Number);
    expect(total === undefined ? first : total - first + 1 + repeats, words).toBe(cards);
  }).toPass({ timeout: 10_000 });
}

export const openCardDetails = (page: Page): Promise<void> => page.getByText('More about this card').click();

/** Waits until the server has answered every review sent from here. Only then does a reload show them all. */
export async function allSent(page: Page): Promise<void> {
  const waiting = () =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('fencepost-outbox')).length);
  // Unlike `expect.poll`, this survives a navigation.
  await expect(async () => expect(await waiting()).toBe(0)).toPass();
}
