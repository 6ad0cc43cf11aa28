// Signs up and in through the forms.
import { expect, type Locator, type Page } from '@playwright/test';

export const password = 'correct horse battery';
let people = 0;
export function freshEmail(): string {
  people += 1;
  return `learner-${Date.now()}-${process.pid}-${people}@example.com`;
}

/** If the form asks whose progress the browser has, the new account takes it. */
export async function signUp(page: Page, email: string, site = ''): Promise<void> {
  const create = page.getByRole('button', { name: 'Create the account' });
  const ready = page.getByText('Your account is ready.');
  const yes = guestAnswer(page, 'Yes');
  await page.goto(`${site}/sign-up`);
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill(password);
  await create.click();
  await expect(ready.or(yes)).toBeVisible();
  if (await yes.isVisible()) {
    await yes.check();
    await create.click();
  }
  await expect(ready).toBeVisible();
}

export const guestAnswer = (page: Page, answer: 'Yes' | 'No'): Locator =>
  page.getByRole('radio', { name: new RegExp(`^${answer},`) });

/** `isMine` answers the question about a guest's progress, which must then be asked. */
type SignInOptions = { readonly secret?: string; readonly isMine?: 'Yes' | 'No' };

export async function signIn(
  page: Page,
  email: string,
  { secret = password, isMine }: SignInOptions = {},
): Promise<void> {
  await page.goto('/sign-in');
  await page.getByLabel('E-mail').fill(email);
  await page.getByLabel('Password').fill(secret);
  if (isMine) await guestAnswer(page, isMine).check();
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
}
