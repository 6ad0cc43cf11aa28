// On a phone, the button at the bottom right is always the main action, and never a skip.
import { expect, type Page } from '@playwright/test';
import { cardButton, cardGrades, cardName, cardWords } from '../../support/answers/card.ts';
import { checkNames, optionIn, pickHint } from '../../support/answers/question.ts';
import { stepsOfStory } from '../../support/first-minute.ts';
import { byTouch } from '../../support/input-methods.ts';
import { lessonBar, partEnd, promptToAnswer, scrollToEnd } from '../../support/lesson-page.ts';
import { hydrated } from '../../support/scripts.ts';
import { button, doStep } from '../../support/site/evening-steps.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

const inEvening = { x: 300, y: 810 };
const aboveTabs = { x: 250, y: 810 - 56 };

/** The words of the button or link at the thumb's place. */
const atThumb = (page: Page, place = inEvening): Promise<string | undefined> =>
  page.evaluate(
    ({ x, y }) => document.elementFromPoint(x, y)?.closest<HTMLElement>('a, button')?.firstChild?.textContent?.trim(),
    place,
  );

async function pressThumb(page: Page, words: RegExp): Promise<void> {
  await expect.poll(() => atThumb(page)).toMatch(words);
  await page.touchscreen.tap(inEvening.x, inEvening.y);
}

/** Presses the main button too early, and then gives some answer. */
async function answer(page: Page): Promise<void> {
  const text = page.locator('[data-lesson-text]');
  const position = await lessonBar(page).getByRole('status').first().innerText();
  await pressThumb(page, pickHint);
  await expect(promptToAnswer(page)).toBeInViewport();
  await byTouch(page, optionIn(text, 0));
  await scrollToEnd(page);
  await expect.poll(() => atThumb(page)).toMatch(/^(Continue$|Next: |Finish the evening)/);
  await expect(lessonBar(page).getByRole('status').first()).toHaveText(position);
}

async function chooseWay(page: Page): Promise<void> {
  await pressThumb(page, pickHint);
  await expect(promptToAnswer(page)).toBeInViewport();
  await byTouch(page, optionIn(page, 0));
  await expect(page.getByRole('region', { name: 'Live demo' })).toBeVisible();
  await expect(page.locator('[data-lesson-text]')).toBeFocused();
}

async function readLesson(page: Page, met: Set<string>): Promise<void> {
  const kinds = [
    ['try', '[data-question]:has-text("Which is closest"):visible'],

    ['prediction', '[data-demo] [data-question=open]:visible'],
    ['question', '[data-question=open]:has(.options):visible'],
    ['card', '.recall-card > details:not([open]):visible'],
  ] as const;
  await expect(lessonBar(page).getByRole('button').last()).toBeVisible();
  for (let screens = 0; ; screens += 1) {
    await scrollToEnd(page);
    if (await partEnd(page).isVisible()) return;
    expect(screens, 'the lesson ends').toBeLessThan(80);
    const counts = await Promise.all(kinds.map(([, selector]) => page.locator(selector).count()));
    const kind = kinds.find((_, at) => counts[at])?.[0] ?? 'text';
    met.add(kind);
    if (kind === 'question' || kind === 'prediction') await answer(page);
    else if (kind === 'try') await chooseWay(page);
    else await pressThumb(page, kind === 'card' ? cardName('show') : /^Continue$/);
    if (kind !== 'card') continue;
    await scrollToEnd(page);
    await pressThumb(page, cardName('knew'));
    met.add('grade');
  }
}

async function gradeByThumb(page: Page, met: Set<string>): Promise<void> {
  await hydrated(cardButton(page, 'show'));
  await expect(button(page, /^Undo/)).toBeHidden();
  for (let cards = 0; await cardButton(page, 'show').isVisible(); cards += 1) {
    expect(cards, 'the cards end').toBeLessThan(80);
    await pressThumb(page, cardName('show'));
    await expect(cardGrades(page)).toHaveText(
      `${cardWords.missed} due tomorrow 1${cardWords.knew} due tomorrow 2space`,
    );
    await pressThumb(page, cardName('knew'));
    met.add('review');
  }
}

test('the thumb does a whole evening in one place, and skips nothing', async ({ page }) => {
  test.slow();
  // Only the cards that a newcomer keeps give the first evening a review.
  await page.goto('/');
  for (const next of [...stepsOfStory, 'Keep them, and plan my evenings']) await byTouch(page, button(page, next));
  await byTouch(page, button(page, /^Plan my evenings/));
  await hydrated(button(page, /^Start/));
  await byTouch(page, button(page, /^Start/));
  await page.waitForURL((url) => url.pathname !== '/');
  const met = new Set<string>();
  for (let path = new URL(page.url()).pathname; path !== '/'; path = new URL(page.url()).pathname) {
    const before = page.url();
    if (path.startsWith('/lessons/')) await readLesson(page, met);
    else if (path === '/review') await gradeByThumb(page, met);
    else await doStep(page, byTouch, path);
    const last = page.url();
    await pressThumb(page, /^(Next: |Finish the evening)/);
    await page.waitForURL((url) => url.href !== before && url.href !== last);
  }
  expect([...met].sort()).toEqual(['card', 'grade', 'question', 'review', 'text', 'try']);
});

test('the thumb skips no prediction', async ({ page }) => {
  const href = '/lessons/sql';
  await beginEveningWith(page, {
    kind: 'lesson',
    id: 'sql',
    title: 'Read',
    name: 'SQL',
    href,
    passages: ['lock-the-row'],
  });
  await page.goto(href);
  const met = new Set<string>();
  await readLesson(page, met);
  expect([...met]).toContain('prediction');
});

test('outside an evening the main button is above the tabs, and the end of the page is above it', async ({ page }) => {
  for (const [address, words] of [
    ['/review', /^Show answer/],
    ['/quiz?sure=on', checkNames.question],
    ['/quiz?n=5&kind=drills', checkNames.question],
    ['/quiz?kind=histories&sure=on', checkNames.question],
    ['/quiz/placement', checkNames.placement],
  ] as const) {
    await page.goto(address);
    expect(await atThumb(page, aboveTabs), address).toMatch(words);
    const hidden = await page.evaluate(() => {
      scrollTo(0, document.body.scrollHeight);
      const end = document.querySelector('main')!.getBoundingClientRect().bottom;
      return end - document.querySelector('[data-bottom-bar]')!.getBoundingClientRect().top;
    });
    expect(hidden, address).toBeLessThanOrEqual(0);
    expect(await atThumb(page, aboveTabs), address).toMatch(words);
  }
});
