// The media of a learner's own cards without a network.
import { expect } from '@playwright/test';
import { readyOffline, test } from '../../support/network.ts';
import { openReviewOf, withDatabase } from '../../support/site/seeded-review.fixture.ts';

test('media that was never shown is there offline, whole or in ranges', async ({ page, network }) => {
  const name = `${'a'.repeat(32)}.png`;
  const path = `/api/media/${name}`;
  const userId = await openReviewOf(page, [
    { id: 'own_fence', text: { front: 'Which?', back: `![A fence](${path})` } },
  ]);
  const bytes = new Uint8Array(await (await page.request.get('/icons/192.png')).body());
  await withDatabase((db) => db.media.create({ data: { userId, name, bytes } }));
  await page.goto('/lessons');
  await readyOffline(page);
  await expect.poll(() => page.evaluate(async (path) => Boolean(await caches.match(path)), path)).toBe(true);

  network.cut();
  await page.getByRole('link', { name: /^Review/ }).click();
  await page.getByRole('button', { name: /Show answer/ }).click();
  await expect(page.getByRole('img', { name: 'A fence' })).toHaveJSProperty('naturalWidth', 192);
  const part = page.evaluate(async (path) => (await fetch(path, { headers: { Range: 'bytes=1-3' } })).text(), path);
  expect(await part).toBe('PNG');
});
