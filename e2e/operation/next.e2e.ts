// What the site relies on although Next does not document it: content/decisions/0012-a-front-before-next.mdx.
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { hydrated } from '../support/scripts.ts';
import { startSite } from '../support/site/own-site.ts';
import { newFolder } from './client.ts';

test('the front finds the built pages, and joins their scripts', async ({ request }) => {
  const response = await request.get('/lessons/fencing');
  expect(response.headers()).not.toHaveProperty('x-nextjs-prerender');
  expect(response.headers()['content-security-policy']).not.toContain('nonce');
  expect(response.headers()['content-security-policy'].match(/sha256-/g).length).toBeLessThan(10);
});

test('a start prints our two lines, and nothing of the framework', async () => {
  const site = await startSite(path.join(newFolder('site'), 'site.db'));
  await fetch(`${site.address}/practice`);
  await site.stop();
  expect(site.log()).toBe(`Database: ${site.file} (new)\nFencepost is at ${site.address}\n`);
});

test('a form from before an update asks for a reload, and keeps its text', async ({ page }) => {
  await page.route('/practice/booking', (route) => {
    const headers = route.request().headers();
    return route.continue({
      headers: { ...headers, ...(headers['next-action'] && { 'next-action': '4'.repeat(42) }) },
    });
  });
  await page.goto('/practice/booking');
  const field = page.getByRole('main').getByRole('textbox');
  await hydrated(field);
  await field.fill('I take a redis lock on the seat and then write the booking.');
  await page.getByRole('button', { name: /^Done/ }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'Fencepost was updated' })).toBeInViewport();
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
  await expect(field).toHaveValue(/redis lock/);
});
