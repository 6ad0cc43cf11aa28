// The statistics of a learner who returns after a break, and their personal parameters.
import path from 'node:path';
import { expect } from '@playwright/test';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { forgetful, simulate } from '#lib/cards/stats/learner.fixture.ts';
import { PrismaClient } from '#lib/node/store/generated/client.ts';
import { storeReviews } from '#lib/node/store/reviews.fixture.ts';
import { dayMs } from '#lib/time.ts';
import { giveGrade, reveal } from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { data } from '../../support/settings.ts';
import { markRead, viewerOf } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, timezoneId: 'UTC' });

async function studyUntilTenDaysAgo(userId: string): Promise<void> {
  const db = new PrismaClient({ adapter: new PrismaBetterSqlite3({ url: `file:${path.join(data, 'site.db')}` }) });
  const log = simulate({ seed: 1, reviews: 1_000, truth: forgetful }, Date.now() - 10 * dayMs);
  await storeReviews(db, userId, log);
  await db.$disconnect();
}

test('a learner reads their statistics on a phone, fits parameters, reviews with them and goes back', async ({
  page,
}) => {
  const part = (name: string) => page.getByRole('region', { name });
  const parameters = part('Your schedule');
  async function press(name: string): Promise<void> {
    await hydrated(page.getByRole('button', { name }));
    await page.getByRole('button', { name }).press('Enter');
  }

  await markRead(page, ['seat-14a']);
  await page.goto('/review/deck');
  await page.getByRole('link', { name: 'Statistics' }).click();
  await expect(page.getByText('Review your first cards.')).toBeVisible();
  const viewerId = await viewerOf(page);
  await studyUntilTenDaysAgo(viewerId);

  await page.reload();
  await expect(page.getByRole('main').getByRole('link', { name: 'Progress' })).toHaveAttribute('href', '/progress');
  await expect(part('What you remember')).toContainText('below the goal of 90%');
  await expect(part('Your days')).toContainText('1,000 answers on');
  await page.getByText('All days as a table').click();
  await expect(part('Your days').getByRole('rowheader').first()).toBeVisible();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  await press('Fit to my memory');
  await expect(parameters).toContainText(/follow a personal schedule.*less error/);
  await page.goto('/review');
  await reveal(page);
  const sent = page.waitForRequest('**/api/reviews');
  await giveGrade(page, 'knew');
  const [, cardId] = /"cardId":"([^"]+)"/.exec((await sent).postData()!)!;
  await allSent(page);
  await page.goto(`/review/cards/${cardId}`);
  await expect(part('History').getByRole('row').nth(1)).toContainText(/Knew it\s*\d+ (day|month)/);

  await page.goto('/review/stats');
  await press('Go back to standard');
  await expect(parameters).toContainText('follow the standard schedule');
  await expect(page.getByRole('button', { name: 'Fit to my memory' })).toBeFocused();
  await part('Hardest cards').getByRole('link').first().click();
  await expect(part('History')).toContainText(/forgot it (once|twice|\d+ times)/);
});
