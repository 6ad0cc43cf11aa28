// The free page, and what keeps a learner's code safe and the other pages light.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { exercises } from '#content/exercises/index.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { hydrated } from '../../support/scripts.ts';
import { root } from '../../support/site/own-site.ts';
import { test } from '../../support/test.ts';
import { button, editor, heading, status, write } from './code-page.fixture.ts';

const own = '/practice/code/own';
const program = (line: string): string => `export async function withLock(ctx, work) {\n  ${line}\n}`;

test('a syntax error, an endless loop and an unsupported command each get one line with its place', async ({
  page,
}) => {
  await page.goto(own);
  for (const [code, words] of [
    ['const = 1;', /^Line 2: /],
    ['while (true) {}', /^Line 2: .*loop/],
    ["await ctx.redis.xadd('jobs', '*', 'a', 'b');", /^Line 2: .*xadd/i],
  ] as const) {
    await write(page, program(code));
    await expect(status(page)).toBeEmpty();
    await button(page, 'Attack').click();
    await expect(status(page)).toHaveText(words);
    await expect(page.locator('[data-mark=fault]')).toHaveText(code);
  }
});

test('an attack can be stopped, and the next one lists bugs before the limits of a lease', async ({ page }) => {
  await page.goto(own);
  await write(page, exercises.find(({ source }) => source.includes('redis.del(key)'))!.source);
  await button(page, 'Attack').click();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await expect(status(page)).toHaveText('Attacking…');
  const ended = page.workers()[0]!.waitForEvent('close');
  await button(page, 'Stop').click();
  await ended;
  await expect(status(page)).toHaveText(/^Stopped/);

  await button(page, 'Attack').click();
  await expect(heading(page)).toHaveText('Your lock breaks', { timeout: 40_000 });
  await expect(page.getByRole('main').locator('section h2')).toHaveText(['Bugs', 'Limits of any lease']);
  expect(await objectionsInBothThemes(page, { targets: true })).toEqual([]);
  await page.getByRole('region', { name: 'Bugs' }).getByRole('button').first().click();
  await expect(page.locator('[data-story]')).toBeVisible();
  await button(page, 'Findings').click();
  await button(page, 'Edit the code').click();
  await expect(button(page, 'See the findings')).toBeVisible();
  await editor(page).press('x');
  await expect(button(page, 'See the findings')).toBeHidden();
});

for (const file of ['worker.js', 'quickjs.wasm']) {
  test(`if ${file} does not load, the page says so and tries again`, async ({ page }) => {
    await page.route(`**/code-tools/${file}`, (route) => route.abort());
    await page.goto(own);
    await write(page, program('const = 1;'));
    await button(page, 'Attack').click();
    await expect(status(page)).toHaveText(/did not load/);
    await page.unrouteAll();
    await button(page, 'Try again').click();
    await expect(status(page)).toHaveText(/^Line 2: /);
  });
}

test('only the worker may compile WebAssembly, and it may load nothing', async ({ request }) => {
  const policyAt = async (address: string) => (await request.get(address)).headers()['content-security-policy'];
  expect(await policyAt('/code-tools/worker.js')).toBe("default-src 'none'; script-src 'wasm-unsafe-eval'");
  for (const address of [own, `/practice/code/${exercises[0]!.id}`, '/practice', '/code-tools/editor.js'])
    expect(await policyAt(address), address).toMatch(/script-src 'self'( '(sha256|nonce)-[^']+')*;/);
});

test('the tools are sent compressed, and only once', async ({ request }) => {
  for (const file of ['editor.js', 'worker.js', 'quickjs.wasm']) {
    const sent = await request.get(`/code-tools/${file}`, { headers: { 'accept-encoding': 'gzip' } });
    expect(sent.headers()['content-encoding']).toBe('gzip');
    const again = await request.get(`/code-tools/${file}`, { headers: { 'if-none-match': sent.headers().etag! } });
    expect(again.status()).toBe(304);
  }
});

test('no other page loads the editor or the interpreter, nor does the service worker', async ({ page, request }) => {
  const chunks = path.join(root, '.next/static/chunks');
  const hasTool = (text: string): boolean => /cm-content|QTS_/.test(text);
  for (const file of ['editor.js', 'worker.js'])
    expect(hasTool(await (await request.get(`/code-tools/${file}`)).text())).toBe(true);
  const scripts = readdirSync(chunks).filter((name) => name.endsWith('.js'));
  expect(scripts.filter((name) => hasTool(readFileSync(path.join(chunks, name), 'utf8')))).toEqual([]);
  expect(await (await request.get('/sw.js')).text()).not.toContain('code-tools');

  const asked: string[] = [];
  page.on('request', (one) => asked.push(one.url()));
  await page.goto('/practice');
  await page.getByRole('link', { name: /^Puzzles/ }).click();
  const link = page.getByRole('link', { name: /^Start: / });
  await hydrated(link);
  await link.hover();
  expect(await objectionsInBothThemes(page, { targets: true })).toEqual([]);
  expect(asked.filter((url) => /code-tools|practice\/code\//.test(url))).toEqual([]);
});
