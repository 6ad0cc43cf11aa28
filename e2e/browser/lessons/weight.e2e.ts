// How much JavaScript a lesson with demos loads, measured on the production build and gzipped. A page of plain text
// loads the framework's share: Next, React, links and the shell around every page. Everything else that a lesson loads
// counts: its predictions, quizzes and cards.
import { gzipSync } from 'node:zlib';
import { type Browser, expect, type Page } from '@playwright/test';
import { test } from '../../support/test.ts';

const maxBytes = 45_000;
const plain = '/decisions/we-fence-our-own-writes';
const lesson = '/lessons/redis-client';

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

test('a lesson with three demos ships at most 45 kB of JavaScript beyond the framework', async ({ browser, page }) => {
  const framework = await frameworkShare(browser);
  const scripts = scriptsOf(page);
  await page.goto(lesson, { waitUntil: 'networkidle' });
  for (const skip of await page.locator('[data-demo] summary').all()) await skip.click();
  await expect(page.locator('[data-story]:visible')).toHaveCount(3);
  await page.waitForLoadState('networkidle');
  const own = await bytesBeyond(framework, scripts);
  const share = (await Promise.all(framework.values())).reduce((sum, size) => sum + size, 0);
  test.info().annotations.push({ type: 'bytes', description: `${own}, beside ${share} of the framework` });
  expect(own).toBeGreaterThan(1_000);
  expect(own).toBeLessThanOrEqual(maxBytes);
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false });

  test('a lesson shows the story of a demo, and no button to play it', async ({ page }) => {
    await page.goto(lesson);
    const demo = page.locator('[data-demo=token-again]');
    await demo.getByText('Skip the prediction').click();
    await expect(demo.getByRole('img', { name: /redis1|primary|replica/i })).toBeVisible();
    await expect(demo.getByRole('button', { name: 'Replay' })).toHaveCount(0);
  });
});
