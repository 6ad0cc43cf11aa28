// Learners keep their data, the addresses they saved and the commands they scripted. For each format there is a
// database (prisma/formats/COMMIT.sql) and a table of what the site answered with it (COMMIT.txt in this folder).
// Addresses that need no data stand once, in addresses.txt. Each answer must still contain the texts of its line, apart
// from markup, spaces and case:
//
//   /ADDRESS | TEXT | TEXT        a page or a download; a redirect is followed
//   lab ARGUMENTS | TEXT | TEXT   `npm run lab -- ARGUMENTS`
//   start COMMAND                 `npm` or `fencepost` starts a site on this database; tables without it share a site
//   at TIME                       the time at which the site runs
//   secret KEY                    its session key, if it has one of its own
//   cookie TOKEN [| NAME]         who opens the next addresses: the browser with this session
//   sign-in EMAIL | PASSWORD      or the owner of this account
//   visitor                       or a browser that has never been here
//   browser [WHO]                 opens a page with the storage in prisma/formats/COMMIT.browser.json, which sends it
//   send WHO                      posts the waiting work in prisma/formats/COMMIT.waiting.json, as an open tab does
//   merge [WHO]                   imports prisma/formats/COMMIT.data.json, or COMMIT.WHO.data.json
//   export [WHO]                  finds exactly the rows of that file in the export
//   import [WHO]                  does both
//   model NAME ID                 the site has a fake language model, which the samples know by this id
//   reading QUESTION ANSWER | TEXT  asks it to read this answer; a text may be “model asked” or “model not asked”
//   fencepost ARGUMENTS | TEXT    the command; a text may be one of those two, or “exit CODE”
//   input TEXT                    what the next commands read
//   replies readings, or prose    the next commands have the model, which writes this
//   scripts NAME NAME             npm scripts that must exist; running them would change the checkout
//
// The same table also holds on PostgreSQL, if there is a prisma/formats/COMMIT.pgdump (from `pg_dump --inserts`).
// lib/node/store/formats.test.ts compares the rows of the same databases before and after today's migrations.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type APIRequestContext, type Browser, expect, type Page } from '@playwright/test';
import Sqlite from 'better-sqlite3';
import { lab } from '#lib/node/cli/lab/index.ts';
import { migrate } from '#lib/node/store/sqlite/apply-migrations.ts';
import { copyOnto } from '#lib/node/store/sqlite/safety-copy.ts';
import { connectPostgres, type PostgresServer, startPostgres } from '../conformance/servers/postgres.ts';
import { freePort } from '../support/free-port.ts';
import { test } from '../support/pace.ts';
import { needs } from '../support/programs.ts';
import { hydrated } from '../support/scripts.ts';
import { verdict } from '../support/site/answer-verdict.ts';
import { finishConversation } from '../support/site/conversation.ts';
import { type EveningSite, openEveningSite } from '../support/site/evening-site.ts';
import { commandFile, type Environment, node, runFencepost } from '../support/site/own-site.ts';
import { siteSecret } from '../support/site/stored-learner.ts';
import { type ReleasedModel, requestReading, startReleasedModel } from './model.fixture.ts';
import { expectTexts, type Line, lettersOf, readTable, releases, settingOf } from './table.ts';

const root = path.resolve(import.meta.dirname, '..', '..');

const sampleOf = (name: string): string => path.join(root, 'prisma', 'formats', name);
const readSample = (name: string): string => model.withId(readFileSync(sampleOf(name), 'utf8'));
const readDataFile = (release: string, who: string): string => readSample(`${release}${who && `.${who}`}.data.json`);

// A busy machine takes long to start a site.
test.setTimeout(120_000);

let running: ChildProcess | undefined;
let model: ReleasedModel;
let postgres: PostgresServer | undefined;

/** Runs it in its own process group, so that killing the group also ends the processes that it has started. */
function runCommand([command = '', ...args]: readonly string[], env: Environment = {}): ChildProcess {
  running = spawn(command, args, {
    cwd: root,
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, ...env },
  });
  return running;
}

test.afterEach(async () => {
  if (running?.pid) process.kill(-running.pid);
  running = undefined;
  await postgres?.stop();
});

/** Returns the file. */
function loadSqlite(release: string): string {
  const file = test.info().outputPath('site.db');
  new Sqlite(file).exec(readSample(`${release}.sql`)).close();
  return file;
}

/** Returns the database's address. */
async function loadPostgres(release: string): Promise<string> {
  postgres = await startPostgres();
  const client = await connectPostgres(postgres.port);
  await client.query(readSample(`${release}.pgdump`)).finally(() => client.end());
  return `postgres://postgres@127.0.0.1:${postgres.port}/postgres`;
}

const timeOf = (release: string): number => Date.parse(settingOf(readTable(release), 'at')[0] ?? '');
const commandOf = (release: string): string | undefined => settingOf(readTable(release), 'start')[0];

/** With every setting of the README. Returns its address. */
async function startSite(release: string, database: string): Promise<string> {
  const [secret = siteSecret] = settingOf(readTable(release), 'secret');
  const port = await freePort();
  const clock = test.info().outputPath('clock');
  writeFileSync(clock, String(timeOf(release) - Date.now()));
  const address = `http://localhost:${port}`;
  runCommand(commandOf(release) === 'npm' ? ['npm', 'start'] : [...node, commandFile], {
    NODE_OPTIONS: `--import=${path.join(root, 'e2e/support/site/moved-clock.mjs')}`,
    ...model.env,
    MOVED_CLOCK: clock,
    PORT: String(port),
    DATABASE_URL: database,
    NEXTAUTH_URL: address,
    NEXTAUTH_SECRET: secret,
    GITHUB_ID: 'github',
    GITHUB_SECRET: 'of github',
    GOOGLE_ID: 'google',
    GOOGLE_SECRET: 'of google',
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

async function sendWaitingWork(page: Page, release: string, who: string): Promise<void> {
  const stored = JSON.parse(readSample(`${release}.browser.json`));
  await page.goto('/api/health');
  await page.evaluate(
    (items) => {
      localStorage.clear();
      for (const [key, value] of Object.entries(items))
        localStorage.setItem(key, typeof value === 'string' ? value : JSON.stringify(value));
    },
    who ? stored[who] : stored,
  );
  await page.goto('/lessons');
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).not.toMatch(/outbox|note/);
  await expect(page.getByText('not saved')).toBeHidden();
  await page.close();
}

async function postWaitingWork(request: APIRequestContext, release: string, who: string): Promise<void> {
  const data = JSON.parse(readSample(`${release}.waiting.json`))[who];
  const { answers } = await (await request.post('/api/reviews', { data })).json();
  expect(answers).toMatchObject(data.operations.map(() => ({ kind: 'saved' })));
}

async function importDataFile(request: APIRequestContext, data: string): Promise<void> {
  await expect(await request.post('/api/import?write=true', { data: Buffer.from(data) })).toBeOK();
}

/** An undo names its event by that event's version instead. */
const withoutIds = (rows: readonly Record<string, unknown>[]): readonly Record<string, unknown>[] =>
  rows.map(({ id: _, ...row }) =>
    row.undoes ? { ...row, undoes: rows.find(({ id }) => id === row.undoes)?.version } : row,
  );

async function expectExport(request: APIRequestContext, data: string): Promise<void> {
  const { tables } = await (await request.get('/api/export/data.json')).json();
  // An import leaves the account alone, and gives rows new ids, since other users may have the old ones.
  const { User: _, ...brought } = JSON.parse(data).tables as Record<string, Record<string, unknown>[]>;
  for (const [name, rows] of Object.entries(brought)) {
    expect.soft(tables[name], name).toHaveLength(rows.length);
    const exported = withoutIds(tables[name]);
    for (const row of withoutIds(rows)) expect.soft(exported, name).toContainEqual(expect.objectContaining(row));
  }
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

async function followTable(browser: Browser, release: string, baseURL: string): Promise<void> {
  const table = readTable(release);
  const context = await browser.newContext({ baseURL });
  const { request } = context;
  for (const line of table) {
    const [what = '', value = '', answerId = ''] = line.start.split(' ');
    if (['cookie', 'sign-in', 'visitor'].includes(what)) await context.clearCookies();
    if (what === 'cookie')
      await context.addCookies([{ name: line.texts[0] ?? 'next-auth.session-token', value, url: baseURL }]);
    else if (what === 'sign-in') await signIn(request, value, line.texts[0] ?? '');
    else if (what === 'browser') await sendWaitingWork(await context.newPage(), release, value);
    else if (what === 'send') await postWaitingWork(request, release, value);
    else if (what === 'reading')
      expectTexts(`${await requestReading(request, value, answerId)} ${model.takeUse()}`, line);
    else if (what.startsWith('/')) await expectPage(request, line);
    if (['merge', 'import'].includes(what)) await importDataFile(request, readDataFile(release, value));
    if (['export', 'import'].includes(what)) await expectExport(request, readDataFile(release, value));
  }
  await context.close();
}

async function followCommands(table: readonly Line[]): Promise<void> {
  const env = { DATABASE_URL: `file:${test.info().outputPath('site.db')}`, LLM_BASE_URL: '', LLM_MODEL: '' };
  let input = '';
  for (const line of table) {
    const [what, ...words] = [...line.start.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
    if (what === 'input') input = words.join(' ');
    else if (what === 'replies') {
      Object.assign(env, model.env);
      model.fake.reset();
      if (words[0] === 'prose') model.fake.reply = () => 'Well done.';
    } else if (what === 'scripts') {
      const { scripts } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
      expect.soft(Object.keys(scripts)).toEqual(expect.arrayContaining(words));
    } else if (what === 'fencepost') {
      const { status, stdout, stderr } = await runFencepost(words, env, input);
      expectTexts(`exit ${status}, ${model.takeUse()}: ${stdout} ${stderr}`, line);
    } else if (what === 'lab') {
      const printed: string[] = [];
      await lab(words, (text) => printed.push(text)).catch((error: Error) => printed.push(error.message));
      expectTexts(printed.join('\n'), line);
    }
  }
}

test('the addresses that need no data still lead to the same things', async ({ request }) => {
  test.slow();
  for (const line of readTable('addresses')) await expectPage(request, line);
});

test('no format opens the course’s pages again', () => {
  const isOfCourse = ({ start }: Line) => /^\/(lessons|demos|manual|decisions|wizard)\b/.test(start);
  expect(releases.flatMap(readTable).filter(isOfCourse), 'they belong in addresses.txt').toEqual([]);
});

// Starting a site takes several times as long as such a table.
test.describe('between releases', () => {
  test.describe.configure({ mode: 'default' });
  let site: EveningSite;
  test.beforeAll(async () => {
    model = await startReleasedModel([]);
    site = await openEveningSite('formats');
  });
  test.afterAll(() => Promise.all([site.close(), model.fake.close()]));

  async function load(format: string): Promise<void> {
    const file = loadSqlite(format);
    await migrate(file);
    // The site has its database open, and locks it while its maintenance writes.
    const sample = new Sqlite(file);
    await expect(() => copyOnto(sample, site.file)).toPass();
    sample.close();
    await site.moveTo(timeOf(format));
  }

  for (const format of releases.filter((one) => !commandOf(one))) {
    test(`the data of ${format} still shows on its pages`, async ({ browser }) => {
      const needsOwnSite = readTable(format).some(({ start }) => /^(lab|fencepost|scripts|secret|model) /.test(start));
      expect(needsOwnSite || existsSync(sampleOf(`${format}.pgdump`)), 'add the line “start fencepost”').toBe(false);
      await load(format);
      await followTable(browser, format, site.address);
    });
  }

  test('an unfinished attempt of a former format is finished with its words', async ({ page, context }) => {
    const table = readTable('516b90c');
    const words = 'I take a redis lock on the seat and then write the booking.';
    await load('516b90c');
    await context.addCookies([
      { name: 'next-auth.session-token', value: settingOf(table, 'cookie')[0], url: site.address },
    ]);
    await page.goto(site.address + table.find(({ texts }) => texts.includes('Finish this answer')).start);
    await expect(page.getByRole('main')).toContainText(words);
    const finish = page.getByRole('button', { name: /^Finish this answer/ });
    await hydrated(finish);
    await finish.click();
    await page.getByText('All that you said').click();
    await expect(page.locator('details[open]', { hasText: 'All that you said' })).toContainText(words);
    await finishConversation(page);
    await page.reload();
    await expect(verdict(page)).toContainText(words);
  });
});

for (const release of releases.filter(commandOf)) {
  test.describe(() => {
    const table = readTable(release);
    test.beforeEach(async () => {
      model = await startReleasedModel(table);
    });
    test.afterEach(() => model.fake.close());

    const title = `the addresses of ${release} still lead to the same things, with its data`;
    test(title, async ({ browser }) =>
      followTable(browser, release, await startSite(release, `file:${loadSqlite(release)}`)),
    );
    if (existsSync(sampleOf(`${release}.pgdump`))) {
      test(`${title} on PostgreSQL`, needs('postgres'), async ({ browser }) =>
        followTable(browser, release, await startSite(release, await loadPostgres(release))),
      );
    }

    if (table.some(({ start }) => /^(lab|fencepost) /.test(start)))
      test(`the commands of ${release} still answer the same`, () => followCommands(table));
  });
}

test('npm run lab -- matrix begins to search', async () => {
  // Only its beginning: all cells take half a minute.
  const { stderr } = runCommand(['npm', 'run', '-s', 'lab', '--', 'matrix']);
  const [progress] = await once(stderr!, 'data');
  expect(String(progress)).toMatch(/^\d+ of \d+ cells/);
});
