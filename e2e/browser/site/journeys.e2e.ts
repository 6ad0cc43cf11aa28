// The journeys lead to each other, and none of them makes up an answer for the learner.
import { expect, type Locator, type Page } from '@playwright/test';
import { chapters } from '#content/path.ts';
import { addDays } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { cardButton } from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const link = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'What next' }).getByRole('link', { name });

test('a chapter ends on its question with its help, its cards and, where it fits, the wizard', async ({ page }) => {
  const guided = chapters.find(({ help }) => help === 'template')!;
  await page.goto(`/lessons/${guided.lesson}`);
  await expect(link(page, 'Now answer it')).toHaveAttribute('href', `/practice/${guided.question}/build`);
  await page.goto('/lessons/sql');
  await expect(link(page, 'Wizard')).toHaveAttribute('href', '/wizard?need=database');
  await page.goto('/lessons/sagas');
  await expect(link(page, 'Review its cards')).toHaveAttribute('href', '/review?lesson=sagas');
  await expect(link(page, 'Wizard')).toHaveCount(0);
  const { lesson, related } = chapters.find(({ question }) => question === null)!;
  await page.goto(`/lessons/${lesson}`);
  await expect(link(page, 'Now answer it')).toHaveAttribute('href', `/practice/${related}/build`);
  await page.goto('/lessons/use-cases');
  await expect(link(page, 'Wizard')).toHaveAttribute('href', '/wizard');
  await page.goto('/lessons/trade-offs');
  await expect(link(page, 'Wizard')).toHaveAttribute('href', '/wizard');
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await link(page, 'Now answer it').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(questionById('which-lock')!.asks);
});

test('a newcomer gets the cards of a lesson that has no question, also before its scripts arrive', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto('/lessons/isolation', { waitUntil: 'commit' });
  await expect(link(page, 'Review its cards')).toBeVisible();
  await expect(link(page, 'Now answer it')).toHaveCount(0);
  await link(page, 'Review its cards').click();
  release();
  await expect(page).toHaveURL('/review?lesson=isolation');
  await expect(page.getByRole('main')).toContainText(lessonBySlug('isolation')!.title);
  await expect(cardButton(page, 'show')).toBeVisible();
});

test('a short plan names its cuts, and one press saves them, in the form and on the home page', async ({ page }) => {
  const leftOut = page.getByRole('region', { name: 'Left out' });
  const offer = leftOut.getByRole('button', { name: /^Plan \d+ minutes/ });
  await page.goto('/plan');
  const date = page.getByLabel('Date', { exact: true });
  await hydrated(date);
  await date.fill(addDays((await date.getAttribute('min'))!, 7));
  await expect(leftOut).toContainText('Shortened to the core: “');
  await offer.click();
  await expect(page.getByText('All chapters and questions fit.')).toBeVisible();

  await page.goto('/plan');
  await hydrated(date);
  await page.getByText('25', { exact: true }).click();
  await page.getByRole('button', { name: /^Change the plan/ }).click();
  await expect(page.getByText(/to your interview/)).toContainText(/chapters? (is|are)/);
  await hydrated(offer);
  await offer.click();
  await expect(page.getByText('All chapters and questions fit.')).toBeVisible();
  await expect(page.getByText(/^Your plan now has/)).toBeFocused();
  await expect(leftOut).toHaveCount(0);
});

test('“Skip” makes no plan, and “No date yet” makes one in which no page has a date', async ({ page }) => {
  await page.goto('/plan');
  await page.getByRole('link', { name: 'Skip', exact: true }).click();
  await expect(page.getByText('One seat, 47 tickets')).toBeVisible();
  await page.goto('/plan');
  await hydrated(page.getByRole('checkbox', { name: 'No date yet' }));
  await page.getByRole('checkbox', { name: 'No date yet' }).check();
  await page.getByText('40', { exact: true }).click();
  await page.getByRole('button', { name: /^Plan my evenings/ }).click();
  await expect(page.getByText('No interview date.')).toBeVisible();
  await expect(page.getByRole('button', { name: /^Start/ })).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText(/to your interview|evenings done/);
  expect((await page.request.get('/plan/evenings.ics')).status()).toBe(404);
  await page.goto('/plan/evenings');
  await expect(page.getByRole('checkbox', { name: 'No date yet' })).toBeChecked();
  await expect(page.getByLabel('Date', { exact: true })).toHaveValue('');
  await expect(page.getByRole('radio', { name: '40' })).toBeChecked();
});
