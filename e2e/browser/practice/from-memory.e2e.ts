// A template's answer from memory, and the learner's own check of it.

import { expect, type Locator, type Page } from '@playwright/test';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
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
import { passTemplate, verdictOn } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';
import { attemptAddress, button, flawedRecall, open, paragraph } from './template.fixture.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

test.use({ viewport: { width: 390, height: 664 } });

const ownWords = (page: Page): Locator => verdictCard(page).locator('[data-own-words]');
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
  await expect(verdict(page)).toContainText('Check your own answer 4 of 4');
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
  await expect(page.locator('a[data-enter]', { hasText: 'Answer in your own words' })).toHaveAttribute(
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
  await expect(verdict(page)).toContainText('Check your new answer 1 of 4');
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
  await page.getByRole('list', { name: 'Parts of the answer' }).getByText(epoch.label).click();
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
