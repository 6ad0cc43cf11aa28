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
    await button(page, 'Test it').click();
    await expect(status(page)).toHaveText(words);
    await expect(page.locator('[data-mark=fault]')).toHaveText(code);
  }
});

const mutex = `import type Redis from 'ioredis';

export class Mutex {
  constructor(private readonly redis: Redis) {}
  async acquire(key: string) {
    return (await this.redis.set(key, 'taken', 'PX', 20_000, 'NX')) === 'OK';
  }
  async release(key: string) {
    await this.redis.del(key);
  }
}`;

test('a file is checked as it is: the bug comes first, with its run, its repair and its lesson', async ({ page }) => {
  await page.goto(own);
  await write(page, mutex);
  await button(page, 'Test it').click();
  await expect(heading(page)).toHaveText('1 bug, line 9: A deletes B’s lock', { timeout: 40_000 });
  await expect(page.getByRole('progressbar')).toBeHidden({ timeout: 40_000 });
  await expect(page.getByRole('list', { name: 'The steps' })).toContainText('A runs DEL');
  await expect(page.getByRole('link', { name: /^Read about this/ }).first()).toHaveAttribute(
    'href',
    '/lessons/redis#release-and-extend',
  );
  await expect(page.getByRole('region', { name: 'What no lease can prevent' })).toContainText('This is no bug');
  await expect(page.getByRole('region', { name: 'How the code was run' })).toContainText('Mutex.acquire');
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await button(page, 'Step through the demo').click();
  await expect(page.locator('[data-story]')).toBeVisible();
  await button(page, 'Findings').click();
  await button(page, 'Edit the code').click();
  await expect(button(page, 'See the findings')).toBeVisible();
  await editor(page).press('x');
  await expect(button(page, 'See the findings')).toBeHidden();
});

test('verdicts show during the search, and a stopped one has no verdict', async ({ page }) => {
  await page.goto(own);
  // A lock that renews itself takes a while to search.
  const slow = exercises.find(({ id }) => id === 'from-scratch')!.repairs.find(({ isRight }) => isRight)!.source;
  await write(page, slow);
  await button(page, 'Test it').click();
  await expect(page.getByRole('region', { name: 'What held' })).toContainText('One client works at a time');
  await expect(heading(page)).toHaveText('Searching…');
  const ended = page.workers()[0]!.waitForEvent('close');
  await button(page, 'Stop').click();
  await ended;
  await expect(heading(page)).toHaveText('No verdict: the search has not ended');
});

test('a key’s prefix from a setting is a condition in the headline', async ({ page }) => {
  await page.goto(own);
  const source = `import Redis from 'ioredis';
const redis = new Redis();
const release = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end";
export async function withLock(name, work) {
  const key = (process.env.LOCK_PREFIX ?? 'lock') + ':' + name;
  const token = crypto.randomUUID();
  if (!(await redis.set(key, token, 'PX', 9000, 'NX'))) throw new Error('busy');
  try { return await work(); } finally { await redis.eval(release, 1, key, token); }
}`;
  await write(page, source);
  await button(page, 'Test it').click();
  const headline = 'No bug found (if LOCK_PREFIX is the same in all processes)';
  await expect(heading(page)).toHaveText(headline, { timeout: 40_000 });
});

test('another entry point can be chosen', async ({ page }) => {
  await page.goto(own);
  await write(page, `${mutex}\n${mutex.replace(/^import.*/, '').replace('Mutex', 'OtherMutex')}`);
  await button(page, 'Test it').click();
  await expect(heading(page)).toHaveText(/^1 bug, line 9: /, { timeout: 20_000 });
  await page.getByLabel('Entry point').selectOption({ index: 1 });
  await expect(heading(page)).toHaveText(/^1 bug, line 20: /, { timeout: 20_000 });
});

test('code without an entry point gets a wrapper, which a button adds to the draft', async ({ page }) => {
  await page.goto(own);
  await write(page, 'export const answer = 42;');
  await button(page, 'Test it').click();
  await expect(heading(page)).toHaveText(/^No verdict: /);
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await button(page, 'Add the wrapper').click();
  await expect(editor(page)).toContainText(/answer = 42;.*function fencepost/);
});

for (const file of ['worker.js', 'quickjs.wasm']) {
  test(`if ${file} does not load, the page says so and tries again`, async ({ page }) => {
    await page.route(`**/code-tools/${file}`, (route) => route.abort());
    await page.goto(own);
    await write(page, program('const = 1;'));
    await button(page, 'Test it').click();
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
  await page.goto('/demos');
  await page.getByRole('link', { name: /^Puzzles/ }).click();
  await page.waitForURL('/demos/puzzles');
  const link = page.getByRole('link', { name: /^Start: / });
  await hydrated(link);
  await link.hover();
  expect(await objectionsInBothThemes(page)).toEqual([]);
  expect(asked.filter((url) => /code-tools|practice\/code\//.test(url))).toEqual([]);
});
