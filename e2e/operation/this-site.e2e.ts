// A site without NEXTAUTH_URL behind nginx. Most set-ups use a real host name, because a browser sends no
// Sec-Fetch-Site there over plain HTTP.
import path from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { freshEmail, password, signIn, signUp } from '../support/account-forms.ts';
import { gradeCard } from '../support/answers/card.ts';
import { freePort } from '../support/free-port.ts';
import { allSent } from '../support/outbox.ts';
import { lacks } from '../support/programs.ts';
import { collectErrors, holdScripts, hydrated } from '../support/scripts.ts';
import { insecureHost as host } from '../support/settings.ts';
import { type OwnSite, type Running, startSite } from '../support/site/own-site.ts';
import { makeCertificate, plainNginx, proxyExample, startNginx } from '../support/site/proxies.ts';
import { callAction, serverActions } from '../support/site/server-actions.ts';
import { grade, newFolder, postRoutes, rowsIn } from './client.ts';

const setUps = [
  { name: 'an nginx that hides the host', host, more: '', needsScripts: true },
  { name: 'the manual’s nginx', host },
  { name: 'a tunnel to another port of localhost', host: 'localhost' },
  { name: 'a proxy on localhost that hides the host', host: 'localhost', more: '' },
].map((setUp) => ({ ...setUp, port: 0 }));

let site: OwnSite;
let nginx: Running;
let tlsPort = 0;
let otherPort = 0;

test.describe.configure({ mode: 'default' });
test.skip(...lacks('nginx', 'openssl'));
test.beforeAll(async () => {
  const folder = newFolder('proxy');
  site = await startSite(path.join(folder, 'site.db'), { env: { NEXTAUTH_URL: undefined } });
  for (const setUp of setUps) setUp.port = await freePort();
  tlsPort = await freePort();
  otherPort = await freePort();
  makeCertificate(folder, host);
  const servers = [
    ...setUps.map(({ port, more }) => plainNginx(port, site.port, more)),
    proxyExample('nginx', host, site.port),
    `server { listen 127.0.0.1:${otherPort}; default_type text/html; return 200 'Another site'; }`,
  ];
  nginx = await startNginx(folder, servers.join('\n'), tlsPort);
});
test.afterAll(() => Promise.all([nginx.stop(), site.stop()]));

async function press(page: Page, name: RegExp): Promise<void> {
  await hydrated(page.getByRole('button', { name }));
  await page.getByRole('button', { name }).click();
}

async function sendAnswer(page: Page): Promise<void> {
  await page.goto('/practice/booking');
  const field = page.getByRole('main').getByRole('textbox');
  await hydrated(field);
  await field.fill('I take a redis lock on the seat and then write the booking.');
  await press(page, /^Done/);
}

async function chooseFile(page: Page): Promise<void> {
  await page.goto('/review/import');
  await hydrated(page.getByLabel('Choose a file'));
  const file = { name: 'cards.txt', mimeType: 'text/plain', buffer: Buffer.from('Q: Why?\nA: Because.') };
  await page.getByLabel('Choose a file').setInputFiles(file);
}

async function sendSignUpForm(page: Page): Promise<void> {
  await page.goto('/sign-up');
  await page.getByLabel('E-mail').fill(freshEmail());
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Create the account' }).click();
}

async function restart(NEXTAUTH_URL?: string): Promise<void> {
  await site.stop();
  site = await startSite(site.file, { port: site.port, env: { NEXTAUTH_URL } });
}

const adviceOn = (page: Page): Locator => page.getByText(/set NEXTAUTH_URL/);

test('behind a plain HTTP proxy that hides the host, a learner does everything and stays at that address', async ({
  browser,
}) => {
  const baseURL = `http://${host}:${setUps[0].port}`;
  const page = await browser.newPage({ baseURL });
  const errors = collectErrors(page);
  await page.goto('/plan');
  await press(page, /^Plan my evenings/);
  await press(page, /^Start/);
  await page.waitForURL(`${baseURL}/lessons/**`);
  await page.getByRole('link', { name: 'Leave' }).click();
  await expect(page).toHaveURL(`${baseURL}/`);
  const calendar = await page.evaluate(async () => (await fetch('/plan/evenings.ics')).text());
  expect(calendar).toContain(`URL;VALUE=URI:${baseURL}\r\n`);
  await sendAnswer(page);
  await page.waitForURL(`${baseURL}/practice/booking/*`);
  await chooseFile(page);
  await expect(page.getByRole('button', { name: 'Import 1 card' })).toBeVisible();
  const email = freshEmail();
  await signUp(page, email);
  await press(page, /^Sign out$/);
  await expect(page).toHaveURL(`${baseURL}/`);
  await signIn(page, email);
  await expect(page).toHaveURL(`${baseURL}/`);
  for (const address of ['/api/auth/signin', '/sign-up', '/account/']) {
    await page.goto(address);
    await expect(page).toHaveURL(`${baseURL}/account`);
  }
  await press(page, /^Sign out everywhere/);
  await expect(page).toHaveURL(`${baseURL}/`);
  expect(errors).toEqual([]);
  await page.close();
});

test('behind a proxy that hides the host, a form that is sent before its scripts arrive saves', async ({ browser }) => {
  const baseURL = `http://${host}:${setUps[0].port}`;
  const page = await browser.newPage({ baseURL });
  const early = 'I put a unique constraint on the seat, and insert the booking.';
  let release = await holdScripts(page);
  await page.goto('/plan', { waitUntil: 'commit' });
  await page.getByRole('button', { name: /^Plan my evenings/ }).click({ noWaitAfter: true });
  release();
  await expect(page).toHaveURL(`${baseURL}/`);
  release = await holdScripts(page);
  await page.goto('/practice/booking', { waitUntil: 'commit' });
  await page.getByLabel('Your answer').fill(early);
  await page.getByRole('button', { name: /^Done/ }).click({ noWaitAfter: true });
  release();
  await page.waitForURL(`${baseURL}/practice/booking/*`);
  expect(JSON.stringify(rowsIn(site.file))).toContain(early);
  await page.close();
});

for (const setUp of setUps) {
  test(`behind ${setUp.name}, the site’s own page saves and another site’s does not`, async ({ browser }) => {
    const baseURL = `http://${setUp.host}:${setUp.port}`;
    const page = await browser.newPage({ baseURL });
    await page.goto('/review');
    await gradeCard(page, 'knew');
    await allSent(page);
    await signUp(page, freshEmail());
    // From another port of the same host, the browser even sends the learner's cookie.
    const other = `http://${setUp.host}:${otherPort}`;
    await page.goto(other);
    const before = rowsIn(site.file);
    await page.evaluate(async (address) => {
      const post = { method: 'POST', body: '{"seen":null}', credentials: 'include' } as const;
      await fetch(address, { ...post, mode: 'no-cors' });
      await fetch(address, { ...post, headers: { 'Fencepost-Origin': location.origin } }).catch(() => {});
    }, `${baseURL}/api/sign-out`);
    await page.setContent(`<form method="post" action="${baseURL}/sign-up"><button>Send</button></form>`);
    const [reply] = await Promise.all([page.waitForResponse(`${baseURL}/sign-up`), page.getByText('Send').click()]);
    expect(reply.status()).toBe(403);
    await page.waitForURL(`${baseURL}/sign-up`);
    expect(await page.evaluate(async () => (await (await fetch('/api/me')).json()).who)).not.toBeNull();
    expect(rowsIn(site.file).User).toEqual(before.User);
    await page.close();
  });

  const outcome = setUp.needsScripts ? 'names the setting' : 'saves';
  test(`behind ${setUp.name}, a form without scripts ${outcome}`, async ({ browser }) => {
    const page = await browser.newPage({ baseURL: `http://${setUp.host}:${setUp.port}`, javaScriptEnabled: false });
    await sendSignUpForm(page);
    await expect(setUp.needsScripts ? adviceOn(page) : page.getByText('Your account is ready.')).toBeVisible();
    await page.close();
  });
}

test('every route and action refuses another site, and a program without an origin still saves', async () => {
  const proxy = `http://127.0.0.1:${setUps[0].port}`;
  const headers = { origin: 'http://other.test' };
  const replies = await Promise.all([
    ...postRoutes.map((route) => fetch(`${proxy}/api/${route}`, { method: 'POST', body: '{}', headers })),
    ...serverActions().map((action) => callAction(proxy, action, '[]', headers)),
  ]);
  expect(replies.filter(({ status }) => status !== 403).map(({ url }) => url)).toEqual([]);
  expect((await grade(proxy)).status).toBe(200);
});

test('over HTTPS nothing is saved, the page and the log name the setting, and the work is sent once it is set', async ({
  browser,
}) => {
  const baseURL = `https://${host}:${tlsPort}`;
  const { file } = site;
  await restart();
  const before = rowsIn(file);
  const plain = await browser.newPage({ baseURL, ignoreHTTPSErrors: true, javaScriptEnabled: false });
  await sendSignUpForm(plain);
  await expect(adviceOn(plain)).toBeVisible();
  await plain.close();
  const page = await browser.newPage({ baseURL, ignoreHTTPSErrors: true });
  const signInAnyone = async (): Promise<void> => {
    await page.goto('/sign-in');
    await hydrated(page.getByLabel('E-mail'));
    await page.getByLabel('E-mail').fill(freshEmail());
    await page.getByLabel('Password').fill(password);
    await press(page, /^Sign in$/);
  };
  const addCard = async (): Promise<void> => {
    await page.goto('/review/cards/new');
    await hydrated(page.getByRole('button', { name: /^Add card/ }));
    for (const at of [0, 1]) await page.locator('main textarea').nth(at).fill('Why?');
    await press(page, /^Add card/);
    await expect(page.getByText('The note at the top says why.')).toBeVisible();
  };
  const saves = [
    signInAnyone,
    addCard,
    () => page.goto('/phone').then(() => page.getByRole('button', { name: 'Try again' }).waitFor()),
    () => chooseFile(page),
    () => page.goto('/plan/tomorrow').then(() => press(page, /^Start/)),
    () => sendAnswer(page),
    () => page.goto('/review').then(() => gradeCard(page, 'knew')),
  ];
  for (const save of saves) {
    await save();
    await expect(adviceOn(page)).toBeInViewport();
    await expect(page.getByText('did not answer')).toBeHidden();
  }
  expect(rowsIn(file).User).toEqual(before.User);
  expect(site.log().match(/.*NEXTAUTH_URL.*/g)).toEqual([expect.stringContaining(baseURL)]);
  await restart(baseURL);
  await page.reload();
  await allSent(page);
  await expect(adviceOn(page)).toBeHidden();
  expect(rowsIn(file).ReviewLog).toHaveLength(before.ReviewLog.length + 1);
  await page.close();
});

test('with an https setting, a page on plain HTTP keeps its work and names that address, and localhost saves', async ({
  browser,
}) => {
  const secure = `https://${host}:${tlsPort}`;
  const baseURL = `http://${host}:${setUps[1].port}`;
  await restart(secure);
  const before = rowsIn(site.file);
  const plain = await browser.newPage({ baseURL, javaScriptEnabled: false });
  await sendSignUpForm(plain);
  await expect(adviceOn(plain)).toContainText(`Open ${secure}`);
  const page = await browser.newPage({ baseURL });
  await page.goto('/review');
  await gradeCard(page, 'knew');
  await expect(adviceOn(page)).toContainText(`Open ${secure}`);
  expect(rowsIn(site.file).User).toEqual(before.User);
  expect(site.log().match(/.*Refused.*/g)).toEqual([expect.stringMatching(`${baseURL}.*${secure}.*NEXTAUTH_URL`)]);
  const local = await browser.newPage({ baseURL: `http://localhost:${site.port}` });
  await signUp(local, freshEmail());
  expect(await local.evaluate(async () => (await (await fetch('/api/me')).json()).who)).not.toBeNull();
  await restart();
  await page.reload();
  await allSent(page);
  expect(rowsIn(site.file).ReviewLog).toHaveLength(before.ReviewLog.length + 1);
  await Promise.all([plain.close(), page.close(), local.close()]);
});
