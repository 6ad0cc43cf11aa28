// Reads what the server and the browser have stored of a learner's work.
import { type BrowserContext, expect, type Page } from '@playwright/test';
import type { StudyCard } from '#lib/cards/review/session-state.ts';
import type { ReviewLog } from '#lib/node/store/generated/client.ts';
import { cardButton } from '../answers/card.ts';
import { hydrated } from '../scripts.ts';
import { viewerOf } from './given-work.ts';
import { withDatabase } from './seeded-review.fixture.ts';

/** Oldest first. */
export const gradesOf = (userId: string, file?: string): Promise<readonly ReviewLog[]> =>
  withDatabase((db) => db.reviewLog.findMany({ where: { userId, kind: 'grade' }, orderBy: { at: 'asc' } }), file);

/** Keeps the eight essentials, opens their review, and returns the learner's id. */
export async function startDeck(page: Page): Promise<string> {
  const { viewerId, cards } = await (await page.request.get('/api/study')).json();
  const operations = cards.map(({ card }: StudyCard) => ({
    kind: 'keep',
    reviewId: crypto.randomUUID(),
    input: { id: crypto.randomUUID(), cardId: card.id },
  }));
  await expect(await page.request.post('/api/reviews', { data: { viewerId, operations } })).toBeOK();
  await page.goto('/review');
  await hydrated(cardButton(page, 'show'));
  return viewerOf(page);
}

/** The names and contents of localStorage and IndexedDB, and the addresses of stored media. */
export function browserData(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const found: unknown[] = [
      localStorage,
      (await (await caches.open('fencepost-media')).keys()).map(({ url }) => url),
    ];
    for (const { name = '' } of await indexedDB.databases()) {
      const db = await result(indexedDB.open(name));
      for (const store of db.objectStoreNames)
        found.push(await result(db.transaction(store).objectStore(store).getAll()));
      db.close();
    }
    return JSON.stringify(found);
  });
}

export async function deckCopied(page: Page, viewerId: string): Promise<void> {
  await expect.poll(async () => (await browserData(page)).includes(`"viewerId":"${viewerId}"`)).toBe(true);
}

/**
 * Makes the browser's date wrong. Playwright's own clock would also replace `performance.now` and the times of events.
 */
export async function shiftClock(context: BrowserContext, aheadMs: number): Promise<void> {
  await context.addInitScript((ms) => {
    const { now } = Date;
    Date.now = () => now() + ms;
  }, aheadMs);
}
