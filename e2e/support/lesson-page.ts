// What tests do on a lesson's page.
import { expect, type Locator, type Page } from '@playwright/test';

export async function openFolds(page: Page): Promise<void> {
  await page.locator('.fold').evaluateAll((folds) => {
    for (const fold of folds) fold.setAttribute('open', '');
  });
}

/** In an evening: the way back, the position and the main button. */
export const lessonBar = (page: Page): Locator => page.getByRole('navigation', { name: 'This page' });
/** The main button once the last screen is done. */
export const partEnd = (page: Page): Locator => lessonBar(page).locator('[data-step-end]');

/** What a question or a prediction says when its button is pressed too early. */
export const promptToAnswer = (page: Page): Locator =>
  page.getByText(/^(Choose an answer|Use the arrows|Type a number, such)/).filter({ visible: true });

/** Brings the end of the screen into view, where the main button no longer says “Scroll down”. */
export async function scrollToEnd(page: Page): Promise<void> {
  await expect(async () => {
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    await expect(lessonBar(page).getByRole('button', { name: 'Scroll down' })).toBeHidden({ timeout: 500 });
  }).toPass();
}

/**
 * Presses through tonight's screens from within the page, which is much quicker. Each card is graded as known.
 * A question is skipped, unless `choices` has the place of an option for its id.
 */
export async function skimToEnd(page: Page, choices: Readonly<Record<string, number>> = {}): Promise<void> {
  await lessonBar(page).evaluate(async (bar, places) => {
    for (let presses = 0; presses < 300; presses += 1) {
      // At the end of a screen, the main button leads on. The event would otherwise wait for the next frame.
      scrollTo(0, document.body.scrollHeight);
      dispatchEvent(new Event('scroll'));
      await Promise.resolve();
      if (bar.querySelector('[data-step-end]')) return;
      const question = document.querySelector('[data-shown=now] [data-question=open]');
      const option = question?.querySelectorAll<HTMLElement>('[data-option]')[places[question.id] ?? -1];
      (option ?? bar.querySelector<HTMLElement>('[data-skip]') ?? [...bar.querySelectorAll('button')].at(-1))?.click();
      // React draws the next screen in a microtask.
      await Promise.resolve();
    }
  }, choices);
  await expect(partEnd(page)).toBeVisible();
}
