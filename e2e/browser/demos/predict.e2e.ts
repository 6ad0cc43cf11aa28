// A prediction in a real browser: the demo asks first, and then tells.

import { expect, type Page } from '@playwright/test';
import { scenarioById } from '#content/scenarios/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { answerQuestion, optionIn } from '../../support/answers/question.ts';
import { objections } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { expectVerdict } from '../../support/verdict.ts';

const lesson = lessonBySlug('redis')!;
const demo = scenarioById('crash-holder')!;
const outcome = 'A crashes while holding the lock, so B waits until the lock expires and then gets it.';
const question = /What happens to B\?/;
const truth = /B gets it when A’s lease has run out/;
const untruth = /B waits forever/;

const plain = (text: string) => text.replaceAll('`', '').replaceAll('\u00a0', ' ');
const block = (page: Page) => page.locator(`[data-demo=${demo.id}]`);
const picture = (page: Page) => block(page).getByRole('img');
/** The lesson's own text after the picture. */
const explanation = (page: Page) => block(page).locator('[data-demo-story] ~ p').first();
const asked = (page: Page) => page.getByRole('region', { name: question });

async function openLesson(page: Page) {
  await page.goto(`/lessons/${lesson.slug}`);
  await asked(page).scrollIntoViewIfNeeded();
}

const predict = (page: Page, answer: RegExp) => answerQuestion(block(page), answer);

test('a demo reveals nothing before the answer, takes it by keyboard, and says whether it was right', async ({
  page,
}) => {
  await openLesson(page);
  expect(await block(page).innerText()).not.toContain('A works for');
  for (const part of [picture(page), explanation(page), page.getByText(outcome)]) await expect(part).toBeHidden();

  await optionIn(block(page), truth).focus();
  await page.keyboard.press(' ');
  await expect(block(page).getByRole('region').first()).toBeFocused();
  await expect(page.getByText(/^Right\. B waits for A’s lease to run out/)).toBeVisible();
  await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  await expect(explanation(page)).toBeVisible();
  await page.getByRole('link', { name: /^Chapter 2/ }).click();
  await expect(page).toHaveURL('/lessons');
  await page.goBack();
  await expect(picture(page)).toBeVisible();
  await expect(optionIn(asked(page), truth)).toBeDisabled();
  await allSent(page);
  await page.goto('/progress');
  await expect(page.getByText('You have no mistakes to fix.')).toBeVisible();
  await expect(page.getByText('How often you are right when you are sure')).toHaveCount(0);
});

test('the progress page shows a wrong prediction as an open mistake', async ({ page }) => {
  await openLesson(page);
  await predict(page, untruth);
  await expect(asked(page).getByRole('listitem').filter({ hasText: untruth })).toContainText(
    'That is not what happens.',
  );
  await expect(optionIn(asked(page), untruth).locator('[data-mark=cross]')).toBeVisible();
  expect(await objections(page, { within: '[data-demo]' })).toEqual([]);
  await allSent(page);
  await page.goto('/progress');
  await expect(page.getByRole('region', { name: 'What you missed' }).getByRole('listitem')).toHaveCount(1);
  expect(await objections(page)).toEqual([]);
});

test('a skipped prediction is not saved', async ({ page }) => {
  await openLesson(page);
  await hydrated(asked(page));
  await expect(picture(page)).toBeHidden();
  await block(page).getByText('Skip the prediction').click();
  await expect(picture(page)).toBeVisible();
  await expect(asked(page)).toHaveCount(0);
  await allSent(page);
  expect(await (await page.request.get('/api/me')).json()).toMatchObject({ who: null });
});

test('a printed lesson has the picture and the explanation in place of the question', async ({ page }) => {
  await openLesson(page);
  await page.emulateMedia({ media: 'print' });
  await expect(asked(page)).toBeHidden();
  const printed = plain(await page.locator('main').innerText());
  expect(printed).toContain(outcome);
  expect(printed).toContain(plain(lesson.cards.find(({ core, kind }) => core && kind !== 'number')!.answer));
});
