// A reader of a lesson's page knows where they are, and can read its tables on a phone.
import { expect, type Page, type Route } from '@playwright/test';
import { standaloneChapters } from '#content/path.ts';
import { allSent } from '../../support/outbox.ts';
import { holdScripts, hydrated } from '../../support/scripts.ts';
import { markRead } from '../../support/site/given-work.ts';
import { test } from '../../support/test.ts';

const contentsOn = (page: Page) => page.getByRole('navigation', { name: 'Contents' });

/** Only the script that keeps a reader's place has these words. */
const placeScript = '.blocks[data-screens]';
const placeRequest = /api\/drafts\?from=place/;
const placesIn = (page: Page) =>
  page.evaluate(() =>
    Object.entries(localStorage).flatMap(
      ([key, row]) => (key.includes('place.trade-offs') && JSON.parse(row).value) || [],
    ),
  );

test('a laptop keeps the contents beside the text and the demo, and marks the section', async ({ page }) => {
  await page.goto('/lessons/use-cases');
  const list = contentsOn(page).getByRole('list');
  const marked = list.locator('[aria-current]');
  await expect(marked).toHaveText('In 30 seconds');
  await page.getByRole('link', { name: /^Break it yourself/ }).click();
  await expect(marked).toHaveText(/^Cron jobs/);
  await expect(list).toBeInViewport({ ratio: 1 });
  const [contents, demo] = await Promise.all([list.boundingBox(), page.locator('#demo').boundingBox()]);
  expect(contents.x + contents.width).toBeLessThan(demo.x);
  expect(demo.x + demo.width).toBeLessThan(page.viewportSize().width);
  await list.getByRole('link').last().press('Enter');
  await expect(marked).toHaveText('Check yourself');
  await expect(marked).toBeInViewport();
});

test('a visitor who reads for over a minute can continue from home, and one who skims stays unknown', async ({
  page,
}) => {
  const me = async () => (await page.request.get('/api/me')).json();
  await page.clock.install();
  // On a slow line, they scroll before the script that keeps their place has come.
  const letScriptCome = await holdScripts(page, placeScript);
  await page.goto('/lessons/trade-offs');
  async function readAt(name: string): Promise<void> {
    await page.keyboard.press('Shift');
    await page.getByRole('heading', { name }).evaluate((heading) => heading.scrollIntoView());
    await expect(contentsOn(page).locator('[aria-current]')).toHaveText(name);
    await page.clock.runFor(3000);
  }
  await readAt('The holder crashes');
  letScriptCome();
  await expect.poll(() => placesIn(page)).toHaveLength(1);
  await page.unrouteAll({ behavior: 'wait' });
  expect((await me()).who).toBeNull();
  await page.clock.fastForward(60_000);
  await expect.poll(async () => (await me()).who).not.toBeNull();
  await readAt('Several regions');
  await allSent(page);
  await page.goto('/');
  await page.getByRole('link', { name: /^Continue (at|reading)/ }).click();
  await expect(page.getByRole('heading', { name: 'Several regions' })).toBeInViewport();
});

test('a page that opens at its end, untouched, leaves the place of another device alone', async ({ page, browser }) => {
  await markRead(page, ['redis']);
  const isFollowing = page.waitForRequest(placeRequest);
  await page.goto('/lessons/trade-offs');
  await isFollowing;
  await page.keyboard.press('Shift');
  await page.getByRole('heading', { name: 'Several regions' }).evaluate((heading) => heading.scrollIntoView());
  await expect.poll(() => placesIn(page)).toHaveLength(1);
  await allSent(page);

  const context = await browser.newContext();
  await context.addCookies(await page.context().cookies());
  const other = await context.newPage();
  await other.clock.install();
  const letScriptCome = await holdScripts(other, placeScript);
  const held: Route[] = [];
  await other.route(placeRequest, (route) => held.push(route));
  await other.goto('/lessons/trade-offs');
  await other.evaluate(() => scrollTo(0, document.body.scrollHeight));
  letScriptCome();
  await expect.poll(() => held.length).toBeGreaterThan(0);
  await other.clock.runFor(3000);
  for (const route of held) await route.continue();
  await expect.poll(() => placesIn(other)).toHaveLength(1);
  await other.unrouteAll({ behavior: 'wait' });
  await other.clock.fastForward(60_000);
  expect(await placesIn(other)).toEqual(await placesIn(page));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('one line stays at the top, names the section and opens the contents', async ({ page }) => {
    await page.goto('/lessons/trade-offs');
    const line = contentsOn(page).getByRole('button');
    const link = contentsOn(page).getByRole('link', { name: 'Several regions' });
    await hydrated(line);
    await line.tap();
    await link.tap();
    await expect(link).toBeHidden();
    await expect(line).toContainText('Several regions');
    const { y, height } = await line.boundingBox();
    expect(y).toBe(0);
    expect((await page.locator('#several-regions').boundingBox()).y).toBeGreaterThan(height);
    const scrolled = await page.evaluate(() => scrollY);
    await line.press('Enter');
    await expect(link).toBeInViewport();
    expect(await page.evaluate(() => scrollY)).toBe(scrolled);
    await page.keyboard.press('Escape');
    await expect(link).toBeHidden();
  });

  test('each summary starts on the first screen, and the cheat sheet has the same, with room to read', async ({
    page,
  }) => {
    const narrowestCell = () =>
      page.locator('.text-table td > div').evaluateAll((all) => Math.min(...all.map((one) => one.clientWidth)));
    await page.goto('/cheat-sheet');
    await page.getByText('Redlock, point by point').click();
    // The sheet has no buttons.
    const plain = (text) => text.replaceAll('\u2060Watch', '').replaceAll(/\s/g, ' ');
    const onSheet = (await page.getByRole('table').allTextContents()).map(plain);
    expect(await narrowestCell()).toBeGreaterThan(230);
    for (const slug of standaloneChapters) {
      await page.goto(`/lessons/${slug}`);
      const table = page.getByRole('table').first();
      // Use cases sums itself up in a figure first, and its table follows.
      const first = slug === 'use-cases' ? page.locator('[data-figure=six]') : table;
      await expect(first).toBeInViewport();
      const { y, height } = await first.boundingBox();
      // The bars at the top and the bottom cover some of each screen. The five locks may reach into the third.
      expect(y + height, slug).toBeLessThan(608 + 564 * (slug === 'trade-offs' ? 1.5 : 1));
      expect(await narrowestCell(), slug).toBeGreaterThan(230);
      expect(onSheet).toContain(plain(await table.textContent()));
    }
  });
});

test('the five locks are a table where 600 px are free, and blocks elsewhere, and never scroll sideways', async ({
  page,
}) => {
  for (const address of ['/lessons/trade-offs', '/cheat-sheet']) {
    await page.goto(address);
    const table = page.getByRole('table').first();
    await expect(table.getByRole('row', { name: /^Redlock/ }).locator('strong')).toHaveCount(4);
    for (const width of [320, 600, 660, 1024, 1120, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      const cells = table.getByRole('row', { name: /^Redlock/ }).getByRole('cell');
      const tops = await cells.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
      expect(new Set(tops).size, `${address} at ${width}`).toBe(width > 600 ? 1 : 4);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      expect(await table.locator('..').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    }
  }
});
