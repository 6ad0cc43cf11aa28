// An SQL exercise from the first pick to the pass, and its short form in the chapter on the database.
import { expect, type Locator, type Page } from '@playwright/test';
import { exportQueue } from '#content/exercises/sql/export-queue.ts';
import { loadSqlRecord } from '#content/exercises/sql/load-record.ts';
import { loyaltyPoints } from '#content/exercises/sql/loyalty-points.ts';
import { walletPayment } from '#content/exercises/sql/wallet-payment.ts';
import { walletTransfer } from '#content/exercises/sql/wallet-transfer.ts';
import type { SqlExercise } from '#lib/code/sql/exercise.ts';
import { countOrders } from '#lib/code/sql/orders.ts';
import { checkButton } from '../../support/answers/question.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard } from '../../support/input-methods.ts';
import { lessonBar, scrollToEnd } from '../../support/lesson-page.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { reviewCode } from '../../support/site/code-review.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';
import { button, expectNoSidewaysScroll, heading, option, phone } from './code-page.fixture.ts';

const session = (page: Page, name: string): Locator => page.locator(`[data-session=${name}]:visible`);
const verdict = (page: Page): Locator => page.locator('[data-order]:visible');
const row = (page: Page, name: string): Locator => page.getByRole('row', { name });
const addressOf = ({ id }: SqlExercise): string => `/practice/code/${id}`;

async function look(page: Page): Promise<void> {
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await expectNoSidewaysScroll(page);
}

/** Taps without scrolling, and expects the rows and the newest result in view after each tap. */
async function tapOrder(page: Page, order: string): Promise<void> {
  for (const name of order) {
    await expect(session(page, name)).toBeInViewport({ ratio: 1 });
    await session(page, name).tap();
    await expect(page.getByRole('table')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('[data-statement]:visible').last()).toBeInViewport({ ratio: 0.9 });
  }
  expect(await page.evaluate(() => scrollY)).toBe(0);
}

/** Expects the verdict in view. */
async function predict(page: Page, outcome: string, words = /^Right/): Promise<void> {
  await expect(page.locator('[data-statement=asked]')).toBeInViewport({ ratio: 0.9 });
  await page.getByRole('radio', { name: outcome }).check();
  await checkButton(page).click();
  await expect(page.locator('[data-prediction]').last()).toHaveText(words);
  await expect(page.locator('[data-prediction]').last()).toBeInViewport();
}

async function tryRepair(page: Page, { repairs }: SqlExercise, isRight: boolean): Promise<number> {
  const at = repairs.findIndex((one) => one.isRight === isRight);
  await option(page, repairs[at]!.label).check();
  await expect(page.locator('[data-marked=changed]').first()).toBeInViewport();
  await button(page, 'Run it').click();
  return at + 1;
}

async function markInList(page: Page, { title }: SqlExercise): Promise<Locator> {
  await page.getByRole('link', { name: 'Leave' }).click();
  return page.getByRole('link', { name: title });
}

test.describe('on a phone', () => {
  test.use(phone);

  test('by taps: an order holds, another deadlocks, a wrong repair breaks, and a right one passes', async ({
    page,
  }) => {
    const errors = collectErrors(page);
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const html = await (await page.goto(addressOf(walletTransfer)))?.text();
    expect(html).not.toContain('doctors');
    await reviewCode(page, (_, target) => target.click(), true);

    await tapOrder(page, 'AAAABB');
    await look(page);
    await predict(page, 'Changes one row');
    await tapOrder(page, 'B');
    await predict(page, 'Changes one row');
    await tapOrder(page, 'B');
    await expect(verdict(page)).toContainText(/Nothing broke.*Ann has €50.*Try again/);
    await expect(button(page, 'Show me one')).toBeVisible();
    await button(page, 'Start again').tap();
    await tapOrder(page, 'AABB');
    await predict(page, 'Changes one row');
    await tapOrder(page, 'A');
    await expect(session(page, 'A')).toHaveText(/waits for B/);
    await expect(session(page, 'A')).toBeDisabled();
    await expect(row(page, 'Ann')).toContainText(/100 → 20.*A, not committed/);
    await look(page);
    await button(page, 'Undo').tap();
    await tapOrder(page, 'AB');
    await predict(page, 'Fails');
    await tapOrder(page, 'A');
    await expect(page.locator('[data-statement=fails]')).toContainText('deadlock detected');
    await expect(verdict(page)).toContainText(/breaks it.*aborted B/);
    await expect(row(page, 'Ben')).toHaveText('Ben180');

    await button(page, 'Mend it').click();
    await look(page);
    await tryRepair(page, walletTransfer, false);
    await expect(heading(page)).toHaveText(/^\d+ of \d+ orders break it/);
    await expect(verdict(page)).toHaveAttribute('data-order', 'breaks');
    await look(page);
    await button(page, 'Undo').tap();
    await button(page, 'Play on').click();
    await button(page, 'Mend it').click();
    const { all } = countOrders(await loadSqlRecord(walletTransfer.id), await tryRepair(page, walletTransfer, true));
    await page.reload();
    await expect(heading(page)).toHaveText('Your order, replayed');
    await predict(page, 'Waits');
    await expect(session(page, 'B')).toHaveText(/waits for A/);
    await button(page, 'Play on').click();
    await predict(page, 'Returns');
    await button(page, 'Play on').click();
    await expect(heading(page)).toHaveText(`Passed: all ${all} orders hold`);
    await expect(row(page, 'Ben')).toHaveText('Ben150');
    await look(page);
    await page.goBack();
    await expect(heading(page)).toHaveText('Mend the code');
    await expect(await markInList(page, walletTransfer)).toContainText('Solved');
    expect(requested.filter((url) => url.includes('/code-tools/'))).toEqual([]);
    expect(errors).toEqual([]);
  });

  test('a wrong prediction cannot be undone, and a right repair after it does not pass', async ({ page }) => {
    await page.goto(`${addressOf(walletPayment)}#run`);
    await tapOrder(page, 'ABAB');
    await predict(page, 'Changes no row', /^Wrong. You predicted “Changes no row”/);
    await expect(button(page, 'Undo')).toBeDisabled();
    await look(page);
    await button(page, 'Mend it').click();
    await tryRepair(page, walletPayment, true);
    await predict(page, 'Changes no row');
    await expect(verdict(page)).toContainText('No pass');
    await button(page, 'Try again').click();
    await expect(heading(page)).toHaveText('Pick an order that breaks it');
    await expect(await markInList(page, walletPayment)).not.toContainText('Solved');
  });

  test('the replay keeps the learner’s order: A waits for the later unlock, and reads B’s points', async ({ page }) => {
    await page.goto(`${addressOf(loyaltyPoints)}#run`);
    await tapOrder(page, 'BBBBBAAA');
    await predict(page, 'points = 100');
    await tapOrder(page, 'BA');
    await predict(page, 'Changes one row');
    await tapOrder(page, 'AA');
    await button(page, 'Mend it').click();
    await option(page, 'Unlock after COMMIT').check();
    await button(page, 'Run it').tap();
    await predict(page, 'Waits');
    await expect(session(page, 'A')).toHaveText(/waits for B/);
    await button(page, 'Play on').click();
    await predict(page, 'points = 130');
    await button(page, 'Play on').click();
    await expect(heading(page)).toHaveText(/^Passed/);
  });

  test('the chapter has the learner block both transfers, or shows how', async ({ page }) => {
    const href = '/lessons/sql';
    const passages = ['two-rows-two-orders'];
    await beginEveningWith(page, { kind: 'lesson', id: 'sql', title: 'Read', name: 'SQL', href, passages });
    await page.goto(href);
    const main = lessonBar(page).getByRole('button').last();
    await expect(main).toHaveText(/^Show me one/);
    await tapOrder(page, 'AABBAB');
    await expect(page.locator('[data-statement=fails]:visible')).toContainText('deadlock detected');
    await expect(main).toHaveText(/^Play on/);
    await main.tap();
    await expect(verdict(page)).toHaveAttribute('data-order', 'breaks');
    await scrollToEnd(page);
    await expect(main).toHaveText(/^Continue/);
    await look(page);
    await button(page, 'Start again').tap();
    await main.tap();
    await expect(page.locator('[data-statement=fails]:visible')).toContainText('deadlock detected');
  });
});

test('by keyboard: the program that is right passes only by a right review and right predictions', async ({ page }) => {
  async function play(): Promise<void> {
    await expect(heading(page)).toHaveText('Pick the order');
    for (const key of 'b ArrowLeft a b ArrowDown Enter a b ArrowDown ArrowDown Enter b b'.split(' '))
      await page.keyboard.press(key);
    await expect(page.locator('[data-prediction]')).toHaveText([/^Right/, /^Right/]);
    await expect(verdict(page)).toBeFocused();
  }
  await page.goto(`${addressOf(exportQueue)}#run`);
  await play();
  await expect(verdict(page)).toHaveText(/A runs job 1, and B runs job 2.*need a right review/);
  await page.keyboard.press('Enter');
  await reviewCode(page, byKeyboard, false);
  await play();
  await expect(heading(page)).toHaveText(/^Passed/);
  await expect(await markInList(page, exportQueue)).toContainText('Solved');
});

test('the address of a right repair earns no pass', async ({ page }) => {
  const program = walletPayment.repairs.findIndex(({ isRight }) => isRight) + 1;
  await page.goto(`${addressOf(walletPayment)}#orders-${program}`);
  await predict(page, 'Changes no row');
  await expect(heading(page)).toHaveText('All 2 orders hold');
  const link = await markInList(page, walletPayment);
  await hydrated(link);
  await expect(link).not.toContainText('Solved');
});
