// A complete answer is said back and probed, and reaches its verdict within five taps.
import { expect, type Page } from '@playwright/test';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard, byTouch, type InputMethod } from '../../support/input-methods.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { replyToProbes } from '../../support/site/probes.ts';
import { test } from '../../support/test.ts';

const debiting = (debit: string) =>
  `One database, so no distributed lock. Debit and credit go in one transaction. ${debit} I update the accounts in id order. The client's transfer id goes in the same transaction under a unique constraint.`;
const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const design = (page: Page) => page.getByRole('region', { name: 'Your design in words' });

async function answer(page: Page, press: InputMethod, text: string): Promise<void> {
  await page.goto('/practice/transfer');
  const field = page.getByRole('main').getByRole('textbox');
  await hydrated(field);
  await field.fill(text);
  await press(page, page.getByRole('button', { name: /^Done/ }));
  await expect(heading(page)).toHaveText('Your design, as I understood it');
}

const phone = { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true };

for (const [name, inputMethod, device] of [
  ['by keyboard', byKeyboard, { viewport: phone.viewport }],
  ['on a phone', byTouch, phone],
] as const) {
  test.describe(name, () => {
    test.use(device);
    test('a good answer with one detail to complete meets the bar in five presses', async ({ page }) => {
      const errors = collectErrors(page);
      let presses = 0;
      const press: InputMethod = (...given) => {
        presses++;
        return inputMethod(...given);
      };
      await answer(page, press, debiting('The debit is a conditional update, and I check the row count.'));
      await expect(page.getByText('Interviewer’s question')).toHaveCount(0);
      expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
      const option = page.getByRole('radio', { name: /balance >= amount, and roll back/ });
      await option.check();
      presses++;
      await expect(page.getByText('Interviewer’s question 1 of 3')).toBeInViewport();
      const barTop = (await page.locator('[data-bottom-bar]').boundingBox()).y;
      const optionBottom = () => option.boundingBox().then(({ y, height }) => y + height);
      await expect.poll(optionBottom, 'the probe does not cover the option').toBeLessThanOrEqual(barTop);
      expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
      await replyToProbes(page, press);
      await expect(heading(page)).toHaveText('Senior bar met, after you completed one detail');
      await expect(page.getByRole('heading', { level: 2 })).toContainText('Nothing broke');
      expect(presses).toBe(5);
      expect(errors).toEqual([]);
    });
  });
}

test('a wrong condition is said back, tried on a case and then named', async ({ page }) => {
  await answer(
    page,
    byKeyboard,
    debiting('The debit is UPDATE accounts SET balance = balance - amount WHERE balance > 0.'),
  );
  await expect(design(page)).toContainText('balance > 0');
  await expect(page.getByText('Wrong')).toHaveCount(0);
  await replyToProbes(page, byKeyboard);
  await expect(heading(page)).toHaveText('Senior bar not met yet');
  await expect(page.getByRole('region', { name: 'Fix first' })).toContainText(
    /balance > 0.*Wrong.*Ann has 1 and sends 100/,
  );
});

test('a double tap answers one probe, and a reload keeps its numbers', async ({ page }) => {
  await answer(
    page,
    byKeyboard,
    debiting('The debit is UPDATE accounts SET balance = balance - amount WHERE balance >= amount.'),
  );
  const probe = page.getByRole('group', { name: /Interviewer’s question/ });
  await probe.getByRole('button').first().dblclick();
  await expect(probe).toContainText('question 2 of 3');
  await expect(design(page).getByRole('button')).toHaveCount(0);
  const asked = await probe.innerText();
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  await page.reload();
  await expect(probe).toHaveText(asked, { useInnerText: true });
});

test('a held Enter answers one probe, and a quick tap on another number answers the next', async ({ page }) => {
  await answer(
    page,
    byKeyboard,
    debiting('The debit is UPDATE accounts SET balance = balance - amount WHERE balance >= amount.'),
  );
  const probe = page.getByRole('group', { name: /Interviewer’s question/ });
  await probe.getByRole('button').first().focus();
  await page.keyboard.down('Enter');
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  await expect(probe).toContainText('question 2 of 3');
  // A phone counts a quick tap nearby as the second of two.
  await probe.getByRole('button').nth(1).hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(probe).toContainText('question 3 of 3');
});
