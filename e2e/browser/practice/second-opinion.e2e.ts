// A result can be copied for someone else to review, also over plain HTTP.
import { expect } from '@playwright/test';
import { address, insecureHost } from '../../support/settings.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

test('one tap copies the question, the answer and the run that broke it', async ({ page }) => {
  await page.goto(`${address.replace('localhost', insecureHost)}/practice/booking?lock=redis&ttl=30&fencing=none`);
  expect(await page.evaluate(() => navigator.clipboard)).toBeUndefined();
  await page.getByRole('button', { name: 'Save attempt' }).tap();
  await page.getByRole('button', { name: 'Copy for a second opinion' }).tap();
  await expect(page.getByText('Copied. Paste it')).toBeVisible();

  await page.evaluate(() => document.body.appendChild(document.createElement('textarea')).focus());
  await page.keyboard.press('ControlOrMeta+V');
  await expect(page.locator('body > textarea')).toHaveValue(
    /^Please review.+\n## The question\n.+\n## The requirements\n- .+\n## My answer\n.+Redis lock, 30 s, no check.+\n\d\. A freezes for 40 s\..+sold twice/s,
  );
});
