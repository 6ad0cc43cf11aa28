// The tarball, installed outside the checkout: the site, a backup while it runs, and a restore in another home on
// another port.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { getThenDelete } from '#lib/code/locks.fixture.ts';
import { freshEmail, password, signIn, signUp } from '../support/account-forms.ts';
import { gradeCard } from '../support/answers/card.ts';
import { freePort } from '../support/free-port.ts';
import { allSent } from '../support/outbox.ts';
import { collectErrors } from '../support/scripts.ts';
import { type Environment, type Running, root, startProgram } from '../support/site/own-site.ts';
import { rowsIn } from './client.ts';
import { expectSmallInstall } from './installed-size.ts';

const run = promisify(execFile);

let base: string;
const started: Running[] = [];
test.afterAll(async () => {
  await Promise.all(started.map((site) => site.stop()));
  if (base) rmSync(base, { recursive: true, force: true });
});

/** A user with an empty home, who works in it. */
async function newUser(name: string) {
  const home = path.join(base, name);
  const port = await freePort();
  const command = path.join(base, 'bin', 'fencepost');
  mkdirSync(home);
  const env: Environment = {
    HOME: home,
    XDG_DATA_HOME: path.join(home, 'share'),
    PORT: String(port),
  };
  const data = process.platform === 'darwin' ? 'Library/Application Support/fencepost' : 'share/fencepost';
  return {
    address: `http://localhost:${port}`,
    file: path.join(home, data, 'fencepost.db'),
    fencepost: (...args: string[]) => run(command, args, { cwd: home, env: { ...process.env, ...env } }),
    async start(): Promise<Running> {
      started.push(await startProgram([command], env, 'Fencepost is at', home));
      return started.at(-1)!;
    },
  };
}

test('the tarball installs, serves, backs up and restores', async ({ page, browser }) => {
  test.setTimeout(600_000);
  base = mkdtempSync(path.join(os.tmpdir(), 'fencepost-package-'));
  const { stdout } = await run('npm', ['pack', '--silent', '--json', '--pack-destination', base], {
    cwd: root,
    maxBuffer: 1 << 26,
  });
  const [{ filename, files }] = JSON.parse(stdout) as [{ filename: string; files: { path: string }[] }];
  expect(
    files.map((file) => file.path).filter((name) => /(^|\/)\.env$|\.db$|secret$|\.node$|\.test\./.test(name)),
  ).toEqual([]);
  // Like npm 12, this runs no install scripts.
  const options = ['--global', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund'];
  await run('npm', ['install', ...options, '--prefix', base, path.join(base, filename)], { cwd: base });
  expectSmallInstall(base);

  const first = await newUser('first');
  const second = await newUser('second');

  const site = await first.start();
  expect(site.log()).toContain(`Database: ${first.file} (new)`);
  const errors = collectErrors(page);
  await page.goto(`${first.address}/lessons/leases`);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('You have read this page.')).toBeVisible();
  await page.goto(`${first.address}/review`);
  await gradeCard(page, 'knew');
  await allSent(page);
  const email = freshEmail();
  await signUp(page, email, first.address);
  // Each of these needs files or packages that the others do not.
  const imported = await page.request.post(`${first.address}/api/import?write=true`, { data: 'front,back\nown,card' });
  expect(await imported.json()).toMatchObject({ kind: 'report', added: 1 });
  const pages = [
    '',
    'practice/booking',
    'practice/booking/build',
    'practice/code/ticket-sale',
    'code-tools/editor.js',
    'code-tools/worker.js',
    'code-tools/quickjs.wasm',
    'wizard',
    'quiz',
    'demos/seat-14a',
    'demos/break/paused-holder',
    'progress',
    'review/stats',
    'manual/running',
    'decisions/we-fence-our-own-writes',
    'practice/booking/model',
  ];
  for (const address of [...pages, 'sw.js', 'icons/192.png', 'find.json', 'api/deck', 'api/export/deck.apkg']) {
    await expect(await page.request.get(`${first.address}/${address}`), address).toBeOK();
  }
  expect(errors).toEqual([]);

  const lock = path.join(base, 'lock.ts');
  writeFileSync(lock, getThenDelete);
  const checked = await first.fencepost('check', lock, '--property', 'only-owner-releases', '--fault', 'pause:1');
  expect(checked.stdout).toMatch(/^only-owner-releases: violated\n/);

  const backup = path.join(base, 'backup.db');
  await first.fencepost('health');
  await first.fencepost('backup', backup);
  await expect(first.fencepost('restore', backup)).rejects.toMatchObject({
    stderr: expect.stringContaining('Stop the site'),
  });
  expect(await site.stop()).toBe(0);
  expect(site.log()).not.toMatch(/error/i);
  expect(readdirSync(path.dirname(first.file))).toEqual(['fencepost.db', 'fencepost.db.lock', 'nextauth-secret']);
  await expect(first.fencepost('health')).rejects.toMatchObject({ code: 1 });

  await second.fencepost('restore', backup);
  expect(rowsIn(second.file)).toEqual(rowsIn(first.file));
  expect(rowsIn(second.file).ReviewLog).toContainEqual(expect.objectContaining({ kind: 'grade', grade: 3 }));
  const restored = await second.start();
  // A browser sends its cookie to every port.
  await page.goto(`${second.address}/account`);
  await expect(page.getByText(email)).toBeVisible();
  const device = await browser.newPage({ baseURL: second.address });
  await signIn(device, email);
  await expect(device).toHaveURL(`${second.address}/`);
  expect(await (await device.request.get('/api/me')).json()).toMatchObject({ read: ['leases'] });

  // A deletion loads the driver in a thread of its own.
  await page.getByRole('link', { name: 'Delete account' }).click();
  await page.getByLabel('Current password').fill(password);
  await page.getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.getByRole('heading', { name: 'Your data is deleted' })).toBeVisible();
  expect(restored.log()).not.toContain('fencepost: ');
});
