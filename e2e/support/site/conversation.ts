// Goes through the conversation that follows an answer in the learner's own words.
import { expect, type Locator, type Page } from '@playwright/test';
import type { InputMethod } from '../input-methods.ts';
import { hydrated } from '../scripts.ts';

const byClick: InputMethod = (_, target) => target.click();

export const currentStep = (page: Page): Locator => page.locator('[data-stage] [data-current]');
export const stepTitle = (page: Page): Locator => currentStep(page).getByRole('heading').first();

/** Presses a button of the current step, and waits for the next step. */
export async function pressInStep(page: Page, name: RegExp, press: InputMethod = byClick): Promise<void> {
  const button = currentStep(page).getByRole('button', { name }).first();
  await hydrated(button);
  const step = await currentStep(page).elementHandle();
  await press(page, button);
  await step.waitForElementState('hidden');
}

/** Skips the what-ifs, says “Yes” to each point that was heard, and keeps the answer as it is. */
export async function finishConversation(page: Page, press: InputMethod = byClick, until = 'end'): Promise<void> {
  while ((await page.locator('[data-stage]').getAttribute('data-stage')) !== until)
    await pressInStep(page, /^(Skip$|Yes$|I did not say this|Keep this answer)/, press);
  await expect(page.locator('[data-saved=true]')).toBeVisible();
}
