// A spoken answer from the question to its cards, and the field that it is given in.

import { expect, type Page } from '@playwright/test';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { offeredPicks } from '../../support/answers/pick.ts';
import { shownText } from '../../support/answers/shown-text.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard, byTouch, type InputMethod } from '../../support/input-methods.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import {
  expectFirstScreen,
  expectNeed,
  otherPoint,
  replyOnce,
  replyToAll,
  verdict,
  verdictCard,
} from '../../support/site/answer-verdict.ts';
import { currentStep, finishConversation, pickWay, pressInStep, stepTitle } from '../../support/site/conversation.ts';
import { test } from '../../support/test.ts';
import { expectFieldInSight, expectUnderThumb } from './thumb.fixture.ts';

const weak =
  'um so i would take a redis lock on the seat with a ttl of thirty seconds then read the seat and write the booking and the lock ' +
  'guarantees that only one server can sell it and for the money i authorise the card first then confirm the seat and then capture ' +
  'the payment with an idempotency key for each step';
const point = (id: string) => rubricOf('booking').points.find((one) => one.id === id)!;
const mended = point('conditional-update').reply;

const field = (page: Page) => page.getByRole('main').getByRole('textbox');
const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const fold = (page: Page, name: string) => page.locator('details', { has: page.getByText(name, { exact: true }) });
const ways = (page: Page) => offeredPicks(currentStep(page));
const refusal = (page: Page) => page.getByRole('main').getByRole('alert');
const saved = (page: Page) => expect(page.locator('[data-saved=true]')).toBeVisible();

async function say(page: Page, press: InputMethod, text: string): Promise<void> {
  await hydrated(field(page));
  if (press === byTouch) await field(page).tap();
  await expect(field(page)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await (press === byTouch ? button(page, /^(Done|Reply)/).tap() : page.keyboard.press('Control+Enter'));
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
const mendedFlaw = 'after a timeout it stays pending and i ask the provider what happened.';
const job = 'job picks up old pending rows, reconcile daily w provider. <b>first one in stays</b>';

async function expectNoStrongReply(page: Page): Promise<void> {
  for (const { reply } of payments.points) await expect(page.getByRole('main')).not.toContainText(shownText(reply));
}

async function expectQuestion(page: Page, ask: string): Promise<void> {
  await expect(field(page)).toHaveValue('');
  await expectStep(page, shownText(ask));
  await expectFieldInSight(page);
  await expect(ways(page)).toHaveCount(0);
  await expectNoStrongReply(page);
}

async function expectWays(page: Page, { ask, label }: typeof unknown): Promise<void> {
  await expect(ways(page).first()).toBeVisible();
  await expectStep(page, shownText(ask));
  await expect(currentStep(page)).not.toContainText(label);
  await expectNoStrongReply(page);
}

async function answerAndReply(page: Page, press: InputMethod): Promise<void> {
  const html = await (await page.goto('/practice/payments'))?.text();
  expect(html).not.toContain(sameKey.advice);
  await expectUnderThumb(button(page, /^Start the clock/));
  await say(page, press, `${sound} ${flaw} ${job}`);
  await expectQuestion(page, unknown.ask);
  const reply = 'charge goes thru but the response never comes back so we send it again';
  await say(page, press, reply);
  await expectSeen(page, reply);
  await saved(page);
  await page.reload();
  await expectSeen(page, reply);
}

async function followChain(page: Page, press: InputMethod): Promise<void> {
  for (const [one, next] of [
    [unknown, sameKey],
    [sameKey, record],
    [record, state],
    [state, settled],
  ]) {
    await expectWays(page, one);
    await expect(button(page, 'Something else')).toBeInViewport();
    await pickWay(page, 'right', press);
    await expectQuestion(page, next.ask);
    await expectSeen(page, 'Your last pick was right.');
    await pressInStep(page, /^I said it aloud/, press);
  }
  await expectWays(page, settled);
  await expectSeen(page, (await pickWay(page, 'flawed', press)).flaw);
  await expectStep(page, 'That answer has a flaw');
  await expectSeen(page, settled.advice);
  await expect(fold(page, 'One way to say it at length')).toContainText(shownText(settled.reply));
  await pressInStep(page, /^Continue/, press);
  await expectQuestion(page, payments.whyNot.ask);
  await expect(page.getByRole('main')).not.toContainText(payments.whyNot.reply);
  await pressInStep(page, /^I said it aloud/, press);
  await expectSeen(page, payments.whyNot.reply);
  await pressInStep(page, /^Continue/, press);
}

async function sayAgainAndKeep(page: Page, press: InputMethod): Promise<void> {
  await expectStep(page, `Now fix ${settled.topic}.`);
  await expectFirstScreen(page);
  for (const { label } of [unknown, sameKey, record, state])
    await expect(otherPoint(page, label).locator('summary')).toHaveText(/Right pick$/);
  await press(page, fold(page, 'A strong answer').locator('summary'));
  await expect(fold(page, 'A strong answer').locator('mark').first()).toBeVisible();
  await expectUnderThumb(button(page, /^Say it again/));
  await press(page, button(page, /^Say it again/));
  await expectQuestion(page, questionById('payments').asks);
  await expect(fold(page, 'Show what to say')).toBeVisible();
  await expect(page.getByRole('list', { name: 'What to say' })).toBeHidden();
  await press(page, button(page, 'Insert my earlier words'));
  await expect(field(page)).toHaveValue(`${sound} ${flaw} ${job}`);
  await say(page, press, `${sound} ${mendedFlaw} ${job}`);
  await expectStep(page, 'Did your new answer say this?');
  await expect(verdictCard(page)).toContainText(shownText(settled.advice));
  await expect(verdictCard(page).locator('[data-own-words]')).toContainText(mendedFlaw);
  await replyToAll(page, 'yes', press);
  await expectStep(page, 'You now cover all five parts.');
  await expect(verdictCard(page).locator('mark')).toContainText(mendedFlaw);
  await expect(verdict(page)).not.toContainText(flaw, { useInnerText: true });
  await expect(verdict(page)).toContainText('but did not judge your words.');
  await saved(page);
  await page.goto('/cheat-sheet');
  await expect(page.getByRole('main')).toContainText(`${sound} ${mendedFlaw} ${job}`);
  await page.goto('/review/deck');
  await expect(page.getByRole('main')).toContainText(
    courseCardById(cardOfMiss({ kind: 'point', id: settled.id, of: 'payments' })).asks.quiz.question,
  );
}

const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

for (const [name, press, device] of [
  ['by keyboard, in a narrow window', byKeyboard, { viewport: phone.viewport }],
  ['on a phone', byTouch, phone],
] as const) {
  test.describe(name, () => {
    test.use(device);
    test('ways follow the reply, only a flawed pick has a screen, and “Say it again” ends without picks', async ({
      page,
    }) => {
      test.slow();
      const errors = collectErrors(page);
      for (const part of [answerAndReply, followChain, sayAgainAndKeep]) await part(page, press);
      expect(errors).toEqual([]);
    });
  });
}

test.describe('on a phone', () => {
  test.use(phone);

  test('right picks do not hide a point without words, and a chosen sentence outlasts a reload', async ({ page }) => {
    const fencing = rubricOf('leader').points.find(({ id }) => id === 'epoch-check')!;
    const lease = 'The coordinator holds a lease in etcd with a TTL of fifteen seconds, and renews it every five.';
    const takeover = 'If it dies, the lease expires and another node takes over.';
    await page.goto('/practice/leader');
    await say(page, byTouch, `${lease} ${takeover}`);
    await finishConversation(page, byTouch);
    await expectStep(page, `Did your first answer say ${fencing.topic}?`);
    await expect(verdict(page)).toHaveText(/^All four picks were right\./);
    await expect(verdict(page)).not.toContainText(/not hear/i);
    await pressInStep(page, new RegExp(takeover), byTouch);
    await replyToAll(page, 'yes', byTouch);
    await expect(verdictCard(page).locator('[data-own-words]')).toHaveText(takeover);
    await page.reload();
    await expect(verdictCard(page)).toContainText('You confirmed');
    await expect(verdictCard(page).locator('[data-own-words]')).toHaveText(takeover);
  });

  test('an answer that is only said aloud ends as practised, and a double tap passes one screen', async ({ page }) => {
    const { points: asked, whyNot, deciding } = rubricOf('booking');
    const tapTwice: InputMethod = (_, target) => target.dblclick();
    const main = page.locator('[data-bottom-bar] [type=submit]');
    await page.goto('/practice/booking');
    await hydrated(main);
    await expect(main).toHaveText(/^Start the clock/);
    await main.dblclick();
    await expect(button(page, 'Pause')).toBeVisible();
    await expect(main).toHaveText(/^I said it aloud/);
    await main.dblclick();
    for (const { ask } of asked.slice(0, 5)) {
      await expect(stepTitle(page)).toHaveText(shownText(ask));
      await pressInStep(page, /^I said it aloud/, tapTwice);
      await expect(stepTitle(page)).toHaveText(shownText(ask));
      await pickWay(page, 'right', tapTwice);
    }
    await pressInStep(page, /^I said it aloud/, tapTwice);
    await expectSeen(page, whyNot.reply);
    await pressInStep(page, /^Continue/, tapTwice);
    await expectStep(page, 'These sentences decide the answer.');
    for (const id of deciding) await expectSeen(page, point(id).advice);
    await expect(verdict(page)).toContainText('We checked only your picks.');
    await expect(verdict(page)).not.toContainText('Did you');
    await saved(page);
    await page.reload();
    await expectNeed(page, 'aloud');
  });
});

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

test('a fault that a rule has read is only asked about, and after a No its design can be seen to break', async ({
  page,
}) => {
  await page.goto('/practice/booking');
  await say(page, byKeyboard, weak);
  await finishConversation(page);
  await expect(stepTitle(page)).toHaveText(`Did your first answer say ${point('conditional-update').topic}?`);
  await expect(verdict(page)).not.toContainText('To fix');
  await replyOnce(page, 'no');
  const guess = fold(page, 'What may break your design');
  await guess.locator('summary').first().click();
  await expect(guess).toContainText(/may be wrong.*Redis lock.*sold twice/);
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
  await expect(verdict(page)).toHaveText(/^All five picks were right\./);
  const { label, topic } = point('no-lock-first');
  await otherPoint(page, label).locator('summary').click();
  for (const name of [/^Change my pick/, /^I left it out/, /^Continue/]) await pressInStep(page, name);
  await page.getByRole('link', { name: /^Explanation:/ }).click();
  await page.waitForURL(/lessons/);
  await page.goBack();
  await expect(stepTitle(page)).toHaveText(`Now add ${topic}.`);
  await expect(verdict(page)).toHaveText(/^Good pick: /);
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
