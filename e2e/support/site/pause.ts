// A learner who leaves a page alone for a while, and comes back to it.
import type { Page } from '@playwright/test';
import { restAfterSaveMs } from '#lib/browser/offline/on-change.ts';
import { minPauseMs } from '#lib/browser/offline/on-return.ts';

/** Moves the page's clock on, so that no test has to wait. The page gets no event. */
export async function pause(page: Page, pauseMs = minPauseMs): Promise<void> {
  await page.evaluate((ms) => {
    const { now } = Date;
    Date.now = () => now() + ms;
  }, pauseMs);
}

export async function touchAfterPause(page: Page): Promise<void> {
  await pause(page, restAfterSaveMs);
  for (const x of [5, 10]) await page.mouse.move(x, 5);
}
