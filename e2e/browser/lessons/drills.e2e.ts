// The numeric drills in “Quiz me”: alone, in a round, and from a saved link.
import { expect } from '@playwright/test';
import { drillById } from '#content/drills.ts';
import { drillAddress } from '#lib/quiz/address.ts';
import { sumOf } from '#lib/quiz/drill.ts';
import { shownCard } from '../../support/answers/card.ts';
import { checkButton } from '../../support/answers/question.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { expectVerdict } from '../../support/verdict.ts';

test('a drill is checked by keyboard, shows its working, becomes a card, and can be done with other numbers', async ({
  page,
}) => {
  const { question, asked, working } = sumOf(drillById('redlock-validity')!, 7);
  await page.goto(drillAddress('redlock-validity', 7));
  const drill = page.locator('#redlock-validity');
  const field = drill.getByLabel('Validity');
  await hydrated(field);
  await field.focus();
  await page.keyboard.press('Enter');
  await expect(drill.getByRole('alert')).toContainText('Type a number');
  await expect(field).toBeFocused();
  await page.keyboard.type('4,88');
  await page.keyboard.press('Enter');
  await expect(drill.getByRole('alert')).toHaveText('Type a decimal point, not a comma: 4.88.');
  await expect(field).toBeFocused();
  await field.fill('1');
  await page.keyboard.press('Enter');
  await expectVerdict(drill.getByText('Wrong.', { exact: true }), 'wrong');
  await expect(drill.getByText(`Validity: ${asked[0]!.answer} ms.`)).toBeVisible();
  await expect(drill.getByText(working[0]!)).toBeVisible();
  await expect(drill.getByRole('link', { name: 'New numbers' })).toBeFocused();
  await allSent(page);
  await page.keyboard.press('Enter');
  await expect(drill.getByRole('heading')).not.toHaveText(question);
  await page.goto('/review?state=missed');
  await expect(shownCard(page)).toContainText(question);
});

test('a drill with two numbers waits for both', async ({ page }) => {
  const { asked } = sumOf(drillById('redlock-majority')!, 3);
  await page.goto(drillAddress('redlock-majority', 3));
  await hydrated(checkButton(page));
  for (const { label, answer } of asked) {
    await checkButton(page).press('Enter');
    await expect(page.getByRole('textbox', { name: label })).toBeFocused();
    await page.keyboard.type(String(answer));
  }
  await page.keyboard.press('Enter');
  await expectVerdict(page.getByText('Right.', { exact: true }), 'right');
});

test('the old address offers a round of drills, also to a newcomer, and its anchor opens one drill', async ({
  page,
}) => {
  await page.goto('/drills');
  await expect(page.getByText('Question 1 of 10')).toBeVisible();
  await expect(page.locator('[data-question]').getByText('Do the maths', { exact: true })).toBeVisible();
  await page.goto('/drills#hot-row');
  await expect(page.locator('#hot-row').getByLabel('At most')).toBeVisible();
});
