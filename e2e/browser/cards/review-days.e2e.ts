// The review over hours and days, with a moved clock: when a card is due, how many are new, and what happens after ten
// days away.
import { type Browser, expect, type Page } from '@playwright/test';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { dayMs } from '#lib/time.ts';
import { expectLeft, gradeCard, gradeCards, reveal } from '../../support/answers/card.ts';
import { allSent } from '../../support/outbox.ts';
import { hydrated } from '../../support/scripts.ts';
import { type EveningSite, evening, learnerAt, openEveningSite } from '../../support/site/evening-site.ts';
import { cardTables, sessionCookie, storeLearner, type Tables } from '../../support/site/stored-learner.ts';
import { gradesOf, startDeck } from '../../support/site/stored-work.fixture.ts';
import { test } from '../../support/test.ts';

const zone = 'America/Los_Angeles';
const at = (day: number, hour: number, minute = 0): number => evening(day, hour, minute, zone);
const ids = allCards().flatMap(({ id, value }) => (value === undefined ? [id] : []));
const allRead = { LessonRead: allLessons().map(({ slug }) => ({ slug, at: new Date() })) };
const withLog = (count: number, event: CardEvent): Tables => cardTables(ids.slice(0, count).map((id) => [id, [event]]));
const kept = (count: number): Tables => withLog(count, { id: '', seen: 0, kind: 'bring', at: at(-1, 12) });
const backlog = { ...allRead, ...withLog(227, { id: '', seen: 0, kind: 'grade', grade: 4, at: at(-20, 21) }) };

let site: EveningSite;
test.beforeAll(async () => {
  site = await openEveningSite('review-days');
});
test.afterAll(() => site.close());
// The tests share the server's clock.
test.describe.configure({ mode: 'default' });

async function reviewAt(page: Page, moment: number): Promise<void> {
  if (page.url() !== 'about:blank') await allSent(page);
  await site.moveTo(moment);
  await page.clock.setSystemTime(moment);
  await page.goto('/review');
  await hydrated(page.getByRole('heading', { level: 1 }));
}

async function learnerWith(browser: Browser, tables: Tables, moment: number): Promise<Page> {
  const { token } = await storeLearner(site.file, tables);
  const page = await learnerAt(browser, site, moment, { timezoneId: zone });
  const cookies = Object.entries({ [sessionCookie]: token, 'fencepost-zone': zone });
  await page.context().addCookies(cookies.map(([name, value]) => ({ name, value, url: site.address })));
  await reviewAt(page, moment);
  return page;
}

async function know(page: Page, cards: number): Promise<void> {
  for (let card = 0; card < cards; card += 1) await page.keyboard.type('  ');
}

const shows = (page: Page, text: string | RegExp): Promise<void> => expect(page.getByRole('main')).toContainText(text);
const headerCounts = (page: Page, count: number): Promise<void> =>
  expect(page.getByRole('navigation', { name: 'Main' })).toContainText(`, ${count} due`);

test('a card learned at 21:00 is due from the morning of its day', async ({ browser }) => {
  const page = await learnerWith(browser, kept(1), at(1, 21));
  await gradeCard(page, 'knew');
  await shows(page, 'Your next cards come back tomorrow.');
  await reviewAt(page, at(1, 23));
  await shows(page, 'The essentialsCard 1 of 8');
  await reviewAt(page, at(2, 8));
  await expectLeft(page, 1);
  await page.context().close();
});

test('a day has twenty new cards, and the next twenty are there in the morning', async ({ browser }) => {
  const page = await learnerWith(browser, allRead, at(1, 6, 30));
  await know(page, 19);
  await reviewAt(page, at(1, 22, 45));
  await expectLeft(page, 1);
  await know(page, 1);
  await shows(page, 'Your next cards come back tomorrow.');
  await reviewAt(page, at(2, 6, 5));
  // Yesterday's twenty come back beside them.
  await expectLeft(page, 20 + 20);
  await page.context().close();
});

test('a backlog comes as one evening’s share, which ends, and no page shows the pile', async ({ browser }) => {
  const page = await learnerWith(browser, backlog, at(1, 20));
  await expectLeft(page, 75);
  await headerCounts(page, 75);
  for (const address of ['/', '/progress', '/review/deck']) {
    const html = await (await page.request.get(address)).text();
    const text = html.replaceAll(/<script.*?<\/script>|<!-- -->/gs, '').replaceAll(/<[^>]*>/g, ' ');
    if (address !== '/progress') expect(text, address).toMatch(/\b75\b/);
    expect(text, address).not.toMatch(/\b227\s+(cards|due)/);
  }
  await know(page, 75);
  await shows(page, 'The rest is spread over the next evenings.');
  await reviewAt(page, at(1, 22));
  await expectLeft(page, 0);
  await page.getByRole('link', { name: '8 more cards' }).click();
  await expectLeft(page, 8);
  await reviewAt(page, at(2, 20));
  await expectLeft(page, 75);
  await page.context().close();
});

test('an end screen left open for days shows the cards that became due, and counts them', async ({ browser }) => {
  await site.moveTo(Date.now());
  const page = await learnerAt(browser, site, Date.now(), { timezoneId: 'UTC' });
  await page.goto('/review');
  await gradeCard(page, 'knew');
  await page.keyboard.type('sssssss');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText('Done for now.');
  await allSent(page);
  const later = evening(3, 20, 0, 'UTC');
  await site.moveTo(later);
  await page.clock.fastForward(later - Date.now());
  await expectLeft(page, 1);
  await reveal(page);
  await page.context().close();
});

test('the home page sends the grades of a closed tab three days later, with the time they were given', async ({
  browser,
}) => {
  await site.moveTo(Date.now());
  const context = await browser.newContext({ baseURL: site.address, timezoneId: 'UTC' });
  const page = await context.newPage();
  const userId = await startDeck(page);
  await context.setOffline(true);
  await gradeCards(page, 4, 'knew');
  // The graded cards are due again by then, so only this one changes the count.
  await page.keyboard.press('s');
  await expect(page.getByRole('button', { name: /^Undo setting aside/ })).toBeVisible();
  await page.close();
  await site.moveTo(Date.now() + 3 * dayMs);
  await context.setOffline(false);
  const home = await context.newPage();
  await home.goto('/');
  await expect(home.getByRole('link', { name: /Cards.*7 due/ })).toBeVisible();
  await expect(home.getByRole('main')).toContainText('7 cards');
  const grades = await gradesOf(userId, site.file);
  expect(grades.map(({ at }) => Math.abs(at.getTime() - Date.now()) < dayMs / 24)).toEqual(Array(4).fill(true));
  await context.close();
});
