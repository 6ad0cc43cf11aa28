// The whole way of a newcomer, with an empty database and no account: seat 14A, a lesson, its quiz, its cards by
// keyboard, the wizard, practice, an account, and everything again in a second browser.
import { expect, type Page } from '@playwright/test';
import { guestAnswer } from '../../support/account-forms.ts';
import { cardButton, gradeCard } from '../../support/answers/card.ts';
import { answerQuestion, questionsSaying } from '../../support/answers/question.ts';
import { stepsOfStory } from '../../support/first-minute.ts';
import { allSent } from '../../support/outbox.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { passTemplate } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';
import { translateAlways } from './translator.fixture.ts';

async function runFirstMinute(page: Page) {
  await page.goto('/');
  const minute = page.getByRole('region', { name: 'The first minute' });
  // Unless motion is reduced, the first run plays at its normal speed, and its sentences alone take 14 s.
  const ended = { timeout: 35_000 };
  await expect(minute.getByText('One seat, 47 tickets')).toBeVisible();
  await minute.getByRole('button', { name: 'Put a lock on it' }).click();
  await expect(minute.locator('[data-said]')).toHaveText(/only one buyer/, ended);
  await expect(minute.getByText('One seat, one ticket')).toBeVisible();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await minute.getByRole('button', { name: 'Now freeze the holder' }).click();
  await expect(minute.getByText('One seat, two tickets')).toBeVisible(ended);
  await minute.getByRole('button', { name: 'Refuse the second ticket' }).click();
  await expect(minute.getByText('34 < 35')).toBeVisible(ended);
  await minute.getByRole('button', { name: 'Remember it for the interview' }).click();
  // Each card asks first, and shows its answer only on request.
  await expect(minute.getByText(/A monotonically increasing number/)).toBeHidden();
  await cardButton(minute, 'show').last().click();
  await expect(minute.getByText(/A monotonically increasing number/)).toBeVisible();
  await minute.getByRole('button', { name: 'Keep them, and plan my evenings' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'When is your interview?' })).toBeVisible();
}

async function readAndAnswer(page: Page) {
  await page.goto('/lessons/fencing');
  let answered = 0;
  for (const question of await questionsSaying(page, 'Choose one').all()) {
    await answerQuestion(question, 0);
    await expect(question.getByText(/^(Right\.|Wrong\.)$/)).toBeVisible();
    answered += 1;
  }
  expect(answered).toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
}

async function reviewByKeyboard(page: Page) {
  await page.goto('/review');
  for (let card = 1; card <= 3; card += 1) {
    await gradeCard(page, 'knew');
    await expect(page.getByText(`Card ${card + 1} of`)).toBeVisible();
  }
  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
}

async function walkWizard(page: Page) {
  await page.goto('/wizard');
  const answers = page.getByRole('list', { name: 'Answers' });
  for (const name of [/^Correctness-critical/, /^A seat or item/, /^For a moment/])
    await answers.getByRole('link', { name }).click();
  await expect(answers).toBeHidden();
}

async function practise(page: Page) {
  await page.getByRole('main').locator('a[href^="/practice/"]').first().click();
  await expect(page).toHaveURL(/\/practice\/[a-z-]+\/build\?/);
  const questionId = new URL(page.url()).pathname.split('/')[2]!;
  await hydrated(page.locator('#step'));
  await passTemplate(page, questionId);
  await allSent(page);
  await page.goto(`/practice/${questionId}`);
  const attempt = page.getByRole('region', { name: 'Your attempts' }).getByRole('link');
  await hydrated(attempt);
  // The offer of speech recognition can move the list under a click.
  await attempt.press('Enter');
  await expect(page).toHaveURL(/\/practice\/[a-z-]+\/[0-9a-f-]{36}/);
}

test('a newcomer walks all four journeys, signs up, and finds everything in a second browser', {
  tag: '@journey',
}, async ({ page, browser }) => {
  test.setTimeout(120_000);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const step of [runFirstMinute, readAndAnswer, reviewByKeyboard, walkWizard, practise]) {
    await step(page);
    expect(await page.evaluate(() => String(Node.prototype.removeChild)), 'untranslated').toContain('[native code]');
  }
  const attempt = new URL(page.url()).pathname;
  const email = `newcomer-${Date.now()}@example.com`;
  await page.goto('/sign-up');
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill('a long enough password');
  await guestAnswer(page, 'Yes').check();
  await page.getByRole('button', { name: 'Create the account' }).click();
  await expect(page.getByText('Your account is ready.')).toBeVisible();

  const second = await (await browser.newContext()).newPage();
  expect((await second.goto(attempt))?.status()).toBe(404);
  await second.goto('/sign-in');
  await second.getByLabel('E-mail').fill(email);
  await second.getByLabel('Password').fill('a long enough password');
  await second.getByRole('button', { name: 'Sign in', exact: true }).click();
  await expect(second.getByRole('region', { name: '1 of 12 chapters read' })).toBeVisible();
  await second.goto('/lessons/fencing');
  await expect(second.getByText('You have read this page.')).toBeVisible();
  await expect(second.getByText(/^(Right\.|Wrong\.)$/).first()).toBeVisible();
  expect((await second.goto(attempt))?.status()).toBe(200);
  await page.goto('/review');
  const total = Number((await page.getByText(/^Card 4 of/).textContent()).split(' ').at(-1));
  await second.goto('/review');
  await expect(second.getByText(`Card 1 of ${total - 3}`)).toBeVisible();
  expect(await (await second.request.get('/api/export/data.json')).text()).toContain('"kind":"grade"');
});

test('a newcomer walks all four journeys while the browser translates each page', async ({ page }) => {
  test.setTimeout(120_000);
  const errors = collectErrors(page);
  await translateAlways(page);
  for (const step of [runFirstMinute, readAndAnswer, reviewByKeyboard, walkWizard, practise]) {
    await step(page);
    await expect(page.locator('main font').first()).toBeAttached();
    await expect(page.locator(':is(code, pre, kbd) font')).toHaveCount(0);
  }
  expect(errors).toEqual([]);
});

test('on a phone a run plays in view, and its result is in view when it ends', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const minute = page.getByRole('region', { name: 'The first minute' });
  for (const next of stepsOfStory) {
    await expect(minute.getByText(/^One seat/)).toBeInViewport({ ratio: 1 });
    await expect(minute.getByRole('img')).toBeInViewport({ ratio: 1 });
    await expect(minute.locator('[data-said]')).toBeInViewport({ ratio: 1 });
    await minute.getByRole('button', { name: next }).click();
  }
});
