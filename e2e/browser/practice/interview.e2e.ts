// A spoken answer from the question to its cards, and the field that it is given in.
import { expect, type Page } from '@playwright/test';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard, byTouch, type InputMethod } from '../../support/input-methods.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import { currentStep, finishConversation, pickWay, pressInStep, stepTitle } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

const weak =
  'um so i would take a redis lock on the seat with a ttl of thirty seconds then read the seat and write the booking and the lock ' +
  'guarantees that only one server can sell it and for the money i authorise the card first then confirm the seat and then capture ' +
  'the payment with an idempotency key for each step';
const point = (id: string) => rubricOf('booking').points.find((one) => one.id === id)!;
const mended = point('conditional-update').reply;

const field = (page: Page) => page.getByRole('main').getByRole('textbox');
const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const region = (page: Page, name: string) => page.getByRole('region', { name });
const verdict = (page: Page) => page.locator('[data-verdict]');
const refusal = (page: Page) => page.getByRole('main').getByRole('alert');
const saved = (page: Page) => expect(page.locator('[data-saved=true]')).toBeVisible();

async function say(page: Page, press: InputMethod, text: string): Promise<void> {
  await hydrated(field(page));
  if (press === byTouch) await field(page).tap();
  await expect(field(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await (press === byTouch ? button(page, /^(Done|Reply|Save)/).tap() : page.keyboard.press('Control+Enter'));
}

async function expectStep(page: Page, title: RegExp | string): Promise<void> {
  await expect(stepTitle(page)).toHaveText(title);
  await expect(stepTitle(page)).toBeInViewport();
  // Both devices show the same screens.
  if (await page.evaluate(() => navigator.maxTouchPoints > 0))
    expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
}

const expectSeen = (page: Page, text: string) =>
  expect(currentStep(page).getByText(text.replaceAll('`', ''))).toBeInViewport({ ratio: 0.95 });

const payments = rubricOf('payments');
const [unknown, sameKey, record, state, settled] = payments.points;
const sound =
  'insert a pending payment row first, unique per order, its id is the idempotency key. retry with same key.';
const flaw = 'if it still times out after 3 tries i mark it failed and start a fresh payment.';
const job = 'job picks up old pending rows, reconcile daily w provider. <b>first one in stays</b>';

async function answerAndReply(page: Page, press: InputMethod): Promise<void> {
  const html = await (await page.goto('/practice/payments'))?.text();
  expect(html).not.toContain(sameKey.advice);
  await expectUnderThumb(button(page, /^Start the clock/));
  await say(page, press, `${sound} ${flaw} ${job}`);
  await expectStep(page, unknown.ask);
  await expectUnderThumb(button(page, /^Reply/));
  await say(page, press, 'charge goes thru but the response never comes back so we send it again');
  await expectSeen(page, unknown.reply);
  await pressInStep(page, /^Next/, press);
  await expect(stepTitle(page)).toHaveText(payments.trap.ask);
  await page.reload();
  await pressInStep(page, /^Skip/, press);
  await expectSeen(page, payments.trap.reply);
  await pressInStep(page, /^Next/, press);
}

async function pickWays(page: Page, press: InputMethod): Promise<void> {
  await expectStep(page, 'Which is yours? 1 of 5');
  for (const one of [unknown, sameKey, record, state, settled]) {
    for (const part of [stepTitle(page), button(page, 'Another way')]) await expect(part).toBeInViewport();
    await expect(currentStep(page)).not.toContainText(one.label);
    await pickWay(page, 'right', press);
    await expectSeen(page, one.detail);
    await pressInStep(page, one === settled ? /^Mine was different/ : /^Next/, press);
  }
  await expectSeen(page, (await pickWay(page, 'flawed', press)).flaw);
  await expectStep(page, 'That way has a flaw');
  await pressInStep(page, /^Next/, press);
}

async function editAndKeep(page: Page, press: InputMethod): Promise<void> {
  await expectStep(page, '4 of 5 choices are right');
  await expect(region(page, 'A strong answer').locator('mark').first()).toBeVisible();
  await press(page, button(page, 'Edit my answer'));
  await expect(field(page)).toHaveValue(`${sound} ${flaw} ${job}`);
  await say(page, press, `${sound} ${job}`);
  await expect(stepTitle(page)).toHaveText('4 of 5 choices are right');
  await expect(verdict(page)).toContainText('No one has read your words.');
  await saved(page);
  await page.goto('/cheat-sheet');
  await expect(page.getByRole('main')).toContainText(`${sound} ${job}`);
  await page.goto('/review/deck');
  await expect(page.getByRole('main')).toContainText(
    courseCardById(cardOfMiss({ kind: 'point', id: settled.id, of: 'payments' })).question,
  );
}

const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

for (const [name, press, device] of [
  ['by keyboard, in a narrow window', byKeyboard, { viewport: phone.viewport }],
  ['on a phone', byTouch, phone],
] as const) {
  test.describe(name, () => {
    test.use(device);
    test('the learner finds a flaw that no rule reads, by its detail, and edits the answer', async ({ page }) => {
      test.slow();
      const errors = collectErrors(page);
      for (const part of [answerAndReply, pickWays, editAndKeep]) await part(page, press);
      expect(errors).toEqual([]);
    });
  });
}

test('the text survives hydration, a refusal, a failed save and a closed tab', async ({ page, context }) => {
  const wake = await holdScripts(page);
  await page.goto('/practice/booking', { waitUntil: 'commit' });
  await field(page).fill('asdf');
  wake();
  await hydrated(field(page));
  await page.getByRole('heading', { level: 1 }).click();
  await button(page, /^Done/).click();
  await expect(refusal(page)).toHaveText('Say what you would build, and why.');
  await expect(field(page)).toBeFocused();
  await expect(field(page)).toBeInViewport({ ratio: 1 });
  await expect(refusal(page)).toBeInViewport({ ratio: 1 });
  await expect(field(page)).toHaveValue('asdf');
  await page.route('**/practice/booking', (route) => route.abort());
  await field(page).fill(weak);
  await button(page, /^Done/).click();
  await expect(refusal(page)).toContainText('Not saved');
  await page.close();
  const tab = await context.newPage();
  await tab.goto('/practice/booking');
  await expect(field(tab)).toHaveValue(weak);
});

test('a fault that a rule has read is named, and the attack names the design that it breaks', async ({ page }) => {
  await page.goto('/practice/booking');
  await say(page, byKeyboard, weak);
  await finishConversation(page);
  await expect(page.getByRole('list', { name: 'Findings' })).toContainText(
    /only one server can sell it.*Found by the site/,
  );
  await expect(verdict(page)).toContainText('rules found');
  await page.locator('summary', { hasText: 'Redis lock, 30 s' }).click();
  await expect(page.locator('details[open]').last()).toContainText('sold twice');
  await button(page, 'I disagree').click();
  await expect(verdict(page)).toContainText('You dismissed one finding');
});

test('a pick can be changed at the end, and a worse one outlasts a visit to its lesson', async ({ page }) => {
  await page.goto('/practice/booking');
  await say(
    page,
    byKeyboard,
    rubricOf('booking')
      .points.slice(0, 5)
      .map(({ reply }) => reply)
      .join(' '),
  );
  await finishConversation(page);
  await expect(stepTitle(page)).toHaveText('Your five choices are right');
  await currentStep(page).locator('summary').first().click();
  for (const name of [/^Mine was different/, /^I left this out/]) await pressInStep(page, name);
  await page.getByRole('link', { name: /^Lesson:/ }).click();
  await page.waitForURL(/lessons/);
  await page.goBack();
  await expect(stepTitle(page)).toHaveText('4 of 5 choices are right');
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });
  test('the first answer is posted, and leads to the strong one', async ({ page }) => {
    await page.goto('/practice/booking');
    await field(page).fill('asdf');
    await button(page, /^Done/).click();
    await expect(refusal(page)).toContainText('Say what');
    await expect(field(page)).toHaveValue('asdf');
    await field(page).fill(mended);
    await button(page, /^Done/).click();
    await expect(page.getByRole('link', { name: 'Read the strong answer' })).toBeVisible();
  });
});
