import { expect, type Page } from '@playwright/test';

/** Waits until the server has answered every review sent from here. Only then does a reload show them all. */
export async function allSent(page: Page): Promise<void> {
  const waiting = () =>
    page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('fencepost-outbox')).length);
  // Unlike `expect.poll`, this survives a navigation.
  await expect(async () => expect(await waiting()).toBe(0)).toPass();
}
