// The media and formulas of a learner's own cards without a network.

import { expect } from '@playwright/test';
import { cardButton } from '../../support/answers/card.ts';
import { readyOffline, test } from '../../support/network.ts';
import { openReviewOf, withDatabase } from '../../support/site/seeded-review.fixture.ts';

test('media and formulas that were never shown are there offline, and a picture can be enlarged', async ({
  page,
  network,
}) => {
  const name = `${'a'.repeat(32)}.png`;
  const path = `/api/media/${name}`;
  const userId = await openReviewOf(page, [
    { id: 'fence', text: { front: 'Which? \\(\\sqrt n\\) \\(\\frac{\\)', back: `![A fence](${path})` } },
  ]);
  const bytes = new Uint8Array(await (await page.request.get('/icons/192.png')).body());
  await withDatabase((db) => db.media.create({ data: { userId, name, bytes } }));
  await page.goto('/lessons');
  await readyOffline(page);
  await expect.poll(() => page.evaluate(async (path) => Boolean(await caches.match(path)), path)).toBe(true);
  const storedFonts = async () => (await (await caches.open('fencepost-formulas')).keys()).map(({ url }) => url).join();
  await expect.poll(() => page.evaluate(storedFonts)).toContain('KaTeX_Typewriter');

  network.cut();
  await page.getByRole('link', { name: /^Cards/ }).click();
  await expect(page.locator('.katex .sqrt')).toBeVisible();
  await expect(page.getByText('\\(\\frac{\\)')).toBeVisible();
  expect(await page.evaluate(async () => (await document.fonts.load('1em KaTeX_Main')).length)).toBe(1);
  await cardButton(page, 'show').click();
  await expect(page.getByRole('img', { name: 'A fence' })).toHaveJSProperty('naturalWidth', 192);
  await page.getByRole('button', { name: 'Enlarge picture: A fence' }).press('Enter');
  await expect(page.getByRole('dialog').getByRole('img')).toHaveCSS('width', '384px');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Enlarge picture' })).toBeFocused();
  const part = page.evaluate(async (path) => (await fetch(path, { headers: { Range: 'bytes=1-3' } })).text(), path);
  expect(await part).toBe('PNG');
});
