// An SQL exercise from the first pick to the pass, and its short form in the chapter on the database.
import { expect, type Locator, type Page } from '@playwright/test';
import { exportQueue } from '#content/exercises/sql/export-queue.ts';
import { loadSqlRecord } from '#content/exercises/sql/load-record.ts';
import { walletTransfer } from '#content/exercises/sql/wallet-transfer.ts';
import type { SqlExercise } from '#lib/code/sql/exercise.ts';
import { countOrders } from '#lib/code/sql/orders.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { lessonBar } from '../../support/lesson-page.ts';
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

async function tryRepair(page: Page, { repairs }: SqlExercise, isRight: boolean): Promise<number> {
  const at = repairs.findIndex((one) => one.isRight === isRight);
  await option(page, repairs[at]!.label).check();
  await expect(page.locator('[data-marked=changed]').first()).toBeInViewport();
  await button(page, 'Try all orders').click();
  return at + 1;
}

async function markInList(page: Page, { title }: SqlExercise): Promise<Locator> {
  await page.getByRole('link', { name: 'Puzzles', exact: true }).click();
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

    await tapOrder(page, 'AAAABBBB');
    await expect(verdict(page)).toContainText(/Nothing broke.*Ann has €50.*Try again/);
    await expect(button(page, 'Show me one')).toBeVisible();
    await button(page, 'Start again').tap();
    await tapOrder(page, 'AABBA');
    await expect(session(page, 'A')).toHaveText(/waits for B/);
    await expect(session(page, 'A')).toBeDisabled();
    await expect(row(page, 'Ann')).toContainText(/100 → 20.*A, not committed/);
    await look(page);
    await button(page, 'Undo').tap();
    await tapOrder(page, 'ABA');
    await expect(page.locator('[data-statement=fails]')).toContainText('deadlock detected');
    await expect(verdict(page)).toContainText(/breaks it.*aborted B/);
    await expect(row(page, 'Ben')).toHaveText('Ben180');

    await button(page, 'Mend it').tap();
    await look(page);
    await tryRepair(page, walletTransfer, false);
    await expect(heading(page)).toHaveText(/^\d+ of \d+ orders break it/);
    await expect(verdict(page)).toHaveAttribute('data-order', 'breaks');
    await look(page);
    await button(page, 'Undo').tap();
    await button(page, 'Next').tap();
    await button(page, 'Mend it').tap();
    const { all } = countOrders(await loadSqlRecord(walletTransfer.id), await tryRepair(page, walletTransfer, true));
    await expect(heading(page)).toHaveText(/^Passed/);
    await page.reload();
    await expect(page.getByText(`All ${all} orders hold on PostgreSQL`)).toBeVisible();
    await page.goBack();
    await expect(heading(page)).toHaveText('Mend the code');
    await expect(await markInList(page, walletTransfer)).toContainText('Solved');
    expect(requested.filter((url) => url.includes('/code-tools/'))).toEqual([]);
    expect(errors).toEqual([]);
  });

  test('the chapter has the learner block both transfers, or shows how', async ({ page }) => {
    const href = '/lessons/sql';
    const passages = ['two-rows-two-orders'];
    await beginEveningWith(page, { kind: 'lesson', id: 'sql', title: 'Read', name: 'SQL', href, passages });
    await page.goto(href);
    const main = lessonBar(page).getByRole('button').last();
    await expect(main).toHaveText(/^Show me one/);
    await tapOrder(page, 'AABBABA');
    await expect(verdict(page)).toHaveAttribute('data-order', 'breaks');
    await expect(main).toHaveText(/^Continue/);
    await look(page);
    await button(page, 'Start again').tap();
    await main.tap();
    await expect(page.locator('[data-statement=fails]:visible')).toContainText('deadlock detected');
  });
});

test('by keyboard: the program that is right holds in every order, and only a right review passes it', async ({
  page,
}) => {
  await page.goto(`${addressOf(exportQueue)}#run`);
  await expect(heading(page)).toHaveText('Pick the order');
  for (const key of ['a', 'b', 'ArrowLeft', 'a', 'b', 'b']) await page.keyboard.press(key);
  await expect(verdict(page)).toBeFocused();
  await expect(verdict(page)).toHaveText('Nothing broke in this order. A runs job 1, and B runs job 2.');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^All \d+ orders hold on PostgreSQL/)).toBeVisible();
  await button(page, 'Try a change').click();
  await tryRepair(page, exportQueue, true);
  await expect(heading(page)).toHaveText('Nothing broke');
  await button(page, 'Review it again').click();
  await reviewCode(page, (_, target) => target.click(), false);
  await expect(await markInList(page, exportQueue)).toContainText('Solved');
});

test('the address of a right repair earns no pass', async ({ page }) => {
  const program = walletTransfer.repairs.findIndex(({ isRight }) => isRight) + 1;
  await page.goto(`${addressOf(walletTransfer)}#orders-${program}`);
  await expect(heading(page)).toHaveText('Nothing broke');
  const link = await markInList(page, walletTransfer);
  await hydrated(link);
  await expect(link).not.toContainText('Solved');
});
