// A card whose numbers change: the course's own example in its lesson, other numbers at each review, and the same ones
// after a reload.

import { expect, type Page } from '@playwright/test';
import { facesOf } from '#lib/node/course/card-faces.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { cardGrades, giveGrade } from '../../support/answers/card.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { expectVerdict } from '../../support/verdict.ts';

const card = lessonBySlug('leases')!.cards.find(({ kind }) => kind === 'sum')!;
const faces = facesOf([card])[card.id]!;

const question = (page: Page) => page.getByRole('heading', { level: 2 });

/** Types a number and shows the answer. */
async function answer(page: Page, number: number) {
  const field = page.getByRole('textbox', { name: 'Your number' });
  await hydrated(field);
  await field.fill(String(number));
  await field.press('Enter');
  await expect(cardGrades(page)).toBeVisible();
}

async function keepFromLesson(page: Page) {
  await page.goto(`/lessons/${card.lesson}#${card.id}`);
  const inLesson = page.locator(`#${card.id}`);
  await expect(inLesson).toContainText('Work it out');
  await expect(inLesson).toContainText(card.question);
  await inLesson.locator('summary').click();
  await expect(inLesson).toContainText(card.answer);
  await inLesson.getByRole('button', { name: /^Keep/ }).click();
  await expect(inLesson.getByText('In your cards')).toBeVisible();
  await page.goto('/review');
}

test('each review asks with other numbers than the last, a reload keeps them, and undo shows the graded ones', async ({
  page,
}) => {
  await keepFromLesson(page);
  const [first, second, third] = faces;
  await expect(question(page)).toHaveText(first!.question);
  await answer(page, first!.value! + 1);
  await expect(page.getByText(`Wrong. Your answer: ${first!.value! + 1} s.`)).toBeVisible();
  await expectVerdict(page.getByText('Wrong.', { exact: true }), 'wrong');
  await expect(page.getByText(first!.answer)).toBeVisible();
  await giveGrade(page, 'missed');

  await expect(question(page)).toHaveText(second!.question);
  await expect(page.getByRole('textbox', { name: 'Your number' })).toBeFocused();
  await expect(cardGrades(page)).toBeHidden();
  await allSent(page);
  await page.reload();
  await expect(question(page)).toHaveText(second!.question);

  await answer(page, second!.value!);
  await expect(page.getByText(`Right. Your answer: ${second!.value} s.`)).toBeVisible();
  await expect(page.getByText(second!.answer)).toBeVisible();
  await giveGrade(page, 'missed');
  await expect(question(page)).toHaveText(third!.question);
  await answer(page, third!.value!);
  await page.keyboard.press('u');
  await expect(question(page)).toHaveText(second!.question);
  await expect(page.getByText(second!.answer)).toBeVisible();
  await expect(page.getByText(/Your answer:/)).toBeHidden();
  await allSent(page);
  await page.reload();
  await expect(question(page)).toHaveText(second!.question);
});

test('without the network, a sum also comes back with other numbers', async ({ page, context }) => {
  await keepFromLesson(page);
  await expect(question(page)).toHaveText(faces[0]!.question);
  await answer(page, faces[0]!.value!);
  await context.setOffline(true);
  await giveGrade(page, 'missed');
  for (const face of faces.slice(1, 3)) {
    await expect(question(page)).toHaveText(face.question);
    await answer(page, face.value!);
    await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
    await giveGrade(page, 'missed');
  }
  await context.setOffline(false);
  await expect(page.getByText('Saved', { exact: true })).toBeVisible({ timeout: 30_000 });
  await page.reload();
  await expect(question(page)).toHaveText(faces[3]!.question);
});
