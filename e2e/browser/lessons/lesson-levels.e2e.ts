// A reference lesson shows its core and the passages for the reader's level. Links open the other folds.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Depth } from '#lib/cards/card.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { minutesAt } from '#lib/node/course/mdx/minutes.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const { cards, quizzes, passages } = lessonBySlug('redis-client')!;
const fold = (page: Page, level: Depth): Locator => page.locator(`[data-passage=${level}]`).first();

async function expectLevel(page: Page, level: Depth): Promise<void> {
  await expect(page.getByRole('link', { name: `, ${minutesAt(passages, level)} minutes` })).toBeVisible();
  await expect(fold(page, 'senior')).toHaveJSProperty('open', level !== 'mid');
  await expect(fold(page, 'staff')).toHaveJSProperty('open', level === 'staff');
}

async function chooseLevel(page: Page, name: string): Promise<void> {
  await page.goto('/lessons');
  await page.getByRole('radio', { name }).check();
  await page.goto('/lessons/redis-client');
}

test('a newcomer reads at senior level, and another level changes the folds and the minutes', async ({ page }) => {
  await page.goto('/lessons/redis-client');
  await expectLevel(page, 'senior');
  await chooseLevel(page, 'Staff');
  await expectLevel(page, 'staff');
  for (const { id, core } of [...cards, ...quizzes]) {
    await expect(page.locator(`#${id}`)).toBeVisible({ visible: core === true });
  }
  await chooseLevel(page, 'Mid');
  await expectLevel(page, 'mid');
  // The choice applies before the page's scripts have loaded.
  await page.route('**/_next/**/*.js', (route) => route.abort());
  await page.reload();
  await expectLevel(page, 'mid');
  await fold(page, 'staff').locator('> summary').press('Enter');
  await expect(fold(page, 'staff').locator('> .blocks > p').first()).toBeVisible();
});

test('a link opens the fold that it leads into', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('fencepost-depth', 'mid'));
  const card = cards.find(({ core }) => !core)!;
  await page.goto(`/lessons/redis-client#${card.id}`);
  await expect(page.locator(`#${card.id}`)).toBeInViewport();
  await expectLevel(page, 'mid');
  // When Next hydrates a page, it writes back the address with which it began.
  await hydrated(fold(page, 'senior'));
  await page.goto(`/lessons/redis-client#${await fold(page, 'senior').locator('h3').first().getAttribute('id')}`);
  await expect(fold(page, 'senior').locator('> .blocks > p').first()).toBeInViewport();
  await page.reload();
  await expect(fold(page, 'senior').locator('> .blocks > p').first()).toBeInViewport();
});

test('going back returns to the fold that the reader had opened', async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('fencepost-depth', 'mid'));
  await page.goto('/lessons/redis-client');
  const away = '> .blocks > p a[href^="/lessons/"]';
  const withLink = page.locator(`[data-passage=senior]:has(${away})`).first();
  await hydrated(withLink);
  await withLink.locator('> summary').click();
  const link = withLink.locator(away).first();
  await link.click();
  await expect(page).not.toHaveURL(/redis-client/);
  await page.goBack();
  await expect(link).toBeInViewport();
});

test('a first plan takes the level chosen for the lessons, and a new device takes it from the plan', async ({
  page,
}) => {
  await chooseLevel(page, 'Staff');
  await page.goto('/plan');
  await expect(page.getByRole('radio', { name: 'Staff' })).toBeChecked();
  await page.getByRole('main').locator('[data-enter]').click();
  await expect.poll(async () => (await (await page.request.get('/api/me')).json()).depth).toBe('staff');
  await page.addInitScript(() => localStorage.clear());
  await page.goto('/lessons/redis-client');
  await expectLevel(page, 'staff');
});
