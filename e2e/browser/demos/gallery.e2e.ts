// The gallery, a live demo's own page and the links that lead there, and the released addresses of the playground.
import { expect as base } from '@playwright/test';
import { livePages } from '#content/live/pages.ts';
import { liveDemoOn } from '../../support/live-demo.ts';
import { readyOffline, test as withNetwork } from '../../support/network.ts';
import { beginEveningWith } from '../../support/site/shown-evening.ts';
import { test } from '../../support/test.ts';

// One assertion here may wait for a page, its scripts, the engine and a second page.
const expect = base.configure({ timeout: 30_000 });

const titleOn = (page) => page.getByRole('heading', { level: 1 });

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
    /^Playground/,
    /^Puzzles/,
    /^Every lock against every fault/,
    ...livePages.map(({ title }) => title),
  ]);
  await expect(main.locator('[data-story]:visible')).toHaveCount(livePages.length);
  // Each shows its good day, and gives no ending away.
  await expect(main.locator('[data-store=harmed], [data-overlap]')).toHaveCount(0);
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
  await expect(sentence).toContainText('Ann pays €120');
  await expect(button('Replay')).toBeVisible();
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

test('the released addresses of the list of prepared runs lead to the playground', async ({ page, request }) => {
  for (const [address, lock] of [
    ['/demos#list', 'redis'],
    ['/demos/scripted', 'redis'],
    ['/demos?lock=etcd#list', 'etcd'],
    ['/demos?lock=constructor&use=<script>&breaks=a&breaks=b', 'redis'],
  ]) {
    await page.goto(address, { waitUntil: 'commit' });
    await expect(titleOn(page)).toHaveText('Playground');
    await expect(page.getByLabel('Lock', { exact: true })).toHaveValue(lock);
  }
  await page.goto('/demos?lock=redis&fault=pause&breaks=no-lost-update#list');
  await expect(page.getByRole('radio', { name: 'Freeze' })).toBeChecked();
  // Nginx allows 4 kB for headers.
  const response = await request.get('/demos?lock=redis', { maxRedirects: 0 });
  expect(response.status()).toBe(308);
  expect(JSON.stringify(response.headers()).length).toBeLessThan(2000);
});
