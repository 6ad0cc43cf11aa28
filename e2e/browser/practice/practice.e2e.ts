// The template: its blanks, its verdict, the answer from memory, and what is saved.

import { expect, type Locator, type Page } from '@playwright/test';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { fillingOf } from '#lib/practice/template/template.ts';
import { pickGroup } from '../../support/answers/pick.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import {
  expectFirstScreen,
  expectNeed,
  replyOnce,
  replyToAll,
  verdict,
  verdictCard,
  verdictTitle,
} from '../../support/site/answer-verdict.ts';
import { fillTemplate, goOn, passTemplate, pickFlawed, verdictOn } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

test.use({ viewport: { width: 390, height: 664 } });

const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
const paragraph = (page: Page): Locator => region(page, 'Your design in words');
const button = (page: Page, name: string): Locator => page.getByRole('button', { name });
const missed = (page: Page): Locator => pickGroup(page).getByRole('listitem').filter({ hasText: 'Wrong.' });
const ownWords = (page: Page): Locator => verdictCard(page).locator('[data-own-words]');
const attemptAddress = /\/practice\/redis-lock\/[0-9a-f-]{36}/;
const flawedRecall = 'To release the lock, I compare my value after a GET, and then send a plain <b>DEL</b>.';

const epoch = questionById('leader').points.find(({ id }) => id === 'epoch-check');
const spoken = {
  address:
    '/practice/leader/build?lock=etcd&because=correctness&ttl=15&heartbeat=5&lease-timing=lease&step-down=before-expiry' +
    '&split-brain=can-overlap&epoch-check=refuses-lower&epoch-first=seal&hand-over=finish-first',
  text:
    "so i'd go with etcd since it's consensus backed and i care about being right here fifteen second lease keep alive " +
    'every five if the leader dies somebody else picks it up you can still get two leaders after a gc pause so each one ' +
    'gets a number that only goes up and the store throws away anything with an older number',
};

async function sayFromMemory(page: Page, start: string, text: string): Promise<void> {
  await hydrated(button(page, start));
  await button(page, start).click();
  await expect(page.getByLabel('Your answer')).toHaveValue('');
  await page.getByLabel('Your answer').fill(text);
  await button(page, 'Done').click();
}

/** Says Yes to each part before the one with this topic. */
async function confirmUntil(page: Page, topic: string): Promise<void> {
  await expectNeed(page, 'ask');
  while (!(await verdictTitle(page).innerText()).includes(topic)) await replyOnce(page, 'yes');
}

async function expectFlawQuoted(page: Page): Promise<void> {
  await confirmUntil(page, 'how a worker releases');
  await expect(ownWords(page)).toHaveText(flawedRecall);
  await page.getByText('All that you said').click();
  await expect(page.locator('details[open]').getByText(flawedRecall)).toBeVisible();
}

async function expectDictationQuoted(page: Page): Promise<void> {
  await confirmUntil(page, epoch.topic);
  await expect(ownWords(page)).toContainText('an older number');
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await hydrated(page.locator('#step'));
}

test('it opens on the general form, and each flawed pick gets its case and counts', async ({ page }) => {
  await open(page, '/practice/redis-lock/build');
  await expect(paragraph(page)).toContainText(/I’d use open blank: which tool, because blank: why/);
  await pickFlawed(page, 'redis-lock', 'lock', 'local-mutex');
  await expect(missed(page)).toContainText('own process');
  await goOn(page);
  await fillTemplate(page, 'redis-lock', { from: 'because', until: 'safe-release' });
  for (const part of [page.locator('#blank'), pickGroup(page)]) await expect(part).toBeInViewport({ ratio: 1 });
  await pickFlawed(page, 'redis-lock', 'safe-release', 'exists');
  await expect(page.getByRole('figure').getByRole('link', { name: 'Full demo' })).toBeVisible();
  await expect(missed(page)).toBeInViewport({ ratio: 1 });
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await button(page, 'Continue').dblclick();
  await fillTemplate(page, 'redis-lock', { from: 'backoff' });
  await expect(verdictOn(page)).toContainText('7 of 9 right on the first try');
  await expect(verdictOn(page)).toBeInViewport({ ratio: 1 });
  await expect(paragraph(page).locator('mark')).toHaveCount(2);
  await expect(region(page, 'Your design')).toContainText('See it survive the faults');
  await expectUnderThumb(button(page, 'Say it from memory'));
  await allSent(page);
  await page.goto('/practice?help=words');
  await page.getByRole('link', { name: 'Template done' }).click();
  await expect(region(page, 'Your attempts').getByRole('listitem')).toHaveText([/^7 of 9 right on the first try/]);
});

test('the answer from memory outlasts a reload, and ends on a verdict that quotes it', async ({ page }) => {
  await open(page, '/practice/redis-lock/build?lock=redis');
  await passTemplate(page, 'redis-lock');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Your answer')).toBeFocused();
  await expect(paragraph(page)).toBeHidden();
  await page.getByText('Show the answer that you built').click();
  await expect(paragraph(page)).toBeVisible();
  await page.getByLabel('Your answer').fill(flawedRecall);
  await expect(page).toHaveURL(attemptAddress);
  await page.reload();
  await expect(page.getByLabel('Your answer')).toHaveValue(flawedRecall);
  await button(page, 'Done').click();
  await expectFlawQuoted(page);
  await expect(verdict(page)).toContainText('We cannot judge your words, so you check them.');
  await expect(verdictOn(page)).toHaveCount(0);
  await page.getByText('The answer that you built').click();
  await expect(paragraph(page)).toBeVisible();
  await replyOnce(page, 'no');
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText(/add how a worker releases/i);
  await expectFirstScreen(page);
  await expectUnderThumb(button(page, 'Say it again'));
  await expect(page.getByRole('link', { name: 'Leave' })).toBeInViewport({ ratio: 1 });
});

test('a dictated answer from memory is shown with its words, also after a reload and a second try', async ({
  page,
}) => {
  const again = 'Every write carries a fencing token, and the store refuses a lower one in the same atomic step.';
  const added = verdict(page).getByRole('listitem').filter({ hasText: 'Added this time' });
  await open(page, spoken.address);
  await sayFromMemory(page, 'Say it from memory', spoken.text);
  await expectDictationQuoted(page);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await page.reload();
  await expectDictationQuoted(page);
  await replyOnce(page, 'no');
  await expect(verdict(page)).toContainText('Check your own answer: part 4 of 4');
  await replyOnce(page, 'yes');
  await page.reload();
  await expect(verdictTitle(page)).toHaveText(`Add ${epoch.topic}.`);
  await expect(verdict(page)).toContainText('You confirmed 3 of 4 parts.');

  await sayFromMemory(page, 'Say it again', again);
  await confirmUntil(page, epoch.topic);
  await expect(ownWords(page)).toHaveText(again);
  await expect(verdict(page)).not.toContainText(/You confirmed|two leaders/, { useInnerText: true });
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('You confirmed all four parts.');
  await expect(added).toContainText([again]);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await expect(page.locator('a[data-enter]', { hasText: 'Answer without help' })).toHaveAttribute(
    'href',
    spoken.address.replace(/\/build.*/, ''),
  );
  await page.reload();
  await expect(verdictTitle(page)).toHaveText('You confirmed all four parts.');
  await expect(added).toContainText([again]);

  // A Yes is for its own words, also if a reload comes between the tries.
  await button(page, 'Say it again').click();
  await page.getByLabel('Your answer').fill(spoken.text);
  await page.reload();
  await expect(page.getByLabel('Your answer')).toHaveValue(spoken.text);
  await button(page, 'Done').click();
  await expectDictationQuoted(page);
  await expect(verdict(page)).not.toContainText('You confirmed');
});

test('on a slow line, a reload asks no question that has its reply', async ({ page }) => {
  await open(page, spoken.address);
  await sayFromMemory(page, 'Say it from memory', spoken.text);
  await expectDictationQuoted(page);
  const release = await holdScripts(page);
  await page.reload({ waitUntil: 'commit' });
  await expect(page.locator('#step').getByText('Loading your result…')).toBeVisible();
  await expect(button(page, 'Fill the template again')).not.toBeInViewport();
  await expect(verdict(page)).toHaveCount(0);
  const firstQuestion = page.waitForFunction(() => {
    const shown = document.querySelector('[data-verdict] h2');
    return shown?.checkVisibility() && shown.textContent;
  });
  release();
  expect(await (await firstQuestion).jsonValue()).toBe(`Did you say ${epoch.topic}?`);
  await expect(verdictTitle(page)).toBeFocused();
});

test('the tries outlast Leave and Back, and the check asks again about each sentence that has changed', async ({
  page,
}) => {
  const { points } = questionById('leader');
  const first = points.map(({ reply }) => reply).join(' ');
  const second = first.replace(/\. /g, ', I think. ');
  const token = 'Every write carries a fencing token, and the store refuses a lower one in the same atomic step.';
  async function leave(): Promise<void> {
    await page.getByRole('link', { name: 'Leave' }).click();
    await expect(page).toHaveURL('/practice');
  }
  async function missOnlyEpoch(): Promise<void> {
    await confirmUntil(page, epoch.topic);
    await replyOnce(page, 'no');
    await replyToAll(page, 'yes');
  }

  await open(page, spoken.address);
  await sayFromMemory(page, 'Say it from memory', first);
  await missOnlyEpoch();
  await leave();
  await page.goBack();
  await expect(verdictTitle(page)).toHaveText(`Add ${epoch.topic}.`);

  await sayFromMemory(page, 'Say it again', second);
  // This try has changed the sentences that had their Yes.
  await expect(verdict(page)).toContainText('part 1 of 4');
  await missOnlyEpoch();
  await leave();
  await page.goBack();
  await expect(verdictTitle(page)).toHaveText(`Add ${epoch.topic}.`);

  await button(page, 'Say it again').click();
  await expect(page.getByRole('listitem').filter({ hasText: 'missed last time' })).toContainText([epoch.label]);
  await page.getByLabel('Your answer').fill(`${second} ${token}`);
  await leave();
  await open(page, '/practice/leader/build');
  await expect(page.getByLabel('Your answer')).toHaveValue(`${second} ${token}`);
  await button(page, 'Done').click();
  await expect(verdictTitle(page)).toHaveText(`Did you say ${epoch.topic}?`);
  await replyOnce(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('You confirmed all four parts.');
});

test('the check ends on a list of all parts, where a Yes can be taken back', async ({ page }) => {
  await open(page, spoken.address);
  await sayFromMemory(page, 'Say it from memory', spoken.text);
  await expectNeed(page, 'ask');
  await replyToAll(page, 'yes');
  await expect(verdictTitle(page)).toHaveText('You confirmed all four parts.');
  await expect(verdict(page).locator('[data-state=right]')).toHaveCount(0);
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await page.getByRole('list', { name: 'The parts of a full answer' }).getByText(epoch.label).click();
  await button(page, 'Check again').click();
  await expect(verdictTitle(page)).toHaveText(`Did you say ${epoch.topic}?`);
  await expect(verdictTitle(page)).toBeFocused();
});

test('an answer from memory that is said offline gets its verdict when the network returns', async ({
  page,
  context,
}) => {
  await open(page, spoken.address);
  await context.setOffline(true);
  await sayFromMemory(page, 'Say it from memory', spoken.text);
  await expect(page.getByText('Your result comes once the server has your words.')).toBeVisible();
  await expect(page.getByText(spoken.text)).toBeVisible();
  await expect(paragraph(page)).toBeVisible();
  await context.setOffline(false);
  await expectDictationQuoted(page);
  await page.reload();
  await expectDictationQuoted(page);
});

test('the keyboard alone fills a template', async ({ page }) => {
  await open(page, '/practice/rate-limit/build');
  for (const { blank, options } of fillingOf(templateOf(questionById('rate-limit'), 'senior'), {}).asked) {
    if (blank.name !== 'lock') await expect(page.getByRole('heading', { name: blank.cue.asks })).toBeFocused();
    await page.keyboard.press(String(options.indexOf(blank.right) + 1));
    await expect(pickGroup(page)).toContainText('Right.');
    await page.keyboard.press('Enter');
  }
  await expect(verdictOn(page)).toBeFocused();
});

test('after a flawed tool, the answer goes on with any tool that works', async ({ page }) => {
  await open(page, '/practice/leader/build?lock=half-vote');
  await page.getByRole('button', { name: /^Use it instead.*ZooKeeper/ }).click();
  await expect(paragraph(page).locator('mark')).toContainText('znodes in ZooKeeper');
  await expect(page.getByText(/^2 of \d+$/)).toBeVisible();
});

test('choices survive a reload, and a template that is finished offline is saved later', async ({ page, context }) => {
  await open(page, '/practice/transfer/build');
  await fillTemplate(page, 'transfer', { until: 'lock-order' });
  await page.reload();
  await expect(paragraph(page)).toContainText('row locks in PostgreSQL');
  await context.setOffline(true);
  await fillTemplate(page, 'transfer', { from: 'lock-order' });
  await expect(verdictOn(page)).toContainText(/^(\d+) of \1 right/);
  await page.close();
  await context.setOffline(false);
  const later = await context.newPage();
  await later.goto('/practice?help=words');
  await allSent(later);
  await later.reload();
  await later.getByRole('link', { name: 'Template done' }).click();
  await expect(region(later, 'Your attempts').getByRole('listitem')).toHaveCount(1);
});

test('the template works without script, and only its owner sees the attempt', async ({ page: other, browser }) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto('/practice/redis-lock/build');
  await fillTemplate(page, 'redis-lock', { until: 'ttl' });
  await pickFlawed(page, 'redis-lock', 'ttl', '3600');
  await expect(missed(page)).toContainText('blocks its report');
  await goOn(page);
  await fillTemplate(page, 'redis-lock', { from: 'heartbeat' });
  await expect(verdictOn(page)).toContainText('8 of 9');
  await button(page, 'Say it from memory').click();
  await page.getByLabel('Your answer').fill(flawedRecall);
  await button(page, 'Done').click();
  for (const part of [page.getByText(flawedRecall), paragraph(page)]) await expect(part).toBeVisible();
  await expect(page.getByRole('link', { name: 'Answer without help' })).toBeVisible();
  await expect(page).toHaveURL(attemptAddress);
  await open(other, '/practice/redis-lock/build');
  await passTemplate(other, 'redis-lock');
  await allSent(other);
  expect((await other.goto(page.url()))?.status()).toBe(404);
});

test('an older draft and an older address keep their lock, numbers and words', async ({ page }) => {
  await page.addInitScript(() => {
    const typed = { lock: 'k8s-lease', reason: 'we <b>run</b> it', ttl: '15', heartbeat: '' };
    localStorage.setItem('fencepost.draft.leader', JSON.stringify({ id: 'any', typed, seconds: 9 }));
  });
  await page.goto('/practice/leader/build');
  await expect(page.getByText('not checked')).toContainText('a Kubernetes Lease · a TTL of 15 s · we <b>run</b> it');
  await page.goto('/practice/booking?lock=etcd&ttl=15&heartbeat=5&fencing=seal&reason=because%20of%20the%20token');
  await expect(page.getByText('not checked')).toContainText(/an etcd lock.*15 s.*every 5 s.*because of the token/);
  await expect(missed(page)).toHaveCount(0);
});
