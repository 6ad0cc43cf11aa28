// How much JavaScript a lesson with demos loads, measured on the production build and gzipped. A page of plain text
// loads the framework's share: Next, React, links and the shell around every page. Everything else that a lesson loads
// counts: the demos with the engine, its quizzes and cards.
import { gzipSync } from 'node:zlib';
import { type Browser, expect, type Page } from '@playwright/test';
import { holdScripts } from '../../support/scripts.ts';
import { test } from '../../support/test.ts';

const maxBytes = 95_000;
const plain = '/decisions/we-fence-our-own-writes';
const lesson = '/lessons/lost-replies';

type Sizes = ReadonlyMap<string, Promise<number>>;

/** The scripts that a page loads from now on, with their sizes. */
function scriptsOf(page: Page): Sizes {
  const sizes = new Map<string, Promise<number>>();
  page.on('response', (response) => {
    const { pathname } = new URL(response.url());
    if (!pathname.endsWith('.js')) return;
    sizes.set(
      pathname,
      response.body().then(
        (body) => gzipSync(body).length,
        // The page was closed meanwhile.
        () => 0,
      ),
    );
  });
  return sizes;
}

async function bytesBeyond(framework: Sizes, sizes: Sizes): Promise<number> {
  const own = [...sizes].filter(([file]) => !framework.has(file)).map(([, size]) => size);
  return (await Promise.all(own)).reduce((sum, size) => sum + size, 0);
}

async function frameworkShare(browser: Browser): Promise<Sizes> {
  const page = await browser.newPage();
  const sizes = scriptsOf(page);
  // Every page loads the palette's code after a few idle seconds.
  const palette = page.waitForResponse('**/find.json');
  await page.goto(plain, { waitUntil: 'networkidle' });
  await palette;
  // Its search engine is a script that arrives at about the same time.
  await page.waitForFunction(() => {
    const last = performance.getEntriesByType('resource').at(-1) as PerformanceResourceTiming;
    return performance.now() - last.responseEnd > 500;
  });
  expect(sizes.size).toBeGreaterThan(2);
  await Promise.all(sizes.values());
  await page.close();
  return sizes;
}

// Only the staff level shows all three demos of the lesson.
test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem('fencepost-depth', 'staff'));
});

const demos = (page: Page) => page.locator('svg[role=img]');
/** The number of hydrated demos. The others are still pictures. */
const alive = (page: Page) =>
  demos(page).evaluateAll(
    (pictures) => pictures.filter((picture) => Object.keys(picture).some((key) => key.startsWith('__react'))).length,
  );

async function readToTheEnd(page: Page) {
  for (let at = 0; at < (await demos(page).count()); at += 1) {
    // The live demo may replace its picture during the scroll.
    await expect(() => demos(page).nth(at).scrollIntoViewIfNeeded()).toPass();
    await expect.poll(() => alive(page)).toBeGreaterThan(at);
  }
  await page.waitForLoadState('networkidle');
}

test('a lesson with three demos ships at most 95 kB of JavaScript beyond the framework', async ({ browser, page }) => {
  const framework = await frameworkShare(browser);
  const scripts = scriptsOf(page);
  await page.goto(lesson, { waitUntil: 'networkidle' });
  expect(await demos(page).count()).toBeGreaterThanOrEqual(3);
  const before = await bytesBeyond(framework, scripts);
  await readToTheEnd(page);
  const after = await bytesBeyond(framework, scripts);
  const share = (await Promise.all(framework.values())).reduce((sum, size) => sum + size, 0);
  const bytes = `${before} when opened, ${after} at its end, beside ${share} of the framework`;
  test.info().annotations.push({ type: 'bytes', description: bytes });
  expect(before).toBeGreaterThan(1_000);
  expect(after).toBeLessThanOrEqual(maxBytes);
});

/**
 * The layout shifts that the reader did not cause: each with its old and its new position, in pixels from the top of
 * the window.
 */
const shiftsOf = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<readonly string[]>((resolve) => {
        const found: string[] = [];
        const watch = new PerformanceObserver((list) => {
          for (const { sources = [] } of list.getEntries() as (PerformanceEntry & { sources?: Moved[] })[]) {
            found.push(
              ...sources.map(
                ({ node, previousRect, currentRect }) => `${node?.nodeName} ${previousRect.y} ${currentRect.y}`,
              ),
            );
          }
        });
        type Moved = { node?: Node; previousRect: DOMRect; currentRect: DOMRect };
        watch.observe({ type: 'layout-shift', buffered: true });
        requestAnimationFrame(() => setTimeout(() => resolve(found)));
      }),
  );

test('demos below the fold are fetched when the reader comes near, and nothing jumps', async ({ browser, page }) => {
  const framework = await frameworkShare(browser);
  // The window is so small that even the first demo is far away.
  await page.setViewportSize({ width: 390, height: 300 });
  const scripts = scriptsOf(page);
  await page.goto(lesson, { waitUntil: 'networkidle' });
  expect(await alive(page)).toBe(0);
  const before = await bytesBeyond(framework, scripts);
  await readToTheEnd(page);
  expect(await bytesBeyond(framework, scripts)).toBeGreaterThan(before + 10_000);
  expect(await shiftsOf(page)).toEqual([]);
});

test('before the reader scrolls, only visible demos are fetched; after the first scroll, near ones too', async ({
  page,
}) => {
  await page.setViewportSize({ width: 412, height: 640 });
  await page.goto('/lessons/seat-14a', { waitUntil: 'networkidle' });
  const top = (await demos(page).first().boundingBox())?.y ?? 0;
  expect(top).toBeGreaterThan(640);
  expect(top).toBeLessThan(640 + 600);
  expect(await alive(page)).toBe(0);
  await page.mouse.wheel(0, 10);
  await expect.poll(() => alive(page)).toBe(1);
  expect((await demos(page).first().boundingBox())?.y).toBeGreaterThan(640);
});

test('the search is fetched when its fold is opened', async ({ page }) => {
  await page.goto(lesson, { waitUntil: 'networkidle' });
  await readToTheEnd(page);
  const scripts = scriptsOf(page);
  await page.getByText('Search for a failure').first().click();
  await expect(page.getByRole('button', { name: 'Search for a counterexample' })).toBeVisible();
  expect(scripts.size).toBeGreaterThan(0);
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });

  test('a lesson shows the first picture of each demo, with its text and its links', async ({ page }) => {
    await page.goto(lesson);
    for (const title of await page.locator('[data-passage=staff] > summary').all()) await title.click();
    const count = await demos(page).count();
    expect(count).toBeGreaterThanOrEqual(3);
    await expect(demos(page).first()).toBeVisible();
    // A demo that asks for a prediction needs script for that, so it links to the whole run instead.
    const links = page.getByRole('link', { name: /^(Open at full width|See the whole run)$/ });
    await expect(links).toHaveCount(count);
    await links.first().click();
    await expect(page).toHaveURL(/\/demos\//);
    await expect(page.locator('svg[role=img]')).toBeVisible();
  });
});

test('a click on a demo that is not hydrated yet is replayed afterwards', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 300 });
  await page.goto(lesson, { waitUntil: 'networkidle' });
  // Hold back what the page fetches from now on, which is the demo.
  const held = page.waitForRequest('**/*.js');
  const open = await holdScripts(page);
  await page.getByRole('button', { name: 'Run', exact: true }).first().press('Enter');
  await held;
  expect(await alive(page)).toBe(0);
  open();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeFocused();
});
