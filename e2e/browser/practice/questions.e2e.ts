// Practice's first screen, and the three degrees of help with every question.

import { expect, type Locator, type Page } from '@playwright/test';
import { pairs } from '#content/mock.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { helpHref } from '#lib/practice/help.ts';
import { factsOf } from '#lib/practice/mock/case.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { skimToEnd } from '../../support/lesson-page.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { replyToAll } from '../../support/site/answer-verdict.ts';
import { finishConversation, pickWay } from '../../support/site/conversation.ts';
import { markRead } from '../../support/site/given-work.ts';
import { passTemplate } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';
import { expectFieldInSight } from './thumb.fixture.ts';

test.use({ viewport: { width: 390, height: 844 } });

const smallPhone = { width: 390, height: 664 };
const link = (within: Locator | Page, name: RegExp | string): Locator => within.getByRole('link', { name });
const control = (page: Page): Locator => page.getByRole('navigation', { name: 'How to answer' });
const row = (page: Page, title: string): Locator => link(page.getByRole('listitem'), title);
const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 });

test('the first screen names the template, and help fades with each attempt', async ({ page }) => {
  await page.goto('/practice');
  for (const name of [/^Template/, /^Own words/, /^Mock/]) await expect(link(control(page), name)).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(5 * 844);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await expect(link(page, 'Start with the template')).toBeInViewport({ ratio: 1 });
  await link(page, 'Start with the template').click();
  await expect(page).toHaveURL('/practice/which-lock/build');
  await hydrated(page.locator('#step'));
  expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('draft')))).toEqual([]);
  await passTemplate(page, 'which-lock');
  await allSent(page);

  await link(page, 'Own words').click();
  await expect(page).toHaveURL('/practice/which-lock');
  const points = rubricOf('which-lock').points.slice(0, 4);
  for (const [said, way, main] of [
    [points.slice(0, 1), 'flawed', 'Answer in your own words'],
    [points, 'right', 'Start the mock'],
  ] as const) {
    await hydrated(page.getByLabel('Your answer'));
    await page.getByLabel('Your answer').fill(said.map(({ reply }) => reply).join(' '));
    await page.getByRole('button', { name: /^Done/ }).click();
    await finishConversation(page, undefined, 'findings');
    await pickWay(page, way);
    await finishConversation(page);
    await page.goto('/practice');
    await link(page, main).click();
  }
  await expect(page).toHaveURL('/practice/mock');
});

test('reading and other answers do not take the classic template away, and filling it does', async ({ page }) => {
  await markRead(page, ['seat-14a', 'trade-offs']);
  await page.goto('/practice/cron/build');
  await passTemplate(page, 'cron');
  await allSent(page);
  await page.goto('/practice');
  await link(page, 'Start with the template').click();
  await expect(page).toHaveURL('/practice/which-lock/build');
  await passTemplate(page, 'which-lock');
  await allSent(page);
  await page.goto('/practice');
  await expect(link(page, 'Answer in your own words')).toHaveAttribute('href', '/practice/which-lock');
});

test('one control sets how every question opens, without the server, and Back keeps it', async ({ page, context }) => {
  await page.goto('/practice');
  await hydrated(link(control(page), 'Mock'));
  await expect(page.getByRole('main').getByRole('heading', { level: 2 })).toHaveCount(1 + 4);
  await context.setOffline(true);
  for (const [name, help] of [
    ['Mock interview', 'mock'],
    ['Template', 'template'],
    ['Own words', 'words'],
  ] as const) {
    await link(control(page), name).press('Enter');
    await expect(control(page).locator('[aria-current]')).toHaveText(name);
    const hrefs = await page.locator('main li a').evaluateAll((all) => all.map((one) => one.getAttribute('href')));
    expect(hrefs.sort()).toEqual(
      allQuestions()
        .map(({ id }) => helpHref(id, help))
        .sort(),
    );
  }
  await context.setOffline(false);
  await row(page, 'Sell each seat once').click();
  await expect(page).toHaveURL('/practice/booking');
  await page.goBack();
  await expect(link(page, 'Answer in your own words')).toBeVisible();
});

test('the choice lasts through an answer, and then offers another question', async ({ page }) => {
  await page.goto('/practice');
  await hydrated(link(control(page), 'Own words'));
  await link(control(page), 'Own words').click();
  await link(page, 'Answer in your own words').click();
  await expect(page).toHaveURL('/practice/which-lock');
  const replies = rubricOf('which-lock').points.map(({ reply }) => reply);
  await page.getByLabel('Your answer').fill(replies.join(' '));
  await page.getByRole('button', { name: /^Done/ }).click();
  await finishConversation(page);
  await replyToAll(page, 'yes');
  await allSent(page);
  await link(page, /^Back to Practice/).click();
  await expect(link(page, 'Answer in your own words')).toHaveAttribute('href', /^\/practice\/(?!which-lock)[\w-]+$/);
  await link(control(page), 'Template').click();
  await expect(link(page, 'Start with the template')).toHaveAttribute('href', '/practice/which-lock/build');
});

test('a question has no mark until it is tried, and goes on where it was left', async ({ page }) => {
  const { id, title } = allQuestions()[0]!;
  async function follow(state: string): Promise<void> {
    await page.goto('/practice?help=words');
    await expect(row(page, title)).toHaveText(`${title} ${state}`);
    await row(page, title).click();
  }
  await follow('');
  await expect(page).toHaveURL(`/practice/${id}`);
  await hydrated(page.getByLabel('Your answer'));
  await page.getByLabel('Your answer').fill(rubricOf(id).points[0]!.reply);
  await page.getByRole('button', { name: /^Done/ }).click();
  await page.waitForURL(`/practice/${id}/*`);
  const attempt = page.url();
  await follow('Not finished');
  await expect(page).toHaveURL(attempt);
  await finishConversation(page, undefined, 'findings');
  await pickWay(page, 'flawed');
  await finishConversation(page);
  await allSent(page);
  await follow('Needs a fix');
  await expect(page).toHaveURL(`/practice/${id}`);
});

test('every question has a page for the template, for own words and for a mock', async ({ request }) => {
  for (const { id } of allQuestions())
    for (const address of [`${id}/build`, id, `mock?question=${id}`])
      expect(await (await request.get(`/practice/${address}`)).text(), address).toMatch(/<main.*<h1.*<form/s);
});

test('a small phone shows the whole field and its button, for every question and its first follow-up', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize(smallPhone);
  const aloud = page.getByRole('button', { name: 'I said it aloud' });
  for (const { id } of allQuestions()) {
    await page.goto(`/practice/${id}`);
    await hydrated(aloud);
    await expectFieldInSight(page);
    await aloud.click();
    await hydrated(page.getByLabel('Your reply'));
    await expectFieldInSight(page);
  }
});

// lib/node/server/practice/mock-cases.test.ts checks the case of every question.
for (const { id, title, asks } of [allQuestions()[0], allQuestions().at(-1)]) {
  test(`${id} opens in the template, in own words and as a mock with its own facts`, async ({ page }) => {
    const open = (help: string): Promise<void> => link(page, help).press('Enter');
    await page.goto('/practice');
    await row(page, title).click();
    await expect(page).toHaveTitle(new RegExp(title));
    await open('Own words');
    await expect(heading(page)).toHaveText(asks);
    await open('Mock');
    const question = page.getByRole('textbox', { name: 'Your question' });
    await hydrated(question);
    await question.fill('What exactly goes wrong?');
    await page.getByRole('button', { name: /^Ask/ }).click();
    const own = pairs.flatMap((pair) =>
      pair.cases.filter((one) => one.question === id).map((one) => factsOf(pair, one)),
    );
    expect(own.map(({ what }) => what)).toContain(
      await page.getByRole('list', { name: 'Your questions' }).locator('p').last().innerText(),
    );
  });
}

test('the first evening’s answer has sentence starters, and no link that leads off the evening', async ({ page }) => {
  const starters = page.getByRole('list', { name: 'Sentence starters' }).getByRole('listitem');
  await page.goto('/practice/booking');
  await expect(starters).toHaveCount(0);
  await page.goto('/plan');
  await page.getByRole('button', { name: /^Plan my evenings/ }).click();
  await page.getByRole('button', { name: /^Start/ }).click();
  await page.waitForURL('**/lessons/**');
  await skimToEnd(page);
  await page.getByRole('button', { name: /^Next:/ }).press('Enter');
  await page.waitForURL('**/practice/booking');
  await expect(starters).toHaveCount(3);
  await expect(link(page, /Mock|Own words/)).toHaveCount(0);
  await page.setViewportSize(smallPhone);
  await expectFieldInSight(page);
});
