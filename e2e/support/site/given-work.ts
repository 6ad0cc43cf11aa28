// Gives a page's learner some work through the site's routes, where doing that work is not the test's subject.
import { expect, type Page } from '@playwright/test';

/** A visitor becomes a guest by this. */
export async function markRead(page: Page, slugs: readonly string[], site = ''): Promise<void> {
  const operations = slugs.map((slug) => ({ kind: 'read', reviewId: crypto.randomUUID(), input: { slug } }));
  const response = await page.request.post(`${site}/api/reviews`, { data: { viewerId: 'visitor', operations } });
  expect(await response.json()).toMatchObject({ answers: slugs.map(() => ({ kind: 'saved' })) });
}

export const viewerOf = async (page: Page): Promise<string> =>
  (await (await page.request.get('/api/me')).json()).viewerId;
