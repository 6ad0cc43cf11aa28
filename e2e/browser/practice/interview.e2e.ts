// A spoken answer from the question to its cards, and the field that it is given in.
import { expect, type Page } from '@playwright/test';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { byKeyboard, byTouch, type InputMethod } from '../../support/input-methods.ts';
import { collectErrors, holdScripts, hydrated } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

const weak =
  'um so i would take a redis lock on the seat with a ttl of thirty seconds then read the seat and write the booking and the lock ' +
  'guarantees that only one server can sell it and for the money i authorise the card first then confirm the seat and then capture ' +
  'the payment with an idempotency key for each step';
const point = (id: string) => rubricOf('booking').points.find((one) => one.id === id)!;
const mended = point('conditional-update').reply;

const field = (page: Page) => page.getByRole('main').getByRole('textbox');
const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name }).first();
const region = (page: Page, name: string) => page.getByRole('region', { name });
const verdict = (page: Page) => page.locator('[data-verdict]');
const fold = (page: Page) => page.locator('summary', { hasText: 'All findings' });
const refusal = (page: Page) => page.getByRole('main').getByRole('alert');
const saved = (page: Page) => expect(page.locator('[data-saved=true]')).toBeVisible();

async function say(page: Page, press: InputMethod, text: string): Promise<void> {
  await expect(press === byTouch ? heading(page) : field(page)).toBeFocused();
  if (press === byTouch) await field(page).tap();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await (press === byTouch ? button(page, /^(Done|Attack again)/).tap() : page.keyboard.press('Control+Enter'));
}

async function expectScreen(page: Page, title: RegExp | string): Promise<void> {
  await expect(heading(page)).toContainText(title);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
    page.viewportSize()!.width,
  );
}

async function answerAndCorrect(page: Page, press: InputMethod): Promise<void> {
  const html = await (await page.goto('/practice/booking'))?.text();
  expect(html).not.toMatch(/conditional.update|unique constraint/i);
  await expectScreen(page, 'How do you sell each seat');
  await expectUnderThumb(button(page, /^Done/));
  await say(page, press, weak);
  await expectScreen(page, 'Senior bar not met yet');
  await expect(verdict(page)).toContainText(/^1 of 5 points, \d mistake/);
  await expect(region(page, 'Fix first')).toContainText(/You said: .*only one server can sell it.*Wrong/);
  await expect(page.getByRole('button', { name: 'Make it a card' })).toHaveCount(1);
  await expect(fold(page)).toContainText('4 missing points');
  await expectUnderThumb(button(page, /^First follow-up/));
  await press(page, fold(page));
  await expectScreen(page, 'Senior bar not met yet');
  await expect(page.getByRole('listitem').filter({ hasText: point('payment-order').label })).toContainText('capture');
  // Claiming a point is not enough, and a wrong option gets no second try.
  const { label, right, wrong } = point('unique-constraint');
  await press(page, button(page, `I said this: ${label}`));
  await press(page, button(page, wrong[0]));
  await expect(button(page, right)).toContainText('The right answer');
  await expect(button(page, right)).toBeDisabled();
  await expect(verdict(page)).toContainText(/^1 of 5 points/);
}

async function replyToFollowUps(page: Page, press: InputMethod): Promise<void> {
  await press(page, button(page, /^First follow-up/));
  await expectScreen(page, 'What stops its write?');
  await expectUnderThumb(button(page, /^Done/));
  await say(page, press, 'I would make the TTL much longer, so the lock can never expire while the server works.');
  await expectScreen(page, 'Not fixed yet');
  await press(page, button(page, /^Next follow-up/));
  await saved(page);
  await page.reload();
  await expect(heading(page)).toHaveText(point('expiring-hold').ask);
  await say(
    page,
    press,
    'I store a hold with an expiry time in the seat row, and after ten minutes the hold expires and the next buyer can take it.',
  );
  await expect(heading(page)).toHaveText('That answers it');
  await expect(page.getByText(point('expiring-hold').reply)).toBeVisible();
  await press(page, button(page, /^Next follow-up/));
  await press(page, button(page, /^Skip$/));
}

async function mendDesign(page: Page, press: InputMethod): Promise<void> {
  await press(page, button(page, /^Attack my design/));
  await expectScreen(page, /freezes here for 40.seconds/);
  await say(page, press, 'Nothing.');
  await expect(page.getByText('so it was not tested')).toBeVisible();
  await say(page, press, 'I renew the lock with a heartbeat.');
  await expect(page.getByText(/^Heard: .*renewed/)).toBeVisible();
  await expectScreen(page, 'Nothing stopped it');
  await say(page, press, mended);
  await expectScreen(page, 'Senior bar not met');
  await expect(page.getByRole('heading', { level: 2 })).toContainText(/^Nothing broke: .*pause/);
  await expect(page.getByRole('figure')).toContainText('A’s late sale was refused');
  await press(page, button(page, /^Show the strong answer/));
  await expect(heading(page)).toHaveText('Senior bar not met');
  await expect(verdict(page)).toContainText(/^2 of 5 points/);
  await expect(page.getByRole('button', { name: 'Make it a card' })).toHaveCount(1);
  await press(page, fold(page));
  await expect(region(page, 'From your replies')).toContainText('A hold that expires');
}

async function compareAndRepeat(page: Page, press: InputMethod): Promise<void> {
  const { card, label } = point('conditional-update');
  await expect(region(page, 'A strong answer')).toContainText('conditional update');
  await expect(region(page, 'Cards for your next review')).toContainText(card.q);
  await press(page, page.getByRole('link', { name: 'Say it again' }));
  await expect(region(page, 'Your attempts')).toContainText('1 of 5 points');
  await expect(field(page)).toHaveValue('');
  await say(page, press, mended);
  await press(page, button(page, 'Skip to the strong answer'));
  await expect(region(page, 'Since your last attempt')).toContainText(`Gained: ${label}`);
  await expect(region(page, 'Since your last attempt')).toContainText(`Lost: ${point('payment-order').label}`);
  await saved(page);
  await expectScreen(page, 'Senior bar not met');
  await page.goto('/review/deck');
  await expect(page.getByRole('main')).toContainText(card.q);
}

const phone = { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true };

for (const [name, press, device] of [
  ['by keyboard, in a narrow window', byKeyboard, { viewport: phone.viewport }],
  ['on a phone', byTouch, phone],
] as const) {
  test.describe(name, () => {
    test.use(device);
    test('an answer is heard, asked back, attacked, mended and saved, and a missed point becomes a card', async ({
      page,
    }) => {
      test.slow();
      const errors = collectErrors(page);
      for (const part of [answerAndCorrect, replyToFollowUps, mendDesign, compareAndRepeat]) await part(page, press);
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
  await button(page, /^Done/).click();
  await expect(refusal(page)).toHaveText('Say what you would build, and why.');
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

test('a point that passed its test is still there after a visit to a lesson', async ({ page }) => {
  await page.goto('/practice/booking');
  await say(page, byKeyboard, mended);
  await fold(page).click();
  await button(page, `I said this: ${point('expiring-hold').label}`).click();
  await button(page, point('expiring-hold').right).click();
  await page
    .getByRole('link', { name: /^Lesson:/ })
    .first()
    .click();
  await page.waitForURL(/lessons/);
  await page.goBack();
  await expect(verdict(page)).toHaveText('3 of 5 points');
});

test('the thing to fix first stays in place with the result of its test', async ({ page }) => {
  await page.goto('/practice/booking');
  await say(page, byKeyboard, point('expiring-hold').reply);
  const { advice, label, right } = point('conditional-update');
  const first = region(page, 'Fix first');
  await expect(first).toContainText(advice);
  await first.getByRole('button', { name: 'I said this' }).click();
  const option = button(page, right.replaceAll('`', ''));
  await option.click();
  await expect(first).toContainText(`Said: ${label}`);
  await expect(option).toBeFocused();
});

test('a guess is tested, and without a design the learner picks one', async ({ page }) => {
  await page.goto('/practice/leader');
  await say(
    page,
    byKeyboard,
    'An election cannot rule out two leaders, because a frozen one does not know that it lost.',
  );
  await button(page, /^First follow-up/).click();
  await say(page, byKeyboard, 'The store refuses the lower epoch?');
  await expectScreen(page, 'That may be it');
  const { wrong, reply } = rubricOf('leader').points.find(({ id }) => id === 'epoch-check');
  await expect(page.getByText(reply)).toHaveCount(0);
  await page.getByRole('radio', { name: wrong[0] }).check();
  await button(page, /^Check/).click();
  await expect(heading(page)).toHaveText('Still missing');
  // The other open points need a lock or are above the level, so there is no third follow-up.
  for (const name of [/^Next follow-up/, /^Skip$/, /^Attack my design/]) await button(page, name).click();
  await expectScreen(page, 'No clear design');
  await page.getByRole('radio', { name: 'etcd' }).check();
  await page.getByRole('radio', { name: 'Token' }).check();
  await button(page, 'Attack this design').click();
  await expect(page.getByRole('heading', { level: 2 })).toContainText('Nothing broke');
  await expect(page.getByRole('figure')).toContainText(/token 2.*token 3.*refused.*token 2 is lower than 3/s);
});

test('Enter opens a follow-up with an empty field', async ({ page }) => {
  await page.goto('/practice/booking');
  await say(page, byKeyboard, mended);
  await expect(heading(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(field(page)).toBeFocused();
  await expect(field(page)).toHaveValue('');
});

test('the design of a template answer is attacked, and the search can be stopped', async ({ page }) => {
  await page.goto('/practice/booking?lock=redis&ttl=30&fencing=none');
  await button(page, 'Save attempt').click();
  const attack = page.getByRole('link', { name: 'Attack this design' });
  await hydrated(attack);
  // The result screen runs an attack of its own.
  await expect(button(page, 'Copy for a second opinion')).toBeEnabled();
  // The first search never gets its request, so it runs until it is stopped.
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = () => Object.assign(Worker.prototype, { postMessage });
  });
  const [worker] = await Promise.all([page.waitForEvent('worker'), attack.click()]);
  await Promise.all([new Promise((resolve) => worker.once('close', resolve)), button(page, 'Stop').click()]);
  for (const name of [/^Attack again/, 'I don’t know', 'Show me']) await button(page, name).click();
  await expect(heading(page)).toContainText('Nothing broke');
  await button(page, 'Change').click();
  await expect(page.getByRole('radio', { name: 'Still free' })).toBeChecked();
  await page.getByRole('radio', { name: 'Nothing' }).check();
  await expect(page.getByRole('region', { name: 'Your design in words' })).toContainText('table checks nothing');
  await button(page, 'Attack this design').click();
  await expect(heading(page)).toContainText('freezes');
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });
  test('the first answer is posted and heard', async ({ page }) => {
    await page.goto('/practice/booking');
    await field(page).fill('asdf');
    await button(page, /^Done/).click();
    await expect(refusal(page)).toContainText('Say what');
    await expect(field(page)).toHaveValue('asdf');
    await field(page).fill(mended);
    await button(page, /^Done/).click();
    await expect(verdict(page)).toHaveText('2 of 5 points');
  });
});

/** Chrome with a recogniser that needs a download, hears two phrases, and then finds the microphone blocked. */
function fakeRecogniser(): void {
  const phrases = ['I update the seat', 'only if it is free'];
  class SpeechRecognition {
    static available = async () => 'downloadable';
    static install = async () => true;
    processLocally = false;
    onresult = (_: unknown) => {};
    onerror = (_: unknown) => {};
    onend = () => {};
    abort() {}
    stop() {
      this.onend();
    }
    async start() {
      const phrase = await Promise.resolve(this.processLocally && phrases.shift());
      if (!phrase) return this.onerror({ error: 'not-allowed' });
      for (const transcript of ['a first guess', phrase]) this.onresult({ results: [[{ transcript }]] });
    }
  }
  Object.assign(window, { SpeechRecognition, chrome: { app: {} } });
}

test('speech is recognised on the device and added to the text, and the clock counts past the time', async ({
  page,
}) => {
  await page.addInitScript(fakeRecogniser);
  await page.clock.install();
  const response = await page.goto('/practice/booking');
  expect(response?.headers()['permissions-policy']).toContain('microphone=(self)');
  await button(page, 'Download speech recognition').click();
  await button(page, /^Speak/).click();
  await expect(field(page)).toHaveValue('I update the seat');
  await page.clock.fastForward('03:20');
  await expect(page.getByRole('timer')).toHaveText(/^\+/);
  for (const name of ['Pause', 'Speak', 'Pause', 'Speak']) await button(page, name).click();
  await expect(refusal(page)).toHaveText('The microphone is blocked. Type, or allow it in the browser.');
  await expect(field(page)).toHaveValue('I update the seat only if it is free');
});

/** As in the specification, `stop()` delivers what is not yet recognised, and `abort()` drops it. */
function slowRecogniser(fault: 'none' | 'never-ends' | 'service-not-allowed'): void {
  const phrases = [
    ['I update the seat', 'only if it is free'],
    ['and then', 'I check the row count'],
  ];
  class SpeechRecognition {
    static available = async () => 'available';
    phrase = phrases.shift() ?? [];
    onresult?: (_: unknown) => void;
    onerror?: (_: unknown) => void;
    onend?: () => void;
    deliver(parts: readonly string[]) {
      this.onresult?.({ results: parts.map((transcript) => [{ transcript }]) });
    }
    abort() {
      this.phrase = [];
    }
    start() {
      setTimeout(() =>
        fault === 'service-not-allowed' ? this.onerror?.({ error: fault }) : this.deliver(this.phrase.slice(0, 1)),
      );
    }
    stop() {
      setTimeout(() => {
        this.deliver(this.phrase);
        if (fault !== 'never-ends') this.onend?.();
      });
    }
  }
  Object.assign(window, { SpeechRecognition, chrome: { app: {} } });
}

for (const fault of ['none', 'never-ends'] as const) {
  test(`Pause and Done deliver the last spoken words to the saved answer (fault: ${fault})`, async ({ page }) => {
    await page.addInitScript(slowRecogniser, fault);
    await page.goto('/practice/booking');
    await button(page, /^Speak/).click();
    await expect(field(page)).toHaveValue('I update the seat');
    await button(page, 'Pause').click();
    await expect(field(page)).toHaveValue('I update the seat only if it is free');
    await button(page, 'Speak').click();
    await expect(field(page)).toHaveValue(/and then$/);
    await button(page, /^Done/).click();
    await expect
      .poll(async () => (await page.request.get('/api/export/data.json')).text())
      .toContain('I update the seat only if it is free and then I check the row count');
  });
}

test('a browser that cannot recognise speech after all says so, and offers it no more', async ({ page }) => {
  await page.addInitScript(slowRecogniser, 'service-not-allowed' as const);
  await page.goto('/practice/booking');
  await button(page, /^Speak/).click();
  await expect(refusal(page)).toContainText('cannot recognise speech');
  await expect(button(page, /^Speak/)).toBeHidden();
});
