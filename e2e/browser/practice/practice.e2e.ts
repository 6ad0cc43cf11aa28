// The template: its blanks, its verdict, and what is saved.

import { expect, type Locator, type Page } from '@playwright/test';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { templateOf } from '#lib/node/course/practice/templates.ts';
import { fillingOf } from '#lib/practice/template/template.ts';
import { pickGroup } from '../../support/answers/pick.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { fillTemplate, goOn, passTemplate, pickFlawed, verdictOn } from '../../support/site/template.ts';
import { test } from '../../support/test.ts';
import { attemptAddress, button, flawedRecall, open, paragraph, region } from './template.fixture.ts';
import { expectUnderThumb } from './thumb.fixture.ts';

test.use({ viewport: { width: 390, height: 664 } });

const missed = (page: Page): Locator => pickGroup(page).getByRole('listitem').filter({ hasText: 'Wrong.' });

test('it opens on the general form, and each flawed pick gets its case and counts', async ({ page }) => {
  await open(page, '/practice/redis-lock/build');
  await expect(paragraph(page)).toContainText(/I’d use open blank: which tool, because blank: why/);
  await pickFlawed(page, 'redis-lock', 'lock', 'local-mutex');
  await expect(missed(page)).toContainText('own process');
  await goOn(page);
  await fillTemplate(page, 'redis-lock', { from: 'because', until: 'safe-release' });
  for (const part of [page.locator('#blank'), pickGroup(page)]) await expect(part).toBeInViewport({ ratio: 1 });
  await pickFlawed(page, 'redis-lock', 'safe-release', 'exists');
  await expect(page.getByRole('figure').getByRole('link', { name: 'Open it in the playground' })).toBeVisible();
  await expect(missed(page)).toBeInViewport({ ratio: 1 });
  expect(await objectionsInBothThemes(page, { within: 'main' })).toEqual([]);
  await button(page, 'Continue').dblclick();
  await fillTemplate(page, 'redis-lock', { from: 'backoff' });
  await expect(verdictOn(page)).toContainText('8 of 10 right on the first try');
  await expect(verdictOn(page)).toBeInViewport({ ratio: 1 });
  await expect(paragraph(page).locator('mark')).toHaveCount(2);
  await expect(region(page, 'Your design')).toContainText('See it survive the faults');
  await expectUnderThumb(button(page, 'Say it from memory'));
  await allSent(page);
  await page.goto('/practice?help=words');
  await page.getByRole('link', { name: 'Template done' }).click();
  await expect(region(page, 'Your attempts').getByRole('listitem')).toHaveText([/^8 of 10 right on the first try/]);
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
  await expect(verdictOn(page)).toContainText('9 of 10');
  await button(page, 'Say it from memory').click();
  await page.getByLabel('Your answer').fill(flawedRecall);
  await button(page, 'Done').click();
  for (const part of [page.getByText(flawedRecall), paragraph(page)]) await expect(part).toBeVisible();
  await expect(page.getByRole('link', { name: 'Answer in your own words' })).toBeVisible();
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
