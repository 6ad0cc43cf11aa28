// Drafts and reviews of code follow their learner to an account and to another device, and no further.
import { expect, type Page } from '@playwright/test';
import { freshEmail, signIn, signUp } from '../../support/account-forms.ts';
import { reviewCode } from '../../support/site/code-review.ts';
import { test } from '../../support/test.ts';
import { editor, write } from '../code/code-page.fixture.ts';

const draft = '// </script><img src=x onerror=alert(1)> my own lock';

async function exported(page: Page): Promise<string> {
  return (await page.request.get('/api/export/data.json')).text();
}

test('work done offline reaches the account and another device, and leaves with the sign-out', async ({
  page,
  browser,
  baseURL,
}) => {
  await page.goto('/practice/code/ticket-sale');
  const { review } = await reviewCode(page, (_, target) => target.click(), false);
  await page.goto('/practice/code/own');
  await expect(editor(page)).toBeVisible();
  await page.context().setOffline(true);
  await write(page, draft);
  await expect(page.getByText('Not saved yet, but kept on this device.')).toBeVisible();
  await page.context().setOffline(false);
  const email = freshEmail();
  await signUp(page, email);
  await expect.poll(() => exported(page)).toContain(draft);
  expect(await exported(page)).toContain(`"cardId":"${review?.card}"`);

  const other = await browser.newPage({ baseURL });
  await signIn(other, email);
  await other.waitForURL((url) => url.pathname !== '/sign-in');
  await other.goto('/practice/code/own');
  await expect(editor(other)).toHaveText(draft);
  await other.close();

  await page.goto('/account');
  await page.getByRole('button', { name: /^Sign out/ }).click();
  await page.waitForURL('/');
  await page.goto('/practice/code/own');
  await expect(editor(page)).toContainText('withLock');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toMatch(/my own lock|ticket-sale/);
});
