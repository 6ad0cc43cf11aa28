// A site whose operator has set a mail server, closed sign-up and lowered the limit of guests.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, type Page, test } from '@playwright/test';
import Sqlite from 'better-sqlite3';
import { SMTPServer } from 'smtp-server';
import { password, signIn } from '../support/account-forms.ts';
import { freePort } from '../support/free-port.ts';
import { commandFile, type OwnSite, startSite } from '../support/site/own-site.ts';
import { actionNamed, callAction } from '../support/site/server-actions.ts';
import { grade, newFolder, rowsIn } from './client.ts';

const mails: string[] = [];
const mailServer = new SMTPServer({
  disabledCommands: ['STARTTLS'],
  disableReverseLookup: true,
  onAuth: ({ username, password: given }, _, done) =>
    done(given === 'p@$s' ? null : new Error('wrong'), { user: username }),
  onData: (stream, _, done) =>
    void text(stream).then((mail) => done(null, String(mails.push(mail.replace(/=\r\n/g, '').replaceAll('=3D', '='))))),
});
let site: OwnSite;

test.describe.configure({ mode: 'default' });
test.beforeAll(async () => {
  const port = await freePort();
  await once(mailServer.listen(port, '127.0.0.1'), 'listening');
  const env = {
    SMTP_URL: `smtp://site:p%40$s@127.0.0.1:${port}`,
    MAIL_FROM: 'site@example.org',
    SIGN_UP: 'closed',
    GUESTS_PER_HOUR: '2',
  };
  site = await startSite(path.join(newFolder('site'), 'site.db'), { env });
  new Sqlite(site.file)
    .exec("INSERT INTO User (id, email) VALUES ('ada', 'ada@example.org'), ('bob', 'bob@example.org')")
    .close();
});
test.afterAll(async () => {
  await site.stop();
  mailServer.close();
});

async function resetAndSignIn(page: Page, message: string, email: string): Promise<void> {
  const [link = ''] = /http:\S+/.exec(message) ?? [];
  await page.goto(link);
  await page.getByLabel('New password').fill(password);
  await page.getByRole('button', { name: 'Save password' }).click();
  await expect(page.getByText('Your password is changed.')).toBeVisible();
  await signIn(page, email);
  await expect(page).toHaveURL(`${site.address}/`);
  await page.goto(link);
  await expect(page.getByRole('heading', { name: 'This link no longer works' })).toBeVisible();
}

test('a forgotten password is reset by mail, and the page does not show who has an account', async ({ browser }) => {
  const page = await browser.newPage({ baseURL: site.address });
  for (const email of ['nobody@example.org', 'Ada@example.org']) {
    await page.goto('/sign-in');
    await page.getByRole('link', { name: 'Forgot your password?' }).click();
    await expect(page.getByRole('heading', { name: 'Forgot your password?' })).toBeVisible();
    await page.getByLabel('E-mail').fill(email);
    await page.getByRole('button', { name: 'Send me a link' }).click();
    await expect(page.getByText('If that e-mail has an account')).toBeVisible();
  }
  await expect.poll(() => mails).toEqual([expect.stringContaining('To: ada@example.org')]);
  await resetAndSignIn(page, mails[0]!, 'ada@example.org');
  await page.close();
});

test('or by a link that the operator prints', async ({ browser }) => {
  const env = { ...process.env, DATABASE_URL: `file:${site.file}`, NEXTAUTH_URL: site.address };
  const reset = (email: string) =>
    execFileSync(process.execPath, [commandFile, 'reset-password', email], { env, encoding: 'utf8', stdio: 'pipe' });
  expect(() => reset('nobody@example.org')).toThrow('No account');
  const page = await browser.newPage({ baseURL: site.address });
  await resetAndSignIn(page, reset('Bob@example.org'), 'bob@example.org');
  await page.close();
});

test('closed sign-up has no form, and refuses one that is posted', async ({ page }) => {
  await page.goto(`${site.address}/sign-up`);
  await expect(page.getByRole('heading', { name: 'Sign-up is closed' })).toBeVisible();
  const form = new FormData();
  // This is how React sends a form as the second argument.
  form.set('_1_email', 'new@example.org');
  form.set('_1_password', password);
  form.set('0', '[null,"$K1"]');
  expect(await (await callAction(site.address, actionNamed('createAccount'), form)).text()).toContain(
    'takes no new accounts',
  );
  expect(JSON.stringify(rowsIn(site.file).User)).not.toContain('new@example.org');
});

test('a visitor from an address with too many guests is told so, and keeps their work', async ({ browser }) => {
  const crowd = { 'x-forwarded-for': '203.0.113.9' };
  const statuses = [];
  for (const headers of [crowd, crowd, crowd, { 'x-forwarded-for': '203.0.113.10' }])
    statuses.push((await grade(site.address, headers)).status);
  expect(statuses).toEqual([200, 200, 429, 200]);
  const page = await browser.newPage({ baseURL: site.address, extraHTTPHeaders: crowd });
  await page.goto('/lessons/leases');
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(page.getByText('too many new visitors')).toBeInViewport();
  await page.setExtraHTTPHeaders({ 'x-forwarded-for': '203.0.113.11' });
  await page.reload();
  await expect.poll(async () => (await (await page.request.get('/api/me')).json()).read).toEqual(['leases']);
  await page.close();
});
