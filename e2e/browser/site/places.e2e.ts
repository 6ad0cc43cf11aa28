// The places: what a first visit shows, what is one press away, and how long a list may be.
import { expect, type Page } from '@playwright/test';
import { mainLessons } from '#content/path.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { dayMs } from '#lib/time.ts';
import { chapterRows } from '../../support/chapter-list.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

const phone = { width: 390, height: 844 };
const sixPlaces = ['Lessons', 'Demos', 'Cards', 'Quiz', 'Wizard', 'Practice'];
const tabs = (page: Page) => page.getByRole('navigation', { name: 'Main' });
const heightOf = (page: Page) => page.evaluate(() => document.documentElement.scrollHeight);

test('the first screen of a phone says what this is, and each place is one press away', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto('/');
  await expect(tabs(page).getByRole('link')).toHaveText(sixPlaces);
  const bar = (await tabs(page).boundingBox())!;
  expect(bar.y + bar.height).toBe(phone.height);
  for (const part of [
    page.getByRole('heading', { level: 1, name: 'Learn distributed locks before your interview' }),
    page.getByRole('link', { name: 'Plan my evenings' }),
    page.getByText('One seat, 47 tickets'),
    page.getByRole('main').getByRole('img'),
    page.getByRole('button', { name: 'Put a lock on it' }),
  ]) {
    const box = (await part.boundingBox())!;
    expect(box.y + box.height).toBeLessThanOrEqual(bar.y);
  }
  for (const [name, text] of [
    ['Lessons', 'Seat 14A'],
    ['Demos', 'Puzzles'],
    ['Cards', 'The essentials'],
    ['Quiz', 'The essentials'],
    ['Wizard', 'Which lock should I use?'],
    ['Practice', 'Template'],
  ] as const) {
    await tabs(page).getByRole('link', { name }).click();
    await expect(tabs(page).locator('[aria-current=page]')).toHaveText(name);
    await expect(page.getByRole('main').getByText(text).first()).toBeInViewport();
  }
});

test('a page marks its place, and the tabs fit the smallest phone', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  for (const [route, place] of [
    ['/progress', 'Progress'],
    ['/map', 'Lessons'],
    ['/demos', 'Demos'],
    ['/drills', 'Quiz'],
    ['/demos/break/paused-holder', 'Demos'],
    ['/practice/puzzles', 'Demos'],
  ] as const) {
    await page.goto(route);
    await expect(page.locator('.site-header [aria-current]')).toHaveText(place);
    expect(await page.evaluate(() => document.documentElement.scrollWidth), route).toBe(320);
  }
});

test('a small phone shows the four chapters that stand alone, above all twelve in order', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/lessons');
  const alone = page.getByRole('navigation', { name: /Short of time/ }).getByRole('link');
  const titles = ['Use cases', 'Implementation trade-offs', 'The Redlock debate', 'Common mistakes'];
  await expect(alone).toHaveCount(titles.length);
  await expect(alone.filter({ has: page.locator('svg') })).toContainText(titles);
  for (const link of await alone.all()) await expect(link).toBeInViewport({ ratio: 1 });
  const rows = chapterRows(page);
  await expect(rows).toHaveCount(12);
  await expect(rows).toContainText(mainLessons.map((slug, at) => `${at + 1}${lessonBySlug(slug)!.title}`));
  const minutes = (await rows.allInnerTexts()).reduce((sum, text) => sum + Number(/^(\d+) min$/m.exec(text)![1]), 0);
  expect(await page.getByText(/they take/).innerText()).toContain(`take ${(minutes / 60).toFixed(1)} hours`);
});

test('every width has the six places, Find and Progress in sight, and a count of cards moves none', async ({
  page,
}) => {
  const header = page.getByRole('banner');
  const parts = header.locator('a:visible, button:visible');
  const widths = [320, 390, 640, 800, 1024, 1280];
  async function boxesAt(width: number) {
    await page.setViewportSize({ width, height: 800 });
    await expect(parts).toContainText(['Fencepost', ...sixPlaces, 'Find', 'Progress', 'Menu']);
    for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
    return parts.evaluateAll(async (all) => {
      await Promise.allSettled([...document.fonts].map((font) => font.load()));
      return all.map((one) => JSON.stringify(one.getBoundingClientRect()));
    });
  }
  await page.goto('/lessons');
  const before = [];
  for (const width of widths) before.push(await boxesAt(width));
  await markRead(page, ['seat-14a', 'redis']);
  await page.reload();
  await expect(tabs(page).getByRole('link', { name: /^Cards ?, \d+ due/ })).toBeVisible();
  for (const [at, width] of widths.entries()) expect(await boxesAt(width), `${width} px`).toEqual(before[at]);
});

test('titles have one size, and begin at one of two margins', async ({ page }) => {
  const routes = `/ /lessons /lessons/fencing /cheat-sheet /sources /progress /demos /demos/47-tickets /demos/live/fencing
    /demos/puzzles /demos/matrix /review/deck /review/stats /review/import /practice /practice/booking/model /plan
    /plan/tomorrow /sign-in /phone /manual /decisions /nowhere`;
  const sizes = new Set();
  const margins = new Set();
  for (const route of routes.split(/\s+/)) {
    await page.goto(route);
    const title = page.getByRole('heading', { level: 1 });
    sizes.add(await title.evaluate((one) => getComputedStyle(one).fontSize));
    margins.add((await title.boundingBox())!.x);
    expect([sizes.size, margins.size <= 2], route).toEqual([1, true]);
  }
});

test('the menu closes after a choice', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto('/lessons');
  const header = page.getByRole('banner');
  await expect(header.getByRole('link', { name: 'Manual' })).toBeHidden();
  await header.getByRole('button', { name: 'Menu' }).click();
  for (const name of ['Cheat sheet', 'Sign in']) await expect(header.getByRole('link', { name })).toBeVisible();
  await header.getByRole('link', { name: 'Manual' }).click();
  await expect(page).toHaveURL('/manual');
  await expect(header.getByRole('link', { name: 'Manual' })).toBeHidden();
});

test('no list is longer than five phone screens, also with a plan of three months', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto('/plan');
  await page.getByLabel('Date', { exact: true }).fill(new Date(Date.now() + 90 * dayMs).toISOString().slice(0, 10));
  await page.getByRole('button', { name: /^Plan my evenings/ }).click();
  await expect(page.getByText(/days to your interview/)).toBeVisible();
  const lists = `/ /plan /plan/evenings /progress /lessons /demos /sources /quiz /review/deck /review/stats /demos/puzzles /manual /decisions`;
  for (const route of lists.split(/\s+/)) {
    await page.goto(route);
    expect.soft(await heightOf(page), route).toBeLessThanOrEqual(5 * phone.height);
  }
});

test('a link to a source opens its fold', async ({ page }) => {
  await page.goto('/sources#source-redis-locks');
  await expect(page.locator('#source-redis-locks')).toBeInViewport();
});
