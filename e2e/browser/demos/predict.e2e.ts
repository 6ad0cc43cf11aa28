// A prediction in a real browser: the demo asks first, and then tells.

import { expect, type Page } from '@playwright/test';
import { scenarioById } from '#content/scenarios/index.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { answerQuestion, checkButton, chooseOption, optionIn, surenessIn } from '../../support/answers/question.ts';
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
const asked = (page: Page) => page.getByRole('group', { name: question });

async function openLesson(page: Page) {
  await page.goto(`/lessons/${lesson.slug}`);
  await asked(page).scrollIntoViewIfNeeded();
}

const predict = (page: Page, answer: RegExp, sureness?: string) =>
  answerQuestion(block(page), answer, { kind: 'prediction', sureness });

test('a demo reveals nothing before the answer, takes it by keyboard, and says whether it was right', async ({
  page,
}) => {
  await openLesson(page);
  expect(await block(page).innerText()).not.toContain('A works for');
  for (const part of [picture(page), explanation(page), page.getByText(outcome)]) await expect(part).toBeHidden();

  await optionIn(block(page), truth).focus();
  await page.keyboard.press(' ');
  await surenessIn(block(page), 'Fairly sure').focus();
  await page.keyboard.press(' ');
  await page.keyboard.press('Enter');
  await expect(block(page).getByRole('region')).toBeFocused();
  await expect(block(page).getByRole('status').first()).toContainText('Right.');

  await expect(page.getByText(/^Right\. B waits for A’s lease to run out/)).toBeVisible();
  await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
  await expect(picture(page)).toBeInViewport({ ratio: 1 });
  await expect(explanation(page)).toBeVisible();
  await page.getByRole('link', { name: /^Chapter 4/ }).click();
  await expect(page).toHaveURL('/lessons');
  await page.goBack();
  await expect(picture(page)).toBeVisible();
  await expect(asked(page)).toHaveCount(0);
  await page.goto('/progress');
  await expect(page.getByRole('row', { name: /^Fairly sure 1 of 1 right/ })).toBeVisible();
  await expect(page.getByRole('row', { name: /^Certain none yet/ })).toBeVisible();
});

test('the progress page shows a wrong prediction as an open mistake', async ({ page }) => {
  await openLesson(page);
  await predict(page, untruth, 'Certain');
  await expect(block(page).getByRole('status').first()).toContainText(
    /^It goes differently\..*You said: “B waits forever/,
  );
  await expect(block(page).locator('[data-mark=tick]')).toHaveCount(0);
  await allSent(page);
  await page.goto('/progress');
  await expect(page.getByRole('row', { name: /^Certain 0 of 1 right/ })).toBeVisible();
  await expect(page.getByRole('region', { name: '1 open mistake' })).toBeVisible();
  expect(await objections(page)).toEqual([]);
});

test('an unanswered question shows only a message and gets the focus, and a skipped one is not saved', async ({
  page,
}) => {
  await openLesson(page);
  const go = checkButton(block(page), 'prediction');
  await hydrated(go);
  await go.click();
  await expect(asked(page).getByRole('alert')).toBeVisible();
  await expect(asked(page)).toHaveAccessibleDescription(/Choose the outcome/);
  await expect(optionIn(asked(page), 0)).toBeFocused();
  await chooseOption(block(page), truth);
  await expect(asked(page).getByRole('alert')).toHaveCount(0);
  expect(await objections(page, { within: 'form' })).toEqual([]);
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

test('a prediction runs without confidence, and then counts in no row of the progress page', async ({ page }) => {
  await openLesson(page);
  await predict(page, truth);
  await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
  await allSent(page);
  await page.goto('/progress');
  await expect(page.getByText('Predictions: 1 of 1 right.')).toBeVisible();
  await expect(page.getByRole('row', { name: /^(A guess|Fairly sure|Certain)/ })).toHaveCount(0);
});
