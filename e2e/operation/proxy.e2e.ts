// The manual's examples for nginx and Caddy, and nginx with nothing but `proxy_pass`. Only ports and the certificate
// are changed.

import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { freshEmail, signUp } from '../support/account-forms.ts';
import { gradeCard } from '../support/answers/card.ts';
import { freePort } from '../support/free-port.ts';
import { allSent } from '../support/outbox.ts';
import { lacks, needs, programPath } from '../support/programs.ts';
import { collectErrors } from '../support/scripts.ts';
import { type OwnSite, type Running, startProgram, startSite } from '../support/site/own-site.ts';
import { makeCertificate, proxyExample, startNginx } from '../support/site/proxies.ts';
import { grade, newFolder } from './client.ts';

/** Browsers find every name under localhost on this machine. */
const host = 'study.localhost';

let folder = '';
let port = 0;
let site: OwnSite;
let proxy: Running | undefined;

test.describe.configure({ mode: 'default' });
test.skip(...lacks('openssl'));
test.beforeAll(async () => {
  folder = newFolder('proxy');
  port = await freePort();
  makeCertificate(folder, host);
  const env = { NEXTAUTH_URL: `https://${host}:${port}`, LISTEN_ADDRESS: '127.0.0.1' };
  site = await startSite(path.join(folder, 'site.db'), { env });
});
test.afterEach(() => proxy?.stop());
test.afterAll(() => site.stop());

const example = (language: string): string => proxyExample(language, host, site.port);

function startCaddy(): Promise<Running> {
  const local = example('caddyfile').replace(' {', `:${port} {\n bind 127.0.0.1\n tls ${host}.crt ${host}.key`);
  writeFileSync(`${folder}/Caddyfile`, `{\n admin off\n auto_https off\n}\n${local}`);
  return startProgram(
    [programPath('caddy'), 'run'],
    { XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder },
    'serving initial',
    folder,
  );
}

/** The status of an import of 2 MB. */
const importStatus = (page: Page): Promise<number> =>
  page.evaluate(
    async () => (await fetch('/api/import', { method: 'POST', body: `a,${'long '.repeat(400_000)}` })).status,
  );

const proxies: readonly (readonly [string, () => Promise<Running>, boolean])[] = [
  ['nginx as in the manual', () => startNginx(folder, example('nginx'), port), true],
  [
    'nginx with its defaults',
    () => startNginx(folder, example('nginx').replace(/^ *(client_max_body_size|proxy_set_header).*/gm, ''), port),
    false,
  ],
  ['Caddy as in the manual', startCaddy, true],
];

for (const [name, start, takesLargeFiles] of proxies) {
  const options = needs(start === startCaddy ? 'caddy' : 'nginx');
  test(`behind ${name}, a learner saves, signs up and signs out`, options, async ({ browser }) => {
    proxy = await start();
    const baseURL = `https://${host}:${port}`;
    const page = await browser.newPage({ baseURL, ignoreHTTPSErrors: true });
    const errors = collectErrors(page);
    const lesson = await page.goto('/lessons/fencing');
    expect(lesson?.headers()['strict-transport-security']).toBe('max-age=31536000');
    await page.getByRole('button', { name: 'Mark as read' }).click();
    await expect(page.getByText('You have read this page.')).toBeVisible();
    await page.goto('/review');
    await gradeCard(page, 'knew');
    await allSent(page);
    await signUp(page, freshEmail());
    const saved = await page.evaluate(async () => (await (await fetch('/api/export/data.json')).json()).tables);
    expect(saved).toMatchObject({ LessonRead: [{ slug: 'fencing' }], ReviewLog: [{ grade: 3 }] });
    expect(await page.context().cookies()).toContainEqual(
      expect.objectContaining({ name: expect.stringMatching(/^__Secure-fencepost-.+session-token$/), secure: true }),
    );
    expect(errors).toEqual([]);
    expect((await importStatus(page)) !== 413).toBe(takesLargeFiles);
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await expect(page).toHaveURL(`${baseURL}/`);
    await page.close();
  });
}

test('a request from another site is still refused', async () => {
  expect((await grade(`http://127.0.0.1:${site.port}`, { origin: 'https://other.example' })).status).toBe(403);
  expect((await grade(`http://127.0.0.1:${site.port}`, { origin: `https://${host}:${port}` })).status).toBe(200);
});
