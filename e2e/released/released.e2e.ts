// Learners keep their data, the addresses they saved and the commands they scripted. For each release there is a
// database that it wrote (prisma/formats/COMMIT.sql) and a table of what it answered (COMMIT.txt in this folder). The
// site starts on the database with every setting of the README, and each answer must still contain the texts of its
// line, apart from markup, spaces and case:
//
//   /ADDRESS | TEXT | TEXT        a page or a download; a redirect is followed
//   lab ARGUMENTS | TEXT | TEXT   `npm run lab -- ARGUMENTS`
//   at TIME                       the time at which the site runs
//   cookie TOKEN                  who opens the next addresses: the browser with this session
//   sign-in EMAIL | PASSWORD      or the owner of this account
//   browser                       opens a page with the storage in prisma/formats/COMMIT.browser.json, which sends it
//
// lib/node/store/formats.test.ts compares the rows of the same databases before and after today's migrations.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type APIRequestContext, expect, type Page, test } from '@playwright/test';
import Sqlite from 'better-sqlite3';
import { lab } from '#lib/node/cli/lab/index.ts';
import { isWhole } from '#lib/testing/sweep.fixture.ts';
import { commandFile, freePort, node } from '../support/site/own-site.ts';

const root = path.resolve(import.meta.dirname, '..', '..');
/** The cookies in the tables are encrypted with this. */
const secret = 'a secret for this test alone, and no other';

type Line = { readonly start: string; readonly texts: readonly string[] };

function readTable(release: string): readonly Line[] {
  const table = readFileSync(path.join(import.meta.dirname, `${release}.txt`), 'utf8');
  return table
    .replaceAll('\n  | ', ' | ')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => line.split(' | '))
    .map(([start = '', ...texts]) => ({ start, texts }));
}

// A busy machine takes long to start a site.
test.setTimeout(120_000);

let running: ChildProcess | undefined;

/** Runs it in its own process group, so that killing the group also ends the processes that it has started. */
function runCommand(
  [command = '', ...args]: readonly string[],
  env: Readonly<Record<string, string>> = {},
): ChildProcess {
  running = spawn(command, args, {
    cwd: root,
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, ...env },
  });
  return running;
}

test.afterEach(() => {
  if (running?.pid) process.kill(-running.pid);
  running = undefined;
});

async function startSite(release: string, port: number, time: number): Promise<string> {
  const folder = test.info().outputDir;
  mkdirSync(folder, { recursive: true });
  const [database, clock] = [path.join(folder, 'site.db'), path.join(folder, 'clock')];
  new Sqlite(database).exec(readFileSync(path.join(root, 'prisma', 'formats', `${release}.sql`), 'utf8')).close();
  writeFileSync(clock, String(time - Date.now()));
  const address = `http://localhost:${port}`;
  // `npm start` is a released command too. It is slower, so only the first release uses it.
  runCommand(release === '41f25f4' ? ['npm', 'start'] : [...node, commandFile], {
    NODE_OPTIONS: `--import=${path.join(root, 'e2e/support/site/moved-clock.mjs')}`,
    MOVED_CLOCK: clock,
    PORT: String(port),
    DATABASE_URL: `file:${database}`,
    NEXTAUTH_URL: address,
    NEXTAUTH_SECRET: secret,
    ...{ GITHUB_ID: 'github', GITHUB_SECRET: 'of github', GOOGLE_ID: 'google', GOOGLE_SECRET: 'of google' },
  });
  const isUp = () =>
    fetch(`${address}/api/health`).then(
      ({ ok }) => ok,
      () => false,
    );
  await expect.poll(isUp, { timeout: 60_000, intervals: [200] }).toBe(true);
  return address;
}

async function signIn(request: APIRequestContext, email: string, password: string): Promise<void> {
  const { csrfToken } = await (await request.get('/api/auth/csrf')).json();
  await request.post('/api/auth/callback/credentials', { form: { csrfToken, email, password, json: 'true' } });
}

async function sendWaitingWork(page: Page, release: string): Promise<void> {
  const stored = JSON.parse(readFileSync(path.join(root, 'prisma', 'formats', `${release}.browser.json`), 'utf8'));
  await page.goto('/api/health');
  await page.evaluate((items) => {
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, JSON.stringify(value));
  }, stored);
  await page.goto('/lessons');
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).not.toMatch(/outbox|note/);
  await expect(page.getByText('not saved')).toBeHidden();
}

const entities: Readonly<Record<string, string>> = { '&quot;': '"', '&#x27;': "'", '&amp;': '&', '&lt;': '<' };

/** Without markup, spaces and case. */
function lettersOf(text: string): string {
  return text
    .replace(/<script\b.*?<\/script>|<!--.*?-->|<[^>]*>|\s/gs, '')
    .replace(/&(quot|#x27|amp|lt);/g, (entity) => entities[entity] ?? entity)
    .toLowerCase();
}

function expectTexts(answer: string, { start, texts }: Line): void {
  const letters = lettersOf(answer);
  const missing = texts.filter((text) => !letters.includes(lettersOf(text)));
  expect.soft(missing, `${start} no longer says this`).toEqual([]);
}

async function expectPage(request: APIRequestContext, line: Line): Promise<void> {
  const response = await request.get(line.start);
  expect.soft(response.status(), line.start).toBe(200);
  const html = await response.text();
  expectTexts(/<main\b.*<\/main>/s.exec(html)?.[0] ?? html, line);
  const [, anchor] = line.start.split('#');
  if (anchor) expect.soft(html, line.start).toContain(` id="${anchor}"`);
  // The site answers a link that it cannot read with a page that says so.
  const alerts = [...html.matchAll(/ role="alert"[^>]*>(.*?)<\//gs)].map(([, text = '']) => lettersOf(text));
  expect.soft(alerts.join(''), line.start).toBe('');
}

const releases = readdirSync(import.meta.dirname)
  .filter((file) => file.endsWith('.txt'))
  .map((file) => path.basename(file, '.txt'));

for (const release of releases) {
  const table = readTable(release);
  // Each needs a site of its own. Only here are commands and a browser's storage tried; formats.test.ts opens all rows.
  if (!isWhole && !table.some(({ start }) => /^(lab |browser$)/.test(start))) continue;

  test(`the addresses of ${release} still lead to the same things, with its data`, async ({ browser }) => {
    const time = table.find(({ start }) => start.startsWith('at '))?.start.slice(3) ?? '';
    const baseURL = await startSite(release, await freePort(), Date.parse(time));
    const context = await browser.newContext({ baseURL });
    const { request } = context;
    for (const line of table) {
      const [what, value = ''] = line.start.split(' ');
      if (what === 'cookie') {
        await context.clearCookies();
        await context.addCookies([{ name: 'next-auth.session-token', value, url: baseURL }]);
      } else if (what === 'sign-in') {
        await context.clearCookies();
        await signIn(request, value, line.texts[0] ?? '');
      } else if (what === 'browser') {
        await sendWaitingWork(await context.newPage(), release);
      } else if (what?.startsWith('/')) await expectPage(request, line);
    }
    await context.close();
  });

  const commands = table.filter(({ start }) => start.startsWith('lab '));
  if (commands.length === 0) continue;
  test(`the commands of ${release} still answer the same`, async () => {
    for (const line of commands) {
      const [, ...words] = [...line.start.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
      const printed: string[] = [];
      await lab(words, (text) => printed.push(text)).catch((error: Error) => printed.push(error.message));
      expectTexts(printed.join('\n'), line);
    }
  });
}

test('npm run lab -- matrix begins to search', async () => {
  // Only its beginning: all cells take half a minute.
  const { stderr } = runCommand(['npm', 'run', '-s', 'lab', '--', 'matrix']);
  const [progress] = await once(stderr!, 'data');
  expect(String(progress)).toMatch(/^\d+ of \d+ cells/);
});
