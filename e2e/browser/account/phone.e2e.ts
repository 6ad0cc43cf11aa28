// A learner goes from a laptop to a phone through the QR code: over plain HTTP, and by the manual's way to HTTPS.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseEnv } from 'node:util';
import { type Browser, chromium, expect, type Page } from '@playwright/test';
import jsQR from 'jsqr';
import sharp from 'sharp';
import { newFolder } from '../../operation/client.ts';
import { cardButton } from '../../support/answers/card.ts';
import { objectionsInBothThemes } from '../../support/axe.ts';
import { freePort } from '../../support/free-port.ts';
import { lessonBar } from '../../support/lesson-page.ts';
import { paceBrowser, test } from '../../support/pace.ts';
import { needs, programPath } from '../../support/programs.ts';
import { hydrated } from '../../support/scripts.ts';
import { flags, insecureHost, port } from '../../support/settings.ts';
import { root, startProgram, startSite } from '../../support/site/own-site.ts';
import { touchAfterPause } from '../../support/site/pause.ts';

const onPhone = { viewport: { width: 390, height: 844 }, hasTouch: true };
const button = (page: Page, name: string) => page.getByRole('button', { name });
const title = (page: Page) => page.getByRole('heading', { level: 1 });
const fetchJson = (page: Page, address: string) => page.evaluate(async (one) => (await fetch(one)).json(), address);
const hasProof = (page: Page) => page.waitForFunction(() => localStorage.getItem('fencepost-user')?.includes('proof'));

const stops: (() => Promise<unknown>)[] = [];
test.afterEach(() => Promise.all(stops.splice(0).map((stop) => stop())));

/** Unlike the suite's own browser, this one draws pixels. */
async function launch(env = {}): Promise<Browser> {
  const browser = await chromium.launch({ args: flags, env: { ...process.env, ...env } });
  stops.push(() => browser.close());
  return paceBrowser(browser);
}

async function scan(laptop: Page): Promise<string> {
  await button(laptop, 'Menu').click();
  await laptop.getByRole('banner').getByRole('link', { name: 'Open on my phone' }).click();
  const picture = await laptop.getByRole('img', { name: 'QR code' }).screenshot();
  const { data, info } = await sharp(picture).ensureAlpha().raw().toBuffer({ resolveWithObject: true });
  return jsQR(new Uint8ClampedArray(data), info.width, info.height, { inversionAttempts: 'dontInvert' })?.data ?? '';
}

async function read(page: Page): Promise<void> {
  await page.goto('/lessons/leases');
  await button(page, 'Mark as read').click();
  await hasProof(page);
}

test('a plan goes on in a second browser, which keeps its work, until a sign-out ends both', async ({ browser }) => {
  const baseURL = `http://${insecureHost}:${port}`;
  const laptop = await (await launch()).newPage({ baseURL, colorScheme: 'dark' });
  await laptop.goto('/plan');
  await button(laptop, 'Plan my evenings').click();
  const countdown = await laptop.getByText(/days to your interview/).innerText();
  await button(laptop, 'Start').click();
  await lessonBar(laptop).getByRole('button').last().click();
  await expect(laptop.locator('[data-screen="2"]')).toBeAttached();
  await laptop.getByRole('link', { name: 'Leave' }).click();
  await laptop.waitForURL('/');
  const link = await scan(laptop);
  await expect(laptop.getByText(link, { exact: true })).toBeVisible();

  const phone = await browser.newPage({ baseURL, ...onPhone });
  stops.push(() => phone.close());
  await read(phone);
  await phone.route('/api/reviews', (route) => route.abort());
  const note = phone.locator('[data-note="lesson:leases"]');
  await note.scrollIntoViewIfNeeded();
  await note.getByRole('button', { name: 'Add a note' }).click();
  await phone.getByLabel('Your note').fill('still in the outbox');

  await phone.goto(link.slice(0, -1));
  await expect(title(phone)).toHaveText('This code is not valid');
  await phone.goto(link);
  await expect(phone.getByText('Your progress here is added')).toBeVisible();
  expect(await objectionsInBothThemes(phone)).toEqual([]);
  await button(phone, 'Continue here').tap();
  await expect(phone.getByText(countdown)).toBeVisible();
  await phone.unrouteAll();
  await button(phone, 'Menu').tap();
  await expect(phone.getByRole('link', { name: 'Offline use and installing need HTTPS' })).toBeVisible();
  await phone.goto(link);
  await expect(title(phone)).toHaveText('This code was already used');
  expect(await fetchJson(laptop, '/api/me')).toMatchObject({ read: ['leases'] });
  expect(await fetchJson(laptop, '/api/notes?about=lesson:leases')).toMatchObject({ text: 'still in the outbox' });
  await expect(phone.getByText('can no longer find')).toBeHidden();

  for (const page of [laptop, phone]) await page.goto('/');
  await hydrated(button(phone, 'min left'));
  await button(phone, 'min left').tap();
  await expect(phone.locator('[data-screen="2"]')).toBeAttached();
  const before = await title(laptop).innerText();
  const { steps } = await fetchJson(phone, '/api/tonight');
  for (const at of steps.keys()) {
    await expect(phone.locator('[data-next-step]')).toBeEnabled();
    await phone.locator('[data-next-step]').tap();
    await phone.waitForURL(steps[at + 1]?.href ?? '/');
    if (at > 0) continue;
    await expect.poll(async () => (await fetchJson(laptop, '/api/tonight')).steps[0].state).toBe('moved');
    await touchAfterPause(laptop);
    await expect(title(laptop)).not.toHaveText(before);
  }
  await expect(title(phone)).toHaveText('Done for tonight');
  await button(laptop, 'min left').click();
  await expect(title(laptop)).toHaveText('Done for tonight');
  await phone.goto('/account');
  await hydrated(phone.getByText('Shared or lost device?'));
  await expect(button(phone, 'Sign out everywhere')).toBeHidden();
  await phone.getByText('Shared or lost device?').tap();
  await phone.getByRole('button', { name: 'Sign out', exact: true }).tap();
  await expect(phone.getByText('Check that your other device')).toBeInViewport({ ratio: 1 });
  await button(phone, 'Stay signed in').tap();
  await phone.evaluate(() => localStorage.setItem('fencepost.draft.answer', '{}'));

  await button(laptop, 'Menu').click();
  await laptop.getByRole('link', { name: 'Account' }).click();
  await laptop.getByText('Shared or lost device?').click();
  await button(laptop, 'Sign out everywhere').dblclick();
  await expect(laptop.getByText('you lose your progress on all devices')).toBeVisible();
  await button(laptop, 'Sign out and lose my progress').press('Enter');
  await laptop.waitForURL('/');
  await phone.goto('/', { waitUntil: 'commit' });
  // The page reloads after it has deleted the drafts.
  await phone.waitForFunction(
    () => performance.navigation.type === 1 && !JSON.stringify(localStorage).includes('fencepost.draft.'),
  );
  await expect(phone.getByText('signed in or out on another device')).toBeVisible();
  for (const page of [laptop, phone]) expect(await fetchJson(page, '/api/me')).toMatchObject({ who: null });
});

test(
  'the manual’s way to HTTPS on a laptop opens the cards offline on a phone',
  needs('caddy', 'certutil'),
  async () => {
    test.slow();
    const folder = newFolder('https');
    const sitePort = await freePort();
    const manual = readFileSync(path.join(root, 'content/manual/running.md'), 'utf8')
      .replaceAll('192.168.1.20:3443', `${insecureHost}:${await freePort()}`)
      .replaceAll(':3000', `:${sitePort}`);
    const [, caddyfile = '', settings = '', certificate = ''] =
      /### On a laptop.*?```caddyfile\n(.*?)```.*?```sh\n(.*?)```.*?`(\S+\.crt)`/s.exec(manual) ?? [];
    writeFileSync(path.join(folder, 'Caddyfile'), caddyfile.replace('tls', 'bind 127.0.0.1\ntls'));
    const home = { HOME: folder, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder };
    const caddy = await startProgram([programPath('caddy'), 'run'], home, 'certificate obtained', folder);
    stops.push(caddy.stop);
    const site = await startSite(path.join(folder, 'site.db'), { port: sitePort, env: parseEnv(settings) });
    stops.push(site.stop);

    // Chromium's counterpart of a phone's settings for certificates.
    mkdirSync(path.join(folder, '.pki/nssdb'), { recursive: true });
    const trust = ['-d', 'sql:.pki/nssdb', '-A', '-t', 'C,,', '-n', 'laptop', '-i', certificate];
    execFileSync(programPath('certutil'), trust, { cwd: folder });
    const browser = await launch(home);
    const laptop = await browser.newPage({ baseURL: site.address });
    const phone = await browser.newPage({ ...onPhone, serviceWorkers: 'allow' });
    // The laptop has no progress, and becomes a guest for the code.
    await laptop.goto('/');
    await phone.goto(await scan(laptop));
    await button(phone, 'Continue here').tap();
    await phone.waitForURL(({ pathname }) => pathname === '/');
    await hasProof(laptop);
    await read(laptop);
    await expect.poll(() => fetchJson(phone, '/api/me')).toMatchObject({ read: ['leases'] });
    await phone.reload();
    await button(phone, 'Menu').tap();
    await expect(phone.getByText('Ready offline')).toBeVisible({ timeout: 90_000 });
    await expect(phone.getByText('need HTTPS')).toBeHidden();
    await caddy.stop('SIGKILL');
    await phone.goto(`${phone.url()}review`);
    await expect(cardButton(phone, 'show')).toBeVisible();
  },
);
