// In an evening, a lesson moves one screen at a time. Outside it, and on paper, it is one page.
import { expect, type Locator, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { lessonBar, partEnd, promptToAnswer, skimToEnd } from '../../support/lesson-page.ts';
import { holdScripts } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

const lesson = lessonBySlug('fencing')!;
const address = `/lessons/${lesson.slug}`;
const core = lesson.passages.filter(({ depth }) => depth === 'mid').map(({ anchor }) => anchor);
const phone = { width: 390, height: 844 };

const position = (page: Page): Locator => lessonBar(page).getByRole('status').first();
const mainButton = (page: Page): Locator => lessonBar(page).getByRole('button').last();
const text = (page: Page): Locator => page.locator('[data-lesson-text]');

/** Begins an evening with these passages of the lesson, and cards after them. */
async function beginEvening(page: Page, passages: readonly string[]): Promise<void> {
  await page.setViewportSize(phone);
  await beginEveningWith(page, {
    kind: 'lesson',
    id: lesson.slug,
    title: 'Read',
    name: lesson.title,
    href: address,
    passages,
  });
}

test('each screen is short and has one thing to do, and the last one says what comes next', async ({ page }) => {
  await beginEvening(page, core);
  await page.goto(address);
  await expect(position(page)).toHaveText(/^1 of \d+$/);
  const count = Number((await position(page).innerText()).split(' ').at(-1));
  const asked = new Set<string>();
  for (let at = 1; at <= count; at += 1) {
    await expect(position(page)).toHaveText(`${at} of ${count}`);
    await expect(text(page)).toBeFocused();
    const size = await page
      .locator('html')
      .evaluate(({ scrollWidth, scrollHeight }) => ({ scrollWidth, scrollHeight }));
    expect(size.scrollWidth, `width of screen ${at}`).toBe(phone.width);
    expect(size.scrollHeight, `height of screen ${at}`).toBeLessThanOrEqual(2 * phone.height);
    // The answer of a card and the picture of a prediction show on the same screen.
    for (
      let presses = 0;
      await lessonBar(page).getByText(`${at} of ${count}`, { exact: true }).isVisible();
      presses += 1
    ) {
      expect(presses, `presses on screen ${at}`).toBeLessThan(2);
      const words = (await mainButton(page).innerText()).trim();
      asked.add(words);
      await page.keyboard.press('Enter');
      if (words === 'Show answer') await expect(text(page).locator('.recall-card details > p:focus')).toBeVisible();
      if (['Continue', 'Show answer'].includes(words)) continue;
      await expect(promptToAnswer(page)).toBeInViewport();
      await expect(position(page), 'the main button skips nothing').toHaveText(`${at} of ${count}`);
      await lessonBar(page)
        .getByRole('button', { name: /^Skip the/ })
        .click();
    }
  }
  expect([...asked].sort()).toEqual(['Check', 'Continue', 'Show answer', 'Show what happens']);
  await expect(partEnd(page)).toBeFocused();
  await expect(mainButton(page)).toHaveText(/^Next: Learn 2 cards/);
  await lessonBar(page).getByRole('button', { name: 'Back' }).click();
  await expect(position(page)).toHaveText(`${count} of ${count}`);
});

test('an answer makes “Continue” the main button, and a reload resumes without showing the whole lesson', async ({
  page,
}) => {
  const quiz = lesson.quizzes.find(({ core, kind }) => core && kind === 'single')!;
  const question = page.locator(`#${quiz.id}`);
  await beginEvening(page, core);
  await page.goto(`${address}#${quiz.id}`);
  await expect(mainButton(page)).toHaveText(/^Check/);
  await question.getByRole('radio').first().check();
  await page.keyboard.press('Enter');
  await expect(mainButton(page)).toHaveText(/^Continue/);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(question).toBeHidden();
  const place = await position(page).innerText();

  const release = await holdScripts(page);
  await page.reload({ waitUntil: 'commit' });
  await expect(page.locator('#sources')).toBeAttached();
  await expect(text(page)).toBeHidden();
  release();
  await expect(position(page)).toHaveText(place);
});

test('a source, paper and “Show the rest” reach what the screens hide', async ({ page }) => {
  const fold = lesson.passages.find(({ depth }) => depth === 'staff')!.anchor;
  const last = page.locator('#check-yourself');
  await beginEvening(page, ['intro', fold]);
  await page.goto(address);
  await text(page)
    .getByRole('link', { name: /^Source 1/ })
    .first()
    .click();
  await expect(page.locator(`#source-${lesson.cites[0]}`)).toBeInViewport();
  await expect(last).toBeHidden();

  await page.emulateMedia({ media: 'print' });
  await expect(last).toBeVisible();
  await expect(lessonBar(page)).toBeHidden();
  await page.emulateMedia({ media: 'screen' });

  await skimToEnd(page);
  await expect(page.locator(`details:has(#${fold})`)).toHaveJSProperty('open', true);
  await page.getByRole('button', { name: 'Show the rest' }).click();
  await expect(last).toBeVisible();
  await expect(lessonBar(page)).toBeHidden();
  await expect(page.getByRole('button', { name: /^Next: Learn 2 cards/ })).toBeVisible();
});
