// Progress, and a chapter's mark wherever it shows. Also the evenings as a calendar file.

import { expect, type Page } from '@playwright/test';
import { addDays } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { gradeCard } from '../../support/answers/card.ts';
import { answerQuiz } from '../../support/answers/question.ts';
import { shownText } from '../../support/answers/shown-text.ts';
import { objections } from '../../support/axe.ts';
import { chapterRows } from '../../support/chapter-list.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

const first = lessonBySlug('seat-14a')!;
const cards = first.cards.filter(({ core }) => core).length;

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

test('a newcomer’s Progress has no zero, and leads to the classic template', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'Progress' }).click();
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([/can say$/, /missed$/, /will recall$/]);
  await expect(page.getByRole('main')).not.toContainText(/\b0\b/);
  await page.getByRole('link', { name: /^Fill in the answer template/ }).press('Enter');
  await expect(page).toHaveURL('/practice/which-lock/build');
});

test('Progress says what the learner will recall, and names the interview only with a plan', async ({ page }) => {
  await studyFirstLesson(page);
  await page.goto('/progress');
  const main = page.getByRole('main');
  await expect(main).not.toContainText(/tonight|evening/i);
  await expect(main).toContainText(`${cards} cards known`);
  await expect(main).toContainText(
    new RegExp(`about ${cards} of the course’s cards. If you stop .* \\d in four weeks`),
  );
  await expect(main.getByRole('img', { name: `Cards due today: 0, tomorrow: ${cards},` })).toBeVisible();

  await planFor(page, 10);
  // Ten evenings have no time for every whole chapter.
  await expect(page.getByRole('region', { name: '1 chapter read' })).toBeVisible();
  await page.goto('/progress');
  await expect(main).toContainText(/that falls to \d on \d+ \w+\./);
  await page.goto('/progress#chapters');
  await expect(page).toHaveURL('/lessons#chapters');
  await expect(chapterRows(page)).toHaveCount(pathLessons().length);
});

test('Progress has each mistake as its statement, folds a long list, and retries them all', async ({ page }) => {
  const quizzes = lessonBySlug('redis')!
    .quizzes.filter(({ options }) => options)
    .slice(0, 6);
  for (const { id } of quizzes) {
    await page.goto(`/quiz?n=1&only=${id}`);
    await answerQuiz(page, id, false);
    await allSent(page);
  }
  await page.goto('/progress');
  await expect(page.getByRole('main')).toContainText('6 mistakes to fix');
  const missed = page.getByRole('region', { name: 'What you missed' });
  await expect(missed.getByRole('listitem')).toHaveCount(3);
  await missed.getByText('3 more').press('Enter');
  await expect(missed.getByRole('listitem')).toHaveText(
    quizzes.toReversed().map(({ remember }) => shownText(remember)),
  );
  await page.setViewportSize({ width: 320, height: 700 });
  expect(await objections(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await missed.getByRole('link', { name: /^Retry these 6/ }).click();
  await expect(page.getByText('Card 1 of 6')).toBeVisible();
});

test('a chapter has the same post and next task on home, in Lessons and in its contents', async ({ page }) => {
  await studyFirstLesson(page);
  for (const [route, mark] of [
    ['/', page.getByRole('region', { name: '1 of 12 chapters read' }).getByRole('listitem').first()],
    ['/lessons', chapterRows(page, first.title)],
    [`/lessons/${first.slug}`, page.getByRole('navigation', { name: 'Contents' }).getByRole('listitem').first()],
  ] as const) {
    await page.goto(route);
    await expect(mark.locator('svg')).toHaveAttribute('data-post', '1');
    await expect(mark.getByRole('link', { name: 'Take the quiz' })).toHaveAttribute('href', '/quiz?of=seat-14a');
  }
});

test('Lessons gets its marks without moving, and keeps the reading if they fail', async ({ page }) => {
  await markRead(page, [first.slug]);
  const boxes = () =>
    page
      .locator('main')
      .locator('h1, nav, ol > li, ol > li > a, [data-post]')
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
    await expect(chapterRows(page, first.title)).toContainText('Review cards');
    await expect(page.getByRole('link', { name: 'Start chapter 2' })).toBeVisible();
    expect(await boxes()).toEqual(before);
  }
  await page.route('**/api/chapters', (route) => route.abort());
  await page.reload();
  await expect(chapterRows(page, first.title)).toHaveText(/, readRead$/);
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
