// Presses things by keyboard or by thumb, as a learner would.
import { expect, type Locator, type Page } from '@playwright/test';

/** How the learner presses things. They find the control as a person would, and touch nothing else. */
export type InputMethod = (page: Page, target: Locator) => Promise<void>;

export const byClick: InputMethod = (_, target) => target.click();

export const byKeyboard: InputMethod = async (page, target) => {
  await expect(target).toBeVisible();
  // Finding the control again after each press would take longer than the press.
  const found = await target.elementHandle();
  const isFocused = () => found.evaluate((element) => element === document.activeElement);
  for (let presses = 0; presses < 300 && !(await isFocused()); presses += 1) await page.keyboard.press('Tab');
  expect(await isFocused(), `${target} can be reached with the Tab key`).toBe(true);
  await page.keyboard.press('Enter');
};

/** The quickest press, for where reaching the control is not the subject. */
export const byEnter: InputMethod = (_, target) => target.press('Enter');

export const byTouch: InputMethod = async (_, target) => {
  await target.scrollIntoViewIfNeeded();
  await target.tap();
};
