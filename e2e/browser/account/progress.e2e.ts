// Progress: how far a learner is with each chapter. Also the evenings as a calendar file.

import { expect, type Page } from '@playwright/test';
import { addDays } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { gradeCard } from '../../support/answers/card.ts';
import { answerQuiz } from '../../support/answers/question.ts';
import { objections } from '../../support/axe.ts';
import { chapterRows } from '../../support/chapter-list.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

const first = lessonBySlug('seat-14a')!;
const cards = first.cards.filter(({ core }) => core).length;
const allCards = pathLessons().flatMap((lesson) => lesson.cards.filter(({ core }) => core)).length;

async function studyFirstLesson(page: Page) {
  await markRead(page, [first.slug]);
  await page.goto('/review');
  for (let done = 0; done < cards; done += 1) await gradeCard(page, 'knew');
  await allSent(page);
}

/** Plans for an interview in this many days, and returns its date. */
async function planFor(page: Page, days: number): Promise<string> {
  await page.goto('/plan');
  const field = page.getByLabel('Date', { exact: true });
  const today = (await field.getAttribute('min'))!;
  const interview = addDays(today, days);
  const go = page.getByRole('button', { name: /Plan my evenings/ });
  await hydrated(field);
  await field.fill(interview);
  await expect(page.getByRole('heading', { name: `${days} evenings` })).toBeVisible();
  await go.click();
  await expect(page).toHaveURL(/\/$/);
  return interview;
}

test('a newcomer sees the twelve chapters, and is led to the first', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: /^Progress/ }).click();
  await expect(chapterRows(page)).toHaveCount(12);
  await page.getByRole('link', { name: 'Start chapter 1' }).press('Enter');
  await expect(page).toHaveURL(`/lessons/${first.slug}`);
});

test('a chapter shows its reading, cards, quiz and answer, and only a plan brings talk of tonight', async ({
  page,
}) => {
  await studyFirstLesson(page);
  await page.goto('/progress');
  const main = page.getByRole('main');
  await expect(main).toContainText('1 of 12 chapters read.');
  await expect(main).not.toContainText(/tonight|evening/i);
  await expect(main).toContainText(`you recall ${cards} of the ${cards} cards that you have studied`);
  await expect(main).toContainText(`They have ${allCards - cards} more.`);
  await expect(main.getByRole('img', { name: `Today: ${cards},` })).toBeVisible();
  await chapterRows(page, first.title).locator('summary').press('Enter');
  const acts = chapterRows(page, first.title).getByRole('list').getByRole('link');
  await expect(acts).toContainText(['done', `${cards} of ${cards} known`, 'not yet', 'not yet']);
  expect(await acts.evaluateAll((links) => links.map((link) => link.getAttribute('href')))).toEqual([
    '/lessons/seat-14a',
    '/review?lesson=seat-14a',
    '/quiz?of=seat-14a',
    '/practice/booking/build',
  ]);
  await page.setViewportSize({ width: 320, height: 700 });
  expect(await objections(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

  await planFor(page, 10);
  await expect(main.getByRole('link', { name: 'Quiz me' })).toHaveAttribute('href', '/quiz');
  // Ten evenings have no time for every whole chapter.
  await main.getByRole('link', { name: '1 chapter read' }).click();
  await expect(main).toContainText('0 of 10 evenings done.');
  await expect(main).toContainText(/Expected on \d+ \w+, even without another review/);
  await expect(chapterRows(page, pathLessons()[1].title)).toContainText('Tonight');
});

test('Lessons gets the marks of Progress without moving, and keeps the reading if they fail', async ({ page }) => {
  await markRead(page, [first.slug]);
  await page.goto('/quiz?n=1&only=fencing-quiz-enforcer');
  await answerQuiz(page, 'fencing-quiz-enforcer', false);
  await allSent(page);
  await page.goto('/progress');
  const rows = await chapterRows(page).allTextContents();
  const boxes = () =>
    page
      .locator('main')
      .locator('h2, nav, ol > li > a, summary, summary .mark-box')
      .evaluateAll(async (parts) => {
        await Promise.allSettled([...document.fonts].map((font) => font.load()));
        return parts.map((part) => JSON.stringify(part.getBoundingClientRect()));
      });
  for (const width of [320, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const release = await holdScripts(page);
    await page.goto('/lessons', { waitUntil: 'domcontentloaded' });
    await expect(page.getByRole('link', { name: 'Start chapter 1' })).toBeVisible();
    const before = await boxes();
    release();
    await expect(chapterRows(page)).toHaveText(rows);
    await expect(page.getByRole('link', { name: 'Start chapter 2' })).toBeVisible();
    await expect(page.getByRole('link', { name: 'Study 1 mistake' })).toHaveAttribute('href', '/review?state=missed');
    expect(await boxes()).toEqual(before);
  }
  await page.route('**/api/chapters', (route) => route.abort());
  await page.reload();
  await expect(page.getByText('Only reading has loaded')).toBeVisible();
  await expect(chapterRows(page, first.title)).toContainText('Read: done. Cards: not loaded.');
});

test('the evenings can be downloaded as a calendar file, only by their learner', async ({ page, browser }) => {
  const none = await page.request.get('/plan/evenings.ics');
  expect(none.status()).toBe(404);
  expect(await none.text()).toBe('There are no evenings to add yet. Set the date of your interview first.\n');

  const interview = await planFor(page, 10);
  const file = await page.request.get('/plan/evenings.ics?at=19:30');
  expect(file.status()).toBe(200);
  expect(file.headers()).toMatchObject({
    'content-type': 'text/calendar; charset=utf-8',
    'cache-control': 'private, no-store',
  });
  const text = await file.text();
  const starts = [...text.matchAll(/^DTSTART:(\d{8})T193000\r$/gm)].map(([, date]) => date);
  const plain = (date: string) => date.replaceAll('-', '');
  // The file leaves tonight out if its hour has passed.
  expect(starts.slice(-9)).toEqual([9, 8, 7, 6, 5, 4, 3, 2, 1].map((days) => plain(addDays(interview, -days))));
  expect(text).toContain(`DTSTART;VALUE=DATE:${plain(interview)}\r\n`);

  const wrong = await page.request.get('/plan/evenings.ics?at=half+past+seven');
  expect(wrong.status()).toBe(400);
  expect(await wrong.text()).toBe('The time in the link cannot be read. Write it like 20:00.\n');

  const other = await browser.newContext();
  expect((await other.request.get(new URL('/plan/evenings.ics', page.url()).href)).status()).toBe(404);
  await other.close();
});
