// A corrected lesson tells its earlier readers what has changed since, and no other readers. After they read it again,
// the note is gone.
import { expect, type Locator, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { objections } from '../../support/axe.ts';
import { chapterRows } from '../../support/chapter-list.ts';
import { markRead, viewerOf } from '../../support/site/given-work.ts';
import { withDatabase } from '../../support/site/seeded-review.fixture.ts';
import { test } from '../../support/test.ts';

// A lesson that was corrected at different times.
const lesson = lessonBySlug('seat-14a')!;
const newer = lesson.revised.at(-1)!;
const address = `/lessons/${lesson.slug}`;
const latest = lesson.revised.filter(({ at }) => at === newer.at);
const words = 'Changed since you read it';

/** Reads the lesson as a new guest, and moves that reading into the past. */
async function haveRead(page: Page, at: number): Promise<void> {
  await markRead(page, [lesson.slug]);
  const where = { userId: await viewerOf(page) };
  expect(await withDatabase((db) => db.lessonRead.updateMany({ where, data: { at: new Date(at) } }))).toEqual({
    count: 1,
  });
}

/** Opens an address, and waits until the page has loaded the reader's data. */
async function open(page: Page, to: string): Promise<void> {
  await page.goto(to, { waitUntil: 'networkidle' });
}

const note = (page: Page): Locator => page.getByRole('note', { name: words });
const plainText = (what: string) => what.replaceAll('`', '');

test('a corrected lesson shows at its top and in the list what has changed since the last reading, until it is read again', async ({
  page,
}) => {
  await haveRead(page, Date.parse(newer.at) - 1);
  await open(page, '/lessons');
  const row = chapterRows(page, lesson.title);
  await expect(row).toContainText(', read');
  await expect(row).toContainText('Read what changed');
  await expect(page.getByText('Read what changed')).toHaveCount(1);

  await page.goto('/');
  await expect(page.getByRole('main')).toContainText(`${lesson.title} has changed since you read it.`);

  await open(page, address);
  await expect(note(page)).toBeVisible();
  await expect(note(page).getByRole('listitem')).toHaveCount(latest.length);
  await expect(page.locator('body')).toBeFocused();
  await note(page)
    .getByRole('link', { name: plainText(newer.what) })
    .click();
  await expect(page).toHaveURL(`${address}#${newer.where}`);
  await expect(page.locator(`[id="${newer.where}"]`)).toBeInViewport();

  await expect(page.getByText('It has changed since you read it.')).toBeVisible();
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
  // The note stays until the reader leaves the page.
  await expect(note(page)).toBeVisible();
  await open(page, address);
  await expect(page.getByText('You have read this page.')).toBeVisible();
  await expect(note(page)).toHaveCount(0);
  await open(page, '/lessons');
  await expect(row).toContainText('Review cards');
  await expect(page.getByText(/what changed|changed since you read it/i)).toHaveCount(0);
});

test('a reader from before all corrections sees all of them, newest first, also on a phone and in the dark theme', async ({
  page,
}) => {
  await haveRead(page, 0);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width: 390, height: 844 });
    await open(page, address);
    await expect(note(page).getByRole('listitem')).toHaveText(
      lesson.revised.map(({ what }) => plainText(what)).toReversed(),
    );
    expect(await objections(page, { within: '[role=note]' })).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  }
});

test('reading it again to the end marks it as read, without a click', async ({ page }) => {
  await haveRead(page, Date.parse(newer.at) - 1);
  await page.clock.install();
  await open(page, address);
  await expect(note(page)).toBeVisible();
  // Reaching the end sooner than this counts as skimming.
  await page.clock.fastForward(61_000);
  await page.getByText('It has changed since you read it.').scrollIntoViewIfNeeded();
  await expect(page.getByText('You have read this page.')).toBeVisible();
  await open(page, '/lessons');
  await expect(chapterRows(page, lesson.title)).toContainText('Review cards');
  await expect(page.getByText(/what changed|changed since you read it/i)).toHaveCount(0);
});

test('a new reader is told of no corrections', async ({ page }) => {
  await open(page, address);
  await expect(page.getByText(plainText(newer.what))).toBeHidden();
  await expect(note(page)).toHaveCount(0);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
  await expect(note(page)).toHaveCount(0);
});

test('a note that loads late does not move the text that is being read', async ({ page }) => {
  await haveRead(page, 0);
  let answer = () => {};
  const asked = new Promise<void>((resolve) => {
    answer = resolve;
  });
  await page.route('**/api/me*', async (route) => {
    await asked;
    await route.continue();
  });
  await page.goto(address);
  const heading = page.locator('.section-head h2').first();
  await heading.evaluate((element) => element.scrollIntoView());
  await page.mouse.wheel(0, 20);
  const top = async () => (await heading.boundingBox())!.y;
  await expect.poll(top).toBeLessThan(10);
  const before = await top();
  answer();
  await expect(note(page)).toBeAttached();
  await expect(note(page)).not.toBeInViewport();
  // Browsers scroll by whole pixels.
  expect(Math.abs((await top()) - before)).toBeLessThan(1);
});
