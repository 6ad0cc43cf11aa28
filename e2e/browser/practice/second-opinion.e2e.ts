// A result can be copied for someone else to review, also over plain HTTP.
import { expect } from '@playwright/test';
import { address, insecureHost } from '../../support/settings.ts';
import { finishConversation } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

test('one tap copies the question, its requirements and the answer', async ({ page }) => {
  await page.goto(`${address.replace('localhost', insecureHost)}/practice/booking`);
  expect(await page.evaluate(() => navigator.clipboard)).toBeUndefined();
  await page.getByRole('textbox').fill('A Redis lock.');
  await page.getByRole('button', { name: 'Done' }).tap();
  await finishConversation(page);
  await page.getByRole('button', { name: 'Copy for a second opinion' }).tap();
  await expect(page.getByText('Copied. Paste it')).toBeVisible();

  await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
  await page.keyboard.press('ControlOrMeta+V');
  await expect(page.locator('body > textarea')).toHaveValue(
    /^Please review.+\n## The question\n.+\n## The requirements\n- .+\n## My answer\nA Redis lock\./s,
  );
});
