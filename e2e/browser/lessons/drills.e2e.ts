// The numeric drills, by keyboard alone.
import { expect } from '@playwright/test';
import { drills } from '#content/drills.ts';
import { test } from '../../support/test.ts';
import { expectVerdict } from '../../support/verdict.ts';

test('a drill is checked by keyboard, shows its working, and can be done again with other numbers', async ({
  page,
}) => {
  await page.goto('/drills');
  const drill = page.locator('#redlock-validity');
  const field = drill.getByLabel('Validity');
  await field.focus();
  await page.keyboard.press('Enter');
  await expect(drill.getByRole('alert')).toContainText('Type a number');
  await expect(field).toBeFocused();
  await page.keyboard.type('4,88');
  await page.keyboard.press('Enter');
  await expect(drill.getByRole('alert')).toHaveText('Type a decimal point, not a comma: 4.88.');
  await expect(field).toBeFocused();
  await field.fill('4880');
  await page.keyboard.press('Enter');
  await expect(drill.getByText('Wrong. Validity: 4828 ms.')).toBeVisible();
  await expectVerdict(drill.getByText('Wrong.', { exact: true }), 'wrong');
  await expect(drill.getByText('5000 × 0.01 + 2 = 52 ms', { exact: false })).toBeVisible();
  const before = await drill.locator('p').first().textContent();
  await drill.getByRole('button', { name: 'New numbers' }).press('Enter');
  await expect(drill.locator('p').first()).not.toHaveText(before ?? '');
  await expect(page.getByText('None solved on this visit')).toBeVisible();
});

test('a correct number is counted', async ({ page }) => {
  await page.goto('/drills');
  const drill = page.locator('#hot-row');
  await drill.getByLabel('At most').fill('125');
  await drill.getByRole('button', { name: 'Check' }).click();
  await expectVerdict(drill.getByText('Right.'), 'right');
  await expect(page.getByText(`1 of ${drills.length} solved on this visit.`)).toBeVisible();
});
