// Home without a plan, on a short phone: what a newcomer and a returning visitor get on the first screen.
import { expect, type Locator, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { pathLessons } from '#lib/node/course/path.ts';
import { gradeCard, shownCard } from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { fillTemplate } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 664 } });

const [, secondChapter] = pathLessons();

const link = (page: Page, name: string | RegExp): Locator => page.getByRole('main').getByRole('link', { name });
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const fence = (page: Page): Locator => page.getByRole('region', { name: /chapters/ });
const rows = (page: Page): Locator => page.getByRole('list', { name: 'Also to continue' }).getByRole('link');
const mainButton = (page: Page): Locator => page.locator('main :is(a, button).bg-accent');
const title = (page: Page): Locator => page.getByRole('heading', { level: 1 });

async function expectAboveTabs(page: Page, parts: readonly Locator[]): Promise<void> {
  const tabs = (await page.getByRole('navigation', { name: 'Main' }).boundingBox())!;
  for (const part of parts) {
    const { y, height } = (await part.boundingBox())!;
    expect(y + height, String(part)).toBeLessThanOrEqual(tabs.y);
  }
}

async function readFirstChapter(page: Page): Promise<void> {
  await page.goto('/lessons/seat-14a');
  await hydrated(button(page, 'Mark as read'));
  await button(page, 'Mark as read').click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
  await allSent(page);
}

test('a newcomer can plan, lock the seat, or get a quiz question with one press', async ({ page }) => {
  await page.goto('/');
  await expectAboveTabs(page, [
    link(page, 'Plan my evenings'),
    link(page, 'Quiz me'),
    button(page, 'Put a lock on it'),
  ]);
  await expect(fence(page)).toHaveCount(0);
  await link(page, 'Quiz me').click();
  await expect(title(page)).toHaveText('Quiz');
  await expect(page.locator('[data-question=open]').getByRole('heading', { level: 2 })).toBeFocused();
});

test('after one card, home goes on with the essentials and keeps the 47 tickets', async ({ page }) => {
  await page.goto('/review');
  await gradeCard(page, 'knew');
  await allSent(page);
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(title(page)).toHaveText('One down, seven to go');
  await expect(mainButton(page)).toHaveText([/^Continue the cards/]);
  await expect(rows(page)).toHaveText([/^Read “Seat 14A/, /^Take the quiz/, /^Fill in the answer template/]);
  await expect(page.getByRole('link', { name: /^Cards ?, 7 due/ })).toBeVisible();
  await expectAboveTabs(page, [mainButton(page), page.getByText('One seat, 47 tickets')]);
  await expect(fence(page)).toHaveCount(0);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  const question = await page.getByText('Your next card').locator('+ p').innerText();
  await mainButton(page).click();
  await expect(shownCard(page)).toContainText(question);
});

test('home goes on with a quiz that was left, and then with a template', async ({ page }) => {
  await page.goto('/quiz');
  await hydrated(button(page, /^I don’t know/));
  await button(page, /^I don’t know/).click();
  await allSent(page);
  await page.goto('/');
  await expect(title(page)).toHaveText('One down, nine to go');
  await mainButton(page).click();
  await expect(page.getByText('2 of 10')).toBeVisible();

  await page.goto('/practice/cron/build');
  await fillTemplate(page, 'cron', { until: 'because' });
  await allSent(page);
  await page.goto('/');
  await expect(title(page)).toHaveText('Run the nightly job once');
  await expect(rows(page)).toContainText(['Continue the quiz']);
  await mainButton(page).click();
  await expect(page.getByText(/^2 of \d/)).toBeVisible();
});

test('after a chapter, home has the next one with its picture and the fence, also after Back', async ({ page }) => {
  const cards = lessonBySlug('seat-14a')!.cards.filter(({ core }) => core).length;
  await readFirstChapter(page);
  await page.getByRole('link', { name: 'Fencepost' }).click();
  await expect(title(page)).toHaveText(secondChapter.title);
  await expect(mainButton(page)).toHaveText([/^Start reading/]);
  await expectAboveTabs(page, [page.getByRole('main').getByRole('img'), mainButton(page), rows(page).first()]);
  await expect(page.getByText('One seat, 47 tickets')).toBeHidden();
  await expect(fence(page)).toHaveAccessibleName('1 of 12 chapters read');
  await expect(fence(page).getByRole('link', { name: /^Seat 14A/ })).toHaveAttribute('href', '/review?lesson=seat-14a');
  await page.setViewportSize({ width: 320, height: 664 });
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(`/lessons/${secondChapter.slug}`);
  await page.goBack();
  await link(page, `Review ${cards} cards`).click();
  await gradeCard(page, 'knew');
  await allSent(page);
  await page.goBack();
  await expect(title(page)).toHaveText(`${cards - 1} cards to review`);

  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Demos' }).click();
  await link(page, /47 tickets$/).click();
  await button(page, 'Put a lock on it').click();
  await expect(page.getByRole('heading', { name: '2 of 5' })).toBeVisible();
});

for (const name of [/^Now answer it/, /^Next/]) {
  test(`“${name.source.slice(1)}” counts a chapter as read, and home goes on from it`, async ({ page }) => {
    await page.goto('/lessons/fencing');
    await hydrated(button(page, 'Mark as read'));
    await page.getByRole('navigation', { name: 'What next' }).getByRole('link', { name }).click();
    await expect(page).not.toHaveURL(/lessons.fencing/);
    await allSent(page);
    await page.goto('/');
    await expect(link(page, /^(Start|Continue) reading/)).toHaveAttribute('href', '/lessons/redlock-debate');
    const href = (await link(page, /^Fill in the answer template/).getAttribute('href'))!;
    await page.goto('/practice');
    await expect(link(page, /^(Start with the template|Answer in your own words)/)).toHaveAttribute('href', href);
  });
}

test('work that arrives does not change the page under a newcomer’s hands', async ({ page, context }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await button(page, 'Put a lock on it').click();
  await expect(page.getByText('One seat, one ticket')).toBeVisible();
  const other = await context.newPage();
  await readFirstChapter(other);
  const refresh = page.waitForResponse((response) => /\/\?_rsc/.test(response.url()));
  // As a tab does when work that waited has reached the server.
  await other.evaluate(() => localStorage.setItem('fencepost-arrived', String(Date.now())));
  await refresh;
  await button(page, 'Now freeze the holder').click();
  await expect(page.getByText('One seat, two tickets')).toBeVisible();
  await expect(title(page)).toHaveText(/^Learn distributed locks/);
  await page.reload();
  await expect(title(page)).toHaveText(secondChapter.title);
});

test('a press on the theme button before hydration counts', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const release = await holdScripts(page);
  await page.goto('/', { waitUntil: 'commit' });
  await button(page, 'Menu').click();
  await button(page, /^Use the \w+ theme/).click();
  release();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});
