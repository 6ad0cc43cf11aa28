// What the site relies on although Next does not document it: content/decisions/0012-a-front-before-next.mdx.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import constants from 'next/dist/lib/constants.js';
import { freePort } from '../support/free-port.ts';
import { hydrated } from '../support/scripts.ts';
import { node, root, startProgram } from '../support/site/own-site.ts';
import { actionNamed, callAction } from '../support/site/server-actions.ts';
import { newFolder } from './client.ts';

const inBuild = (name: string): string => path.join(root, '.next', name);

test('the front finds the built pages, and joins their scripts', async ({ request }) => {
  const response = await request.get('/lessons/fencing');
  expect(response.headers()).not.toHaveProperty('x-nextjs-prerender');
  expect(response.headers()['content-security-policy']).not.toContain('nonce');
  // Five of the layout, React's for a form that is sent early, and Next's data in two.
  expect(response.headers()['content-security-policy'].match(/sha256-/g).length).toBeLessThanOrEqual(8);
  for (const name of ['_not-found', '_global-error']) expect(existsSync(inBuild(`server/app/${name}.html`))).toBe(true);
});

test('the key in the package does not render a built page again', async ({ request }) => {
  const { preview } = JSON.parse(readFileSync(inBuild('prerender-manifest.json'), 'utf8'));
  const headers = { rsc: '1', [constants.PRERENDER_REVALIDATE_HEADER]: preview.previewModeId };
  expect((await request.get('/lessons/fencing?_rsc', { headers })).headers()['x-nextjs-cache']).toBe('HIT');
});

test('the site writes no page into its build', async ({ request }) => {
  const files = () => readdirSync(inBuild('server'), { recursive: true });
  const before = files();
  for (const part of ['lessons', 'use-cases', 'decisions', 'manual']) await request.get(`/${part}/none-${Date.now()}`);
  await request.get('/api/health');
  expect(files()).toEqual(before);
});

test('the service worker knows every script of the build', async ({ request }) => {
  const worker = await (await request.get('/sw.js')).text();
  const scripts = readdirSync(inBuild('static/chunks')).filter((name) => name.endsWith('.js'));
  expect(scripts.length).toBeGreaterThan(50);
  expect(scripts.filter((name) => !worker.includes(name))).toEqual([]);
});

test('a start with flags prints three lines, each page has its own nonce, and a bad POST logs no stack trace', async () => {
  const port = await freePort();
  const file = path.join(newFolder('site'), 'site.db');
  const command = [...node, 'lib/node/install/setup.mjs', 'start', '--port', `${port}`, '-H', '127.0.0.1'];
  const running = await startProgram(command, { DATABASE_URL: `file:${file}` }, 'Fencepost is at');
  const site = { ...running, file, address: `http://localhost:${port}` };
  const nonce = async () => / nonce="([^"]{22,})"/.exec(await (await fetch(`${site.address}/practice`)).text())?.[1];
  const nonces = new Set([await nonce(), await nonce()]);
  const form = new FormData();
  form.set('field', 'value');
  const statuses = [
    (await fetch(`${site.address}/sign-up`, { method: 'POST', body: form })).status,
    (await callAction(site.address, actionNamed('createAccount'), '{')).status,
  ];
  await site.stop();
  expect([...nonces]).toEqual([expect.any(String), expect.any(String)]);
  expect(statuses).toEqual([400, 400]);
  expect(site.log().split(/(?:Refused a POST.*\n)+/)).toEqual([
    `Database: ${site.file} (new)\nNetwork: only this machine can connect\nFencepost is at ${site.address}\n`,
    '',
  ]);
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
