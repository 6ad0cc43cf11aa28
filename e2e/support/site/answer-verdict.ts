// The verdict on a spoken answer: its parts, and the learner's Yes or No to its questions.
import { expect, type Locator, type Page } from '@playwright/test';
import { offeredPicks } from '../answers/pick.ts';
import { shownText } from '../answers/shown-text.ts';
import { byClick, type InputMethod } from '../input-methods.ts';
import { hydrated } from '../scripts.ts';

export const verdict = (page: Page): Locator => page.locator('[data-verdict]:visible');
export const verdictTitle = (page: Page): Locator => verdict(page).getByRole('heading').first();
/** The one thing to do. */
export const verdictCard = (page: Page): Locator => verdict(page).locator('.verdict-card');

export const otherPoint = (page: Page, label: string): Locator =>
  page
    .getByRole('list', { name: 'parts of the answer' })
    .locator('> li', { has: page.locator('summary', { hasText: shownText(label) }) });

export const expectNeed = (page: Page, need: string | RegExp): Promise<void> =>
  expect(verdict(page)).toHaveAttribute('data-verdict', need);

/** Answers the question on the screen, and waits for the next screen. From a list, a Yes takes the last sentence. */
export async function replyOnce(page: Page, reply: 'yes' | 'no', press: InputMethod = byClick): Promise<void> {
  const named = (name: RegExp): Locator => verdict(page).getByRole('button', { name });
  const no = named(/^(No, not quite|I left it out)/);
  await hydrated(no);
  const step = await verdict(page).locator('[data-current]').elementHandle();
  const find = named(/^I did say it/);
  if (reply === 'yes' && (await find.isVisible())) await press(page, find);
  const yes = named(/^Yes, that says it/);
  const hasTraps = await verdict(page)
    .getByRole('list', { name: /^It doesn’t count/ })
    .isVisible();
  const listed = offeredPicks(verdictCard(page)).last();
  if (reply === 'yes' && hasTraps && (await listed.isVisible())) await press(page, listed);
  await press(page, reply === 'no' ? no : hasTraps ? yes : yes.or(listed));
  await step.waitForElementState('hidden');
}

/** Gives this reply until the verdict offers a way on. */
export async function replyToAll(page: Page, reply: 'yes' | 'no', press: InputMethod = byClick): Promise<void> {
  while (/^(ask|confirm)$/.test((await verdict(page).getAttribute('data-verdict'))!))
    await replyOnce(page, reply, press);
  await expect(page.locator('[data-saved=false]')).toHaveCount(0);
}

/** Without scrolling, a phone shows the heading and the whole card above the bar, in at most 100 words. */
export async function expectFirstScreen(page: Page): Promise<void> {
  await expect(verdict(page).locator('[aria-busy=true]')).toHaveCount(0);
  await expect(verdictTitle(page)).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => scrollY)).toBe(0);
  const { y, height } = (await verdictCard(page).boundingBox())!;
  expect(y + height).toBeLessThanOrEqual((await verdict(page).locator('[data-bottom-bar]').boundingBox())!.y);
  const above = (await verdict(page).innerText()).replace(await verdict(page).locator('.verdict-side').innerText(), '');
  expect(above.split(/\s+/).filter((word) => /\w/.test(word)).length, above).toBeLessThanOrEqual(100);
}
