// Pages for tests that save nothing. Each worker keeps two of them open, since a page that has the site's scripts in
// memory opens the next address with half of the CPU time.
import { type Browser, test as base, type Page } from '@playwright/test';

/**
 * By browser, and not as a fixture of the worker: Playwright would start new workers for the tests that have such a
 * fixture.
 */
const kept = new WeakMap<Browser, Map<string, Page>>();

/**
 * Lends the page with this name, which looks like a new one apart from its cache. Each name has a browser context of
 * its own.
 */
async function lend(browser: Browser, name: string, use: (page: Page) => Promise<void>): Promise<void> {
  const pages = kept.get(browser) ?? new Map<string, Page>();
  kept.set(browser, pages);
  const page = pages.get(name) ?? (await (await browser.newContext()).newPage());
  pages.set(name, page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ colorScheme: null, reducedMotion: null });
  await use(page);
  // Ends what the page still does, before the next test listens.
  await page.goto('about:blank');
  page.removeAllListeners();
}

export const test = base.extend<{
  /** A page in another browser context, which has never opened the addresses of `page`. */
  readonly otherPage: Page;
}>({
  page: ({ browser }, use) => lend(browser, 'page', use),
  otherPage: ({ browser }, use) => lend(browser, 'other page', use),
});
