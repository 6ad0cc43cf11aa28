// The gallery, a live demo's own page and the links that lead there, and the list of scripted demos.
import { expect as base } from '@playwright/test';
import { livePages } from '#content/live/pages.ts';
import { scenarios } from '#content/scenarios/index.ts';
import { liveDemoOn } from '../../support/live-demo.ts';
import { readyOffline, test as withNetwork } from '../../support/network.ts';
import { hydrated } from '../../support/scripts.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

// One assertion here may wait for a page, its scripts, the engine and a second page.
const expect = base.configure({ timeout: 30_000 });

const titleOn = (page) => page.getByRole('heading', { level: 1 });

/** With reduced motion, a run from a link shows its end at once. */
async function openRun(page, address) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address, { waitUntil: 'commit' });
  return liveDemoOn(page);
}

test('Lessons leads to the gallery, the gallery to a demo, and the demo to its chapter', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/lessons');
  await page.getByRole('link', { name: 'Demos', exact: true }).click();
  const main = page.getByRole('main');
  await expect(main.getByRole('link')).toHaveText([
    /47 tickets$/,
    /^Puzzles/,
    /^Every lock against every fault/,
    ...livePages.map(({ title }) => title),
    /^More demos/,
  ]);
  await expect(main.locator('[data-story]:visible')).toHaveCount(livePages.length);
  await main.getByRole('heading', { level: 2 }).getByRole('link').first().press('Enter');
  await expect(titleOn(page)).toHaveText('Five locks, one fault');
  await expect(liveDemoOn(page).button('Freeze A')).toBeInViewport({ ratio: 1 });
  await main.getByRole('link', { name: /^Read chapter 5/ }).click();
  await expect(page).toHaveURL('/lessons/trade-offs');
});

test('a demo’s page has preview tags, with an image on the host that serves it', async ({ request, baseURL }) => {
  const html = await (await request.get('/demos/live/five-locks?on=&do=kill@6')).text();
  const tags = [...html.matchAll(/<meta \w+="([^"]+)" content="([^"]*)"/g)].map((found) => found.slice(1));
  const [{ title, story }] = livePages;
  expect(Object.fromEntries(tags)).toMatchObject({
    'og:title': title,
    'og:description': story,
    'og:site_name': 'Fencepost',
    'og:image': `${baseURL}/icons/512.png`,
    'twitter:card': 'summary',
  });
});

test('“Share” in a chapter copies a link that plays the reader’s run on the demo’s page', async ({
  page,
  context,
  baseURL,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.route('**/api/reach', (route) => route.fulfill({ json: { kind: 'only-this-machine' } }));
  const { sentence, time, button, toggle } = await openRun(page, '/lessons/idempotency?on=lock#demo');
  await expect(toggle('Lock')).toBeChecked();
  await time.fill('6.5');
  await button('Drop the reply').click();
  await button('Share').click();
  await expect(button('Copied')).toBeVisible();
  await expect(page.getByText('The link opens only on this computer.')).toBeInViewport();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toBe(`${baseURL}/demos/live/idempotency?on=lock&do=drop@6.5`);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(link);
  await expect(titleOn(page)).toHaveText('The lost reply');
  await expect(toggle('Lock')).toBeChecked();
  await expect(page.getByRole('list', { name: 'The demo so far' })).toContainText('The reply is lost');
  await time.press('End');
  await expect(sentence).toContainText('Ann pays €120');
});

test('if copying fails, “Share” shows the link, at the site’s public address', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'clipboard', { value: undefined });
    document.execCommand = () => false;
    // A busy machine must not make “Share” give up on the public address.
    AbortSignal.timeout = () => new AbortController().signal;
  });
  const json = { kind: 'reachable', origins: ['https://locks.example'], isContainerAddress: false };
  await page.route('**/api/reach', (route) => route.fulfill({ json }));
  const { demo, button } = await openRun(page, '/demos/live/redis?on=&do=crash@8');
  await button('Share').press('Enter');
  await expect(demo.getByRole('link')).toHaveText('https://locks.example/demos/live/redis?on=&do=crash@8');
  await page.keyboard.press('Escape');
  await expect(demo.getByRole('link')).toHaveCount(0);
});

test('a chapter’s address follows the run, so Back and a reload show the cure', async ({ page }) => {
  const { sentence, toggle } = await openRun(page, '/lessons/fencing?on=heartbeat&do=freeze@8-62#demo');
  await expect(sentence).toContainText('€50 is gone');
  await toggle('Fencing token').click();
  await expect(page).toHaveURL('/lessons/fencing?on=heartbeat,token&do=freeze@8-62&demo=fencing#demo');
  await page.getByRole('link', { name: /^Chapter 3/ }).click();
  await expect(page).toHaveURL('/lessons');
  await page.goBack();
  await expect(sentence).toContainText('€50 is safe');
  await page.reload();
  await expect(sentence).toContainText('€50 is safe');
});

test('a released link plays its run, though tonight’s chapter has another demo, and Back leaves it', async ({
  page,
}) => {
  const href = '/lessons/trade-offs';
  await beginEveningWith(page, {
    kind: 'lesson',
    id: 'trade-offs',
    title: 'Read',
    name: 'the chapter',
    href,
    passages: ['intro'],
  });
  await page.goto('/lessons');
  const { sentence } = await openRun(page, '/lessons/decide?on=token&do=kill@6#demo');
  await expect(page).toHaveURL('/demos/live/token-twice?on=token&do=kill@6');
  await expect(sentence).toContainText('token 34 again');
  await expect(page.getByRole('link', { name: 'Back to the chapter' })).toHaveAttribute('href', href);
  await page.goBack();
  await expect(page).toHaveURL('/lessons');
});

withNetwork('offline, a visited demo and a released link play their runs', async ({ page, network }) => {
  await page.goto('/demos/live/fencing');
  await readyOffline(page);
  await expect.poll(() => page.evaluate(() => caches.match('/demos/live/fencing').then(Boolean))).toBe(true);
  network.cut();
  const { sentence } = await openRun(page, '/demos/live/fencing?on=&do=freeze@8-62');
  await expect(sentence).toContainText('€50 is gone');
  await openRun(page, '/lessons/redlock?on=redlock&do=freeze@8-44#demo');
  await expect(titleOn(page)).toHaveText('The nightly job');
  await expect(sentence).toContainText('The freeze made A outlast its lock');
});

test.describe('the list of scripted demos', () => {
  test('opens from its released anchor, says where to begin, and unfolds the runs of a lesson', async ({ page }) => {
    await page.goto('/demos#list', { waitUntil: 'commit' });
    await expect(page).toHaveURL('/demos/scripted#list');
    await expect(page.getByRole('region', { name: 'Start with these three' }).getByRole('link')).toHaveCount(3);
    const others = page.getByRole('navigation', { name: 'More to try' }).getByRole('link');
    await expect(others.first()).toHaveAttribute('href', '/demos/matrix');
    await expect(others.last()).toHaveAttribute('href', '/demos/experiment');
    const list = page.getByRole('region', { name: 'All demos' });
    await list.locator('summary').first().click();
    await list.getByRole('link').first().click();
    await expect(page.locator('[data-picture]')).toBeVisible();
  });

  test('has a released address whose redirect fits nginx’s 4 kB for headers', async ({ request }) => {
    const response = await request.get('/demos?lock=redis', { maxRedirects: 0 });
    expect(response.status()).toBe(308);
    expect(JSON.stringify(response.headers()).length).toBeLessThan(2000);
  });

  test('is filtered by keyboard at once, and the filter is in the address', async ({ page }) => {
    await page.goto('/demos/scripted');
    const list = page.getByRole('region', { name: 'All demos' });
    await hydrated(list);
    await page.getByRole('combobox', { name: 'Lock' }).selectOption('etcd');
    await expect(page).toHaveURL('/demos/scripted?lock=etcd');
    const etcd = scenarios.filter(({ backend }) => backend === 'etcd');
    await expect(list.getByRole('status')).toContainText(`${etcd.length} demo`);
    await expect(list.getByRole('listitem')).toHaveCount(etcd.length);
    await page.getByRole('combobox', { name: 'What breaks' }).selectOption('nothing');
    await expect(page).toHaveURL('/demos/scripted?lock=etcd&breaks=nothing');
    await list.getByRole('link', { name: 'Show all' }).press('Enter');
    await expect(page).toHaveURL('/demos/scripted');
    await expect(list.getByRole('listitem', { includeHidden: true })).toHaveCount(scenarios.length);
    await expect(page.getByRole('combobox', { name: 'Lock' })).toHaveValue('');
  });

  test('is filtered without script too, from a released address whose odd values it ignores', async ({ browser }) => {
    const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
    await page.goto('/demos?lock=etcd#list');
    await expect(page).toHaveURL('/demos/scripted?lock=etcd#list');
    await page.goto('/demos?lock=constructor&use=<script>&breaks=a&breaks=b');
    const list = page.getByRole('region', { name: 'All demos' });
    await expect(list.getByRole('listitem', { includeHidden: true })).toHaveCount(scenarios.length);
    await page.getByRole('combobox', { name: 'Use case' }).selectOption('cron');
    await page.getByRole('button', { name: 'Show' }).click();
    await expect(page).toHaveURL(/\/demos\/scripted\?.*use=cron/);
    await expect(list.getByRole('listitem')).toHaveCount(3);
    await page.context().close();
  });
});
