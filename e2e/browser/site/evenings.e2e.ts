// Evenings until the interview, with a moved clock: the first visit, the next evening half an hour earlier, and the
// first one after five missed evenings. Once by keyboard alone in Berlin, once by touch on a phone in Los Angeles, over
// plain HTTP.
import { expect, type Page } from '@playwright/test';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { insecureHost } from '../../playwright.config.ts';
import { stepsOfStory } from '../../support/first-minute.ts';
import { byKeyboard, byThumb, type Hand } from '../../support/hands.ts';
import { collectErrors } from '../../support/scripts.ts';
import { type EveningSite, evening, learnerAt, openEveningSite } from '../../support/site/evening-site.ts';
import { test } from '../../support/test.ts';

const port = Number(process.env.E2E_PORT ?? 3210) + 2;
/** How much longer than asked the plan may take: less than one step. */
const minutes = { asked: 25, most: 29 };

let site: EveningSite;
test.beforeAll(async () => {
  site = await openEveningSite('evenings', port);
});
test.afterAll(() => site.close());
// The tests share the server's clock.
test.describe.configure({ mode: 'serial' });

const button = (page: Page, name: RegExp | string) => page.getByRole('button', { name });

/** From the first run on the home page to a plan. */
async function firstVisit(page: Page, press: Hand): Promise<void> {
  await page.goto('/');
  await press(page, button(page, 'Run'));
  await expect(page.getByText('47 tickets sold')).toBeVisible();
  for (const next of stepsOfStory) {
    await press(page, button(page, next));
  }
  await press(page, button(page, 'Keep them, and plan tonight'));
  await expect(page.getByRole('heading', { level: 1, name: 'When is your interview?' })).toBeVisible();
  await press(page, button(page, /^Plan my evenings/));
}

/** The first screen says what to do and how long it takes, and that fits the minutes of the plan. */
async function readTonight(page: Page, days: number): Promise<readonly string[]> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Tonight, \d+ minutes$/);
  await expect(page.getByText(`${days} days to your interview.`)).toBeVisible();
  await expect(button(page, /^Start/)).toBeInViewport();
  const steps = await page.getByRole('main').locator('ol > li').allInnerTexts();
  const times = steps.map((text) => Number(/(\d+) min/.exec(text)?.[1]));
  const total = times.reduce((sum, time) => sum + time, 0);
  expect(steps.length).toBeGreaterThan(1);
  expect(total).toBeLessThanOrEqual(minutes.most);
  expect(total).toBeGreaterThan(minutes.asked / 2);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`Tonight, ${total} minutes`);
  return steps;
}

async function reviewCards(page: Page, press: Hand): Promise<void> {
  const grades = page.getByRole('group', { name: 'How well did you know it?' });
  const done = page.getByRole('heading', { name: 'Done for now.' });
  const ask = button(page, /^(Show answer|Check|I do not know)/).first();
  for (let cards = 0; cards < 80; cards += 1) {
    await expect(ask.or(done).or(grades).first()).toBeVisible();
    if (await done.isVisible()) return;
    if (press === byThumb) {
      // Away from Good: a test taps so fast that two taps at one place would be a double tap.
      await ask.tap({ position: { x: 4, y: 20 } });
      await grades.getByRole('button', { name: /^Good/ }).tap({ position: { x: 70, y: 20 } });
    } else {
      if (await page.getByRole('textbox').isVisible()) await press(page, ask);
      else await page.keyboard.press(' ');
      await expect(grades).toBeVisible();
      await page.keyboard.press('3');
    }
  }
  throw new Error('the cards of one evening do not end');
}

async function answerAloud(page: Page, press: Hand): Promise<void> {
  const question = page.url();
  const field = page.getByRole('textbox', { name: 'Your answer' });
  if (press === byThumb) await field.tap();
  await expect(field).toBeFocused();
  await page.keyboard.insertText(rubricOf(question.split('/').at(-1)!).points[0]!.reply);
  await press(page, button(page, /^Done/));
  await press(page, button(page, /^First follow-up/));
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  // The step's address leads back into the interview.
  await page.goto(question);
  await expect(page.getByRole('region', { name: 'Tonight' })).toContainText('Follow-up');
  await press(page, button(page, 'Skip to the strong answer'));
}

/** Does all of tonight's steps, with the session bar and the buttons to the next step. */
async function doTonight(page: Page, press: Hand): Promise<void> {
  await press(page, button(page, /^Start/));
  for (let steps = 0; steps < 8; steps += 1) {
    await page.waitForURL((url) => url.pathname !== '/');
    const { pathname } = new URL(page.url());
    await expect(page.getByRole('region', { name: 'Tonight' })).toContainText(/\d+ min left/);
    if (pathname === '/review') await reviewCards(page, press);
    if (pathname.startsWith('/practice/')) await answerAloud(page, press);
    const next = page.getByRole('main').getByRole('button', { name: /^(Next: |Finish the evening)/ });
    const isLast = /^Finish/.test((await next.first().textContent()) ?? '');
    const before = page.url();
    await press(page, next.first());
    await page.waitForURL((url) => url.href !== before);
    if (isLast) break;
  }
  await expect(page.getByRole('heading', { level: 1, name: 'Done for tonight' })).toBeVisible();
  await expect(page.getByText('You can now answer')).toBeVisible();
  await expect(page.getByText('Tomorrow', { exact: true })).toBeVisible();
}

async function comeBack(page: Page, moment: number): Promise<void> {
  await site.moveTo(moment);
  await page.clock.setSystemTime(moment);
  await page.goto('/');
}

const learners = [
  {
    title: 'with the keyboard alone, in Berlin',
    press: byKeyboard,
    look: { timezoneId: 'Europe/Berlin', viewport: { width: 1280, height: 900 } },
  },
  {
    title: 'with one thumb on a phone, in Los Angeles, on an origin that is not secure',
    press: byThumb,
    look: {
      baseURL: `http://${insecureHost}:${port}`,
      timezoneId: 'America/Los_Angeles',
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      isMobile: true,
    },
  },
];

for (const { title, press, look } of learners) {
  test(`a newcomer plans, does tonight’s steps, and comes back, ${title}`, async ({ browser }) => {
    test.setTimeout(240_000);
    const at = (days: number, hour: number, minute = 0) => evening(days, hour, minute, look.timezoneId);
    await site.moveTo(at(1, 21));
    const page = await learnerAt(browser, site, at(1, 21), look);
    const errors = collectErrors(page);
    await firstVisit(page, press);
    expect(await page.evaluate(() => isSecureContext)).toBe(press === byKeyboard);
    await readTonight(page, 21);
    await doTonight(page, press);

    // It is half an hour earlier than yesterday, but yesterday's cards are already due.
    await comeBack(page, at(2, 20, 30));
    expect((await readTonight(page, 20)).join()).toMatch(/Recall \d+ cards/);
    await doTonight(page, press);

    // After five missed evenings, the work has not piled up.
    await comeBack(page, at(8, 21));
    await readTonight(page, 14);
    expect(errors).toEqual([]);
    await page.context().close();
  });
}

test('without the network the place is kept, and a finished evening can continue', async ({ browser }) => {
  const look = { timezoneId: 'Europe/Berlin', viewport: { width: 390, height: 844 } };
  const now = evening(1, 21, 0, look.timezoneId);
  await site.moveTo(now);
  const page = await learnerAt(browser, site, now, look);
  await page.goto('/plan');
  await button(page, /^Plan my evenings/).click();
  await button(page, /^Start/).click();
  const bar = page.getByRole('region', { name: 'Tonight' });
  await expect(bar).toContainText(/\d+ min left/);
  const before = page.url();
  await page.context().setOffline(true);
  await bar.getByRole('button').click();
  await expect(bar).toContainText('No connection. Your place is saved.');
  expect(page.url()).toBe(before);
  await page.context().setOffline(false);
  await expect(bar).toContainText(/\d+ min left/);
  while (new URL(page.url()).pathname !== '/') {
    const here = page.url();
    // Real clicks this fast would count as double clicks.
    await expect(bar.getByRole('button')).toBeEnabled();
    await bar.getByRole('button').dispatchEvent('click');
    await page.waitForURL((url) => url.href !== here);
  }
  await expect(page.getByRole('heading', { level: 1, name: 'Done for tonight' })).toBeVisible();

  await page.goto('/plan');
  await expect(page.getByText('20 evenings'), 'tonight is over').toBeVisible();
  const date = page.getByLabel('Date', { exact: true });
  await date.fill((await date.getAttribute('min')) ?? '');
  await expect(page.getByText(/\d+ evenings?/), 'none is left before an interview today').toBeHidden();
  await expect(page.getByRole('main').getByRole('alert')).toHaveText('');

  await page.goto('/');
  await button(page, /^Do more, \d+ min/).click();
  await expect(bar).toContainText(/\d+ min left/);
  await expect(bar.getByRole('button', { name: /^Next step/ })).toBeVisible();
  await page.context().close();
});
