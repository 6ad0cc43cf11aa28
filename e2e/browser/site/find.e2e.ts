// The palette finds anything from any page by keyboard, and works offline once its index is loaded.

import { expect, type Page } from '@playwright/test';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { objections } from '../../support/axe.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const heading = lessonBySlug('fencing')!.headings[2]!;

/** The shortcut works only after hydration. */
async function openByKey(page: Page) {
  await hydrated(page.getByRole('banner').getByRole('button').first());
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('combobox', { name: 'Find in the course' })).toBeFocused();
}

test('Ctrl K finds a lesson, a heading, a card, a demo, a question, a log, a calculation and a source', async ({
  page,
}) => {
  await page.goto('/wizard');
  await openByKey(page);
  const field = page.getByRole('combobox', { name: 'Find in the course' });
  await expect(field).toBeFocused();
  const list = page.getByRole('listbox', { name: 'Found' });
  for (const [query, kind] of [
    ['fencing', 'chapter'],
    ['clock drift', 'reference'],
    [heading.text, 'heading'],
    ['what is a fencing token', 'card'],
    ['bathroom key', 'demo'],
    ['which component must reject the write', 'question'],
    ['judge a history', 'check a run'],
    ['throughput of a hot row', 'calculate'],
    ['kleppmann', 'source'],
  ] as const) {
    await field.fill(query);
    await expect(
      list
        .getByRole('option')
        .filter({ hasText: new RegExp(`^${kind}`) })
        .first(),
      query,
    ).toBeVisible();
  }
  expect(await objections(page, { within: 'dialog' })).toEqual([]);
  await field.fill(heading.text);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(`/lessons/fencing#${heading.anchor}`);
  await expect(page.getByRole('heading', { name: heading.text })).toBeInViewport();
});

test('arrows move the selection, Escape closes, and the focus returns to where it was', async ({ page }) => {
  await page.goto('/lessons');
  const button = page.getByRole('button', { name: /^Find/ });
  await hydrated(button);
  await button.press('Enter');
  await page.getByRole('combobox', { name: 'Find in the course' }).fill('lease');
  const options = page.getByRole('option');
  await expect(options.nth(2)).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(options.nth(1)).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect(options.last()).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('combobox', { name: 'Find in the course' })).toHaveCount(0);
  await expect(button).toBeFocused();
});

test('a word that occurs only in a paragraph leads to its section, and a long list says that it is cut', async ({
  page,
}) => {
  await page.goto('/lessons');
  await openByKey(page);
  const field = page.getByRole('combobox', { name: 'Find in the course' });
  await field.fill('lua');
  await expect(page.getByRole('option').filter({ hasText: 'Rate limiting' }).first()).toBeVisible();
  await field.fill('lease');
  await expect(page.getByText(/^The first 24 of \d+\.$/)).toBeVisible();
  await expect(page.getByRole('option')).toHaveCount(24);
});

test('opened offline before the index is loaded, it says so and loads the index when the connection is back', async ({
  page,
  context,
}) => {
  await page.goto('/lessons');
  await context.setOffline(true);
  await openByKey(page);
  const dialog = page.getByRole('dialog', { name: 'Find' });
  await expect(dialog.getByText(/You are offline\. Search will load/)).toBeVisible();
  await page.getByRole('combobox', { name: 'Find in the course' }).fill('fencing');
  await context.setOffline(false);
  await expect(page.getByRole('option').first()).toContainText(lessonBySlug('fencing')!.title);
});

test('offline it goes to a place on the same page, and to another page when the connection is back', async ({
  page,
  context,
}) => {
  await page.goto('/lessons/fencing');
  await openByKey(page);
  const field = page.getByRole('combobox', { name: 'Find in the course' });
  const first = page.getByRole('option').first();
  await field.fill(heading.text);
  await expect(first).toContainText(heading.text);
  await context.setOffline(true);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(`/lessons/fencing#${heading.anchor}`);
  await expect(page.getByRole('heading', { name: heading.text })).toBeInViewport();
  await openByKey(page);
  await field.fill('clock drift and clock jumps');
  await expect(first).toContainText('Clock drift');
  await page.keyboard.press('Enter');
  const refusal = page.getByText('“Clock drift and clock jumps” needs a connection.');
  await expect(refusal).toBeVisible();
  await expect(page).toHaveURL(/\/lessons\/fencing/);
  await context.setOffline(false);
  await expect(refusal).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/lessons\/clocks$/);
});

test('if the index cannot be loaded, it says so, and a second try works', async ({ page }) => {
  await page.route('**/find.json', (route) => route.abort(), { times: 1 });
  await page.goto('/lessons');
  await openByKey(page);
  await expect(page.getByText(/Search could not be loaded/)).toBeVisible();
  await page.getByRole('button', { name: 'Try again' }).press('Enter');
  await expect(page.getByRole('combobox', { name: 'Find in the course' })).toBeFocused();
  await page.getByRole('combobox', { name: 'Find in the course' }).fill('lease');
  await expect(page.getByRole('option').first()).toBeVisible();
});
