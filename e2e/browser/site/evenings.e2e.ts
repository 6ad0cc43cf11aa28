// Evenings until the interview, with a moved clock: a plan by touch on a phone in Los Angeles, over plain HTTP, and a
// first visit by keyboard alone in Berlin.

import { expect, type Page } from '@playwright/test';
import { chapters } from '#content/path.ts';
import { addDays, dateAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { storeLessonRead } from '#lib/node/server/lessons/reading.ts';
import { fullAnswer, storeAnswer } from '#lib/node/server/practice/answers.fixture.ts';
import { closeDatabase, setDatabase } from '#lib/node/store/database.ts';
import { openSqlite } from '#lib/node/store/sqlite/open.ts';
import { dayMs } from '#lib/time.ts';
import { stepsOfStory } from '../../support/first-minute.ts';
import { byEnter, byKeyboard, byTouch, type InputMethod } from '../../support/input-methods.ts';
import { collectErrors, hydrated } from '../../support/scripts.ts';
import { insecureHost } from '../../support/settings.ts';
import { replyOnce, replyToAll, verdict, verdictCard, verdictTitle } from '../../support/site/answer-verdict.ts';
import { finishConversation } from '../../support/site/conversation.ts';
import { type EveningSite, evening, learnerAt, openEveningSite } from '../../support/site/evening-site.ts';
import { button, doTonight } from '../../support/site/evening-steps.ts';
import { takeMinutes, watchScreensOf } from '../../support/site/screen-time.ts';
import { test } from '../../support/test.ts';

const minutes = 25;

let site: EveningSite;
test.beforeAll(async () => {
  site = await openEveningSite('evenings');
});
test.afterAll(() => site.close());
// The tests share the server's clock.
test.describe.configure({ mode: 'serial' });

/** From the first run on the home page to the plan's form. */
async function firstVisit(page: Page, press: InputMethod): Promise<void> {
  await page.goto('/');
  await expect(page.getByText('One seat, 47 tickets')).toBeVisible();
  for (const next of stepsOfStory) {
    await press(page, button(page, next));
  }
  await press(page, button(page, 'Keep them, and plan my evenings'));
  await expect(page.getByRole('heading', { level: 1, name: 'When is your interview?' })).toBeVisible();
}

const promisedBy = (step: string): number => Number(/(\d+) min/.exec(step)?.[1]);
const sumOf = (times: readonly number[]): number => times.reduce((sum, time) => sum + time, 0);

/** The first screen says what to do and how long it takes, and that fits the minutes of the plan. */
async function readTonight(page: Page, days: number): Promise<readonly string[]> {
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Tonight, \d+ minutes$/);
  await expect(page.getByText(new RegExp(`^${days} days? to your interview`))).toBeVisible();
  await expect(button(page, /^Start/)).toBeInViewport();
  const steps = await page.getByRole('main').locator('ol:not(.fence) > li').allInnerTexts();
  const total = sumOf(steps.map(promisedBy));
  expect(total).toBeLessThanOrEqual(minutes);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`Tonight, ${total} minutes`);
  return steps;
}

async function comeBack(page: Page, moment: number): Promise<void> {
  await site.moveTo(moment);
  await page.clock.setSystemTime(moment);
  await page.goto('/');
}

const openAnswer = (page: Page) => byTouch(page, page.locator('summary', { hasText: /Answer$/ }));
const title = (page: Page) => page.getByRole('heading', { level: 1 });

/** Does these steps, and compares their promised minutes with what their screens and the ending show. */
async function doInTime(page: Page, steps: readonly string[], press: InputMethod): Promise<readonly string[]> {
  const taken: number[] = [];
  await takeMinutes(page);
  const paths = await doTonight(page, press, async () => taken.push(await takeMinutes(page)));
  await expect(title(page)).toHaveText('Done for tonight');
  expect(taken).toHaveLength(steps.length);
  const ending = await takeMinutes(page);
  for (const [at, step] of steps.entries()) {
    expect.soft(taken[at], step).toBeLessThan(promisedBy(step) + 1);
    if (paths[at].startsWith('/lessons/')) expect.soft(taken[at], step).toBeGreaterThan(promisedBy(step) - 2);
  }
  expect.soft(sumOf(taken) + ending, steps.join()).toBeLessThan(sumOf(steps.map(promisedBy)) + 2);
  return paths;
}

/** Stores a reading and an answer for each of these chapters, one a day. The last day repeats the `again`. */
async function study(page: Page, studied: typeof chapters, from: number, again: string[] = []): Promise<void> {
  const { viewerId } = await page.evaluate(async () => (await fetch('/api/me')).json());
  setDatabase(() => openSqlite(site.file));
  for (const [day, { lesson, question }] of studied.entries()) {
    const time = from + day * dayMs;
    await storeLessonRead(viewerId, lesson, time);
    if (question) await storeAnswer(viewerId, question, time + 60_000);
  }
  for (const question of again) await storeAnswer(viewerId, question, from + (studied.length - 1) * dayMs + 120_000);
  await closeDatabase();
}

test('a newcomer plans and does the first evening with the keyboard alone', async ({ browser }) => {
  // Hundreds of presses, which may each be recorded in a trace.
  test.slow();
  const look = { timezoneId: 'Europe/Berlin', viewport: { width: 1280, height: 900 } };
  const now = evening(1, 21, 0, look.timezoneId);
  await site.moveTo(now);
  const page = await learnerAt(browser, site, now, look);
  await firstVisit(page, byKeyboard);
  await byKeyboard(page, button(page, /^Plan my evenings/));
  await readTonight(page, 21);
  await doTonight(page, byKeyboard);
  await expect(title(page)).toHaveText('Done for tonight');
  await expect(page.getByRole('region', { name: '1 of 12 chapters read' })).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('1 of 21 evenings done')).toBeVisible();
  await page.context().close();
});

test('a learner on a phone does four of fourteen evenings, and ends the plan', async ({ browser }) => {
  test.setTimeout(300_000);
  const timezoneId = 'America/Los_Angeles';
  const at = (day: number, hour: number, minute = 0) => evening(day, hour, minute, timezoneId);
  await site.moveTo(at(1, 21));
  const page = await learnerAt(browser, site, at(1, 21), {
    timezoneId,
    hasTouch: true,
    isMobile: true,
    baseURL: site.address.replace('localhost', insecureHost),
    viewport: { width: 390, height: 664 },
  });
  await watchScreensOf(page);
  const errors = collectErrors(page);
  await firstVisit(page, byTouch);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await page.getByLabel('Date', { exact: true }).fill(addDays(dateAt(at(1, 21), timezoneId), 14));
  await byTouch(page, button(page, /^Plan my evenings/));

  // whole-plan.test.ts lives every evening of many plans, and minutes.e2e.ts measures every chapter.
  const toSay = page.getByRole('region', { name: 'Say it like this' });
  await expect(page.getByText('One question is left out.')).toBeVisible();
  expect(await doInTime(page, await readTonight(page, 14), byTouch)).toEqual([
    '/review',
    '/lessons/seat-14a',
    '/practice/booking',
    '/lessons/in-process',
  ]);
  await expect(page.getByText('1 of 14 evenings done')).toBeVisible();
  await expect(toSay).toBeHidden();
  await openAnswer(page);
  await expect(toSay).toContainText('Your own words');
  await expect(toSay.getByText('Learn the underlined')).toBeHidden();
  const tomorrow = page.getByRole('region', { name: 'Tomorrow’s question' });
  await expect(tomorrow).toContainText(lessonBySlug(chapters[1].lesson)!.question);

  const useCases = chapters.findIndex(({ lesson }) => lesson === 'use-cases');
  await study(page, chapters.slice(1, useCases), at(2, 20));
  await comeBack(page, at(6, 20));
  expect(await doInTime(page, await readTonight(page, 9), byEnter)).toEqual([
    '/review',
    '/lessons/use-cases',
    '/practice/cron',
  ]);
  await openAnswer(page);
  await expect(toSay.getByText('Learn the underlined')).toBeVisible();

  await study(
    page,
    chapters.slice(useCases).filter(({ lesson }) => lesson !== 'scale'),
    at(7, 20),
    ['long-job', 'which-lock'],
  );
  await comeBack(page, at(13, 20));
  await expect(page.getByText('Welcome back.')).toBeVisible();
  const steps = await readTonight(page, 2);
  expect(steps.join()).toContain('Answer again');
  expect(await doInTime(page, steps, byTouch)).toEqual([
    '/review',
    '/practice/booking',
    '/practice/redis-lock',
    '/lessons/scale',
  ]);

  // It begins earlier than the one before, and yesterday's cards are due all the same.
  await comeBack(page, at(14, 19));
  expect(await doInTime(page, await readTonight(page, 1), byTouch)).toEqual([
    '/review',
    '/practice/which-lock/build',
    '/wizard',
    '/practice/mock',
  ]);
  await expect(page.getByText('4 evenings done')).toBeVisible();
  await byTouch(page, page.getByRole('link', { name: 'The whole plan' }));
  await expect(page.getByText('✓ Done')).toHaveCount(4);
  await page.goBack();
  await byTouch(page, page.getByRole('banner').getByRole('link', { name: 'Progress' }));
  await expect(page.getByRole('main')).toContainText('4 answers ready');
  const canSay = page.getByRole('region', { name: 'What you can say' });
  await expect(canSay.getByRole('link', { name: 'Sell each seat once' })).toContainText('Ready');
  await expect(page.getByRole('main')).not.toContainText(/\b0 of \d|on a later day, without/);

  await comeBack(page, at(15, 8));
  await expect(title(page)).toHaveText(/^This morning/);
  await expect(page.getByText('Recall 11 cards'), 'one mistake and ten cards').toBeVisible();
  const abilities = page.getByRole('region', { name: 'What you take into the interview' });
  const sections = page.getByRole('region', { name: 'Three things to look at' }).getByRole('link');
  await expect(abilities).toContainText('You can say how to');
  await expect(sections, 'the answers are folded').toHaveCount(0);
  expect(await doTonight(page, byTouch)).toEqual(['/review', '/cheat-sheet']);
  await expect(title(page)).toHaveText('Good luck');
  await expect(sections).toHaveCount(3);
  const onHome = await abilities.innerText();
  await page.goto('/progress');
  await expect(abilities).toHaveText(onHome, { useInnerText: true });
  await byTouch(page, sections.first());
  await expect(page).toHaveURL(/\/lessons\//);

  await comeBack(page, at(16, 20));
  await expect(title(page)).toHaveText('How did it go?');
  await byTouch(page, page.getByText('Well', { exact: true }));
  await byTouch(page, button(page, 'Stop here'));
  await expect(page.getByText('Well done. No cards are due')).toBeVisible();
  expect(await page.evaluate(async () => (await (await fetch('/api/me')).json()).due)).toBe(0);
  expect(errors).toEqual([]);
  await page.context().close();
});

test('a first try on a second day is ready with its last Yes, and not before', async ({ browser }) => {
  const look = { timezoneId: 'Europe/Berlin', viewport: { width: 390, height: 664 } };
  const at = (day: number) => evening(day, 20, 0, look.timezoneId);
  await site.moveTo(at(1));
  const page = await learnerAt(browser, site, at(1), look);
  const inProgress = page.getByRole('link', { name: questionById('which-lock').title }).last();
  async function answer(): Promise<void> {
    await page.goto('/practice/which-lock');
    await hydrated(page.getByRole('textbox'));
    await page.getByRole('textbox').fill(fullAnswer('which-lock'));
    await button(page, /^Done/).click();
    await finishConversation(page);
  }
  await answer();
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('Nearly ready');

  await comeBack(page, at(2));
  await answer();
  await replyOnce(page, 'yes');
  await expect(verdictCard(page)).toContainText('2 of 2');
  await expect(verdict(page)).not.toContainText('Ready', { useInnerText: true });
  await expect(page.locator('[data-saved=true]')).toBeVisible();
  await page.goto('/progress');
  await expect(inProgress).toContainText('confirm what you said');
  await inProgress.click();
  await expect(verdictCard(page)).toContainText('2 of 2');
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('Ready');
  await page.goto('/progress');
  await expect(inProgress).toContainText('Ready: you answered it on two days');
  await page.context().close();
});

test('with the interview tomorrow the form asks for the time, and gives that sitting', async ({ browser }) => {
  const look = { timezoneId: 'Europe/Berlin', viewport: { width: 390, height: 844 } };
  const now = evening(1, 18, 0, look.timezoneId);
  await site.moveTo(now);
  const page = await learnerAt(browser, site, now, look);
  await page.goto('/plan');
  await hydrated(button(page, /^Plan my evenings/));
  await page.getByLabel('Date', { exact: true }).fill(addDays(dateAt(now, look.timezoneId), 1));
  await page.getByRole('group', { name: 'How much time do you have?' }).getByText('2 h').click();
  await button(page, /^Plan my time/).click();
  await expect(title(page)).toHaveText(/^Tonight, (11\d|120) minutes$/);
  await expect(page.getByRole('main').locator('ol > li')).toContainText([/Read/, /Answer/, /Mock/, /misses/, /sheet/]);
  await page.context().close();
});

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
    await bar.getByRole('button').click();
    await page.waitForURL((url) => url.href !== here);
  }
  await expect(page.getByRole('heading', { level: 1, name: 'Done for tonight' })).toBeVisible();

  await page.goto('/plan');
  await expect(page.getByText('20 evenings'), 'tonight is over').toBeVisible();
  const date = page.getByLabel('Date', { exact: true });
  await date.fill((await date.getAttribute('min')) ?? '');
  await expect(page.getByRole('group', { name: 'How much time do you have?' })).toBeVisible();
  await expect(page.getByRole('heading', { name: '1 evening', exact: true }), 'a sitting begins now').toBeVisible();
  await expect(page.getByRole('main').getByRole('alert')).toHaveText('');

  await page.goto('/');
  await button(page, /^Do more, \d+ min/).click();
  await expect(bar).toContainText(/\d+ min left/);
  await expect(bar.getByRole('button', { name: /^Skip (cards|reading|answer)/ })).toBeVisible();
  await page.context().close();
});
