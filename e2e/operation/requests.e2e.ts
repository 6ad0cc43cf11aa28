// What the site answers to odd addresses and requests, and the headers that it sends.
import http from 'node:http';
import { expect, test } from '@playwright/test';
import { allDecisions } from '#lib/node/course/decisions.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { freshEmail, password, signUp } from '../support/account-forms.ts';
import { objectionsInBothThemes } from '../support/axe.ts';
import { collectErrors, hydrated } from '../support/scripts.ts';

test('a malformed address is a 400 with a page that works', async ({ page, request }) => {
  for (const address of [
    '/demos/%ZZ',
    '/practice/%E0%A4%A',
    '/review/cards/%E0',
    '/api/media/%E0',
    '/%',
    '/demos/%00',
  ]) {
    for (const method of ['GET', 'POST']) {
      const response = await request.fetch(address, { method });
      expect([response.status(), response.headers()['x-frame-options']], address).toEqual([400, 'DENY']);
    }
  }
  const errors = collectErrors(page);
  expect((await page.goto('/lessons/%E0%A4%A'))?.status()).toBe(400);
  await hydrated(page.getByRole('heading', { name: 'This address is malformed' }));
  expect(await objectionsInBothThemes(page)).toEqual([]);
  await page.getByRole('link', { name: 'the lessons' }).click();
  await expect(page).toHaveURL('/lessons');
  expect(errors.filter((error) => !error.includes('400'))).toEqual([]);
});

test('an odd header, cookie or sign-in address is a 400', async ({ request }) => {
  const [script = ''] = /\/_next\/static\/[^"]+\.js/.exec(await (await request.get('/review')).text()) ?? [];
  await request.get('/api/auth/csrf');
  const callbackCookie = (await request.storageState()).cookies.find(({ name }) => name.endsWith('callback-url'));
  const requests: readonly (readonly [string, Record<string, string>?])[] = [
    ['/api/auth/error?error=%E2%82%AC'],
    ['/api/auth/callback/credentials'],
    ['/api/auth/session', { cookie: `${callbackCookie?.name}=nonsense` }],
    ['/account', { rsc: '1', 'next-router-state-tree': 'x' }],
    [script, { range: 'bytes=99999999-' }],
    [script, { 'if-match': '"x"' }],
  ];
  for (const [address, headers = {}] of requests)
    expect((await request.get(address, { headers })).status(), address).toBe(400);
});

for (const path of [
  '/api/reviews',
  '/api/notes',
  '/api/misses',
  '/api/model',
  '/api/auth/callback/credentials',
  '/api/import?x',
  '/api/me',
  '/',
]) {
  test(`after a long body to ${path} is refused, the next request on that connection is answered`, async ({
    baseURL,
  }) => {
    const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
    const send = (to: string, body?: Buffer) =>
      new Promise<number | undefined>((resolve) => {
        const request = http.request(`${baseURL}${to}`, { agent, method: body ? 'POST' : 'GET' }, (response) => {
          response.resume().on('close', () => resolve(response.statusCode));
        });
        // The server may close the connection while the body is still being sent.
        request.on('error', () => resolve(undefined)).end(body);
      });
    await send(path, Buffer.alloc(3_000_000, ' '));
    expect(await send('/api/me')).toBe(200);
    agent.destroy();
  });
}

test('an unknown name, or an address that is odd but well-formed, is a 404', async ({ request }) => {
  for (const address of [
    '/decisions/no-such-note',
    '/practice/no-such-question/model',
    '/demos/no-such-demo',
    '/demos/matrix/constructor',
    '/demos/break/no-such-puzzle',
    '/demos/fix/__proto__',
    '/demos/%25ZZ',
    '/lessons/%25',
    '/practice/%25E0/build',
    '/review/cards/%25E0',
    '/demos/%2F',
    '/manual/..%2Fx',
  ]) {
    expect((await request.get(address)).status(), address).toBe(404);
  }
});

test('every design note and model answer renders, which the build does not try', async ({ request }) => {
  const addresses = [
    ...allDecisions().map(({ slug }) => `/decisions/${slug}`),
    ...allQuestions().map(({ id }) => `/practice/${id}/model`),
  ];
  for (const address of addresses) expect((await request.get(address)).status(), address).toBe(200);
});

for (const address of [
  '/lessons/fencing',
  '/lessons/fencing?from=mail',
  '/wizard',
  '/review?lesson=fencing',
  '/no-such-page',
]) {
  test(`${address} runs its own scripts, and no injected one`, async ({ page, baseURL }) => {
    // To the browser, this is another host.
    const foreign = `${baseURL?.replace('localhost', '127.0.0.1')}/sw.js`;
    const injected = `<script>window.ran = 1</script><img src="/x" onerror="window.ran = 2"><script src="${foreign}"></script>`;
    await page.addInitScript(() => {
      const refused: string[] = [];
      Object.assign(window, { refused });
      document.addEventListener('securitypolicyviolation', (event) =>
        refused.push(`${event.effectiveDirective} ${event.blockedURI}`),
      );
    });
    await page.route(`**${address}`, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace('</body>', `${injected}</body>`) });
    });
    await page.goto(address);
    await hydrated(page.getByRole('banner'));
    await page.evaluate((url) => fetch(url).catch(() => {}), foreign);
    const refused = () => page.evaluate(() => [...new Set(Reflect.get(window, 'refused'))].sort());
    await expect
      .poll(refused)
      .toEqual([
        `connect-src ${foreign}`,
        'script-src-attr inline',
        `script-src-elem ${foreign}`,
        'script-src-elem inline',
      ]);
    expect(await page.evaluate(() => 'ran' in window)).toBe(false);
  });
}

test('a proxy must ask again for a static page, and plain HTTP gets no HSTS', async ({ request }) => {
  for (const [address, headers] of [
    ['/lessons/fencing', {}],
    ['/lessons/fencing?x', {}],
    ['/lessons/fencing?_rsc', { rsc: '1' }],
    ['/find.json', {}],
  ] as const) {
    const first = (await request.get(address, { headers })).headers();
    expect([first['cache-control'], first['strict-transport-security']], address).toEqual(['no-cache', undefined]);
  }
  const { etag = '' } = (await request.get('/lessons')).headers();
  expect((await request.get('/lessons', { headers: { 'if-none-match': etag } })).status()).toBe(304);
});

test("no cache may keep a learner's cards", async ({ request }) => {
  expect((await request.get('/api/study')).headers()['cache-control']).toBe('private, no-store');
  expect((await request.get('/review')).headers()['cache-control']).toMatch(/^private, .*no-store/);
});

test('a lesson is the same in each encoding, and smallest with Brotli', async ({ request }) => {
  const sent = [];
  for (const encoding of ['br', 'gzip', 'identity']) {
    const reply = await request.get('/lessons/trade-offs', { headers: { 'accept-encoding': encoding } });
    expect(reply.headers()['content-encoding'] ?? 'identity').toBe(encoding);
    sent.push({ bytes: Number(reply.headers()['content-length']), text: await reply.text() });
  }
  expect(new Set(sent.map(({ text }) => text)).size).toBe(1);
  expect(sent[0].bytes).toBeLessThan(0.75 * sent[1].bytes);
});

test('the deck arrives compressed, and only if the browser does not have it', async ({ request }) => {
  const first = await request.get('/api/deck');
  const { etag = '', 'content-encoding': encoding } = first.headers();
  expect([encoding, (await first.json()).viewerId]).toEqual(['gzip', 'visitor']);
  expect((await request.get('/api/deck', { headers: { 'if-none-match': etag } })).status()).toBe(304);
});

test('a callbackUrl leads only to this site, and an unreadable body is a 400', async ({ page, request, baseURL }) => {
  const email = freshEmail();
  await signUp(page, email);
  const { csrfToken } = await (await request.get('/api/auth/csrf')).json();
  for (const callbackUrl of ['nonsense', `${baseURL}.evil.example`, '//evil.example', 'https://evil.example/']) {
    const signedIn = await request.post('/api/auth/callback/credentials', {
      form: { csrfToken, email, password, callbackUrl, json: 'true' },
    });
    expect(await signedIn.json()).toEqual({ url: `${baseURL}/` });
    await expect(await request.get('/api/auth/signin', { params: { callbackUrl } })).toBeOK();
  }
  const broken = { headers: { 'content-type': 'application/json' }, data: Buffer.from('{') };
  expect((await request.post('/api/auth/signout', broken)).status()).toBe(400);
});

test('a visitor who came by another address stays there after signing out, and their old cookie has ended', async ({
  browser,
  request,
  baseURL,
}) => {
  const other = baseURL!.replace('localhost', '127.0.0.1');
  const page = await browser.newPage({ baseURL: other });
  await signUp(page, freshEmail());
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  const asThief = async (address: string) => (await request.get(address, { headers: { cookie } })).json();
  expect((await asThief('/api/me')).who).not.toBeNull();
  await page.getByRole('button', { name: 'Sign out everywhere' }).click();
  await expect(page).toHaveURL(`${other}/`);
  expect([(await asThief('/api/me')).who, await asThief('/api/auth/session')]).toEqual([null, {}]);
  const { csrfToken } = await (await page.request.get('/api/auth/csrf')).json();
  const answer = await page.request.post('/api/auth/signout', { form: { csrfToken, json: 'true' } });
  expect(await answer.json()).toEqual({ url: `${other}/` });
  expect((await page.request.post('/api/auth/signout', { form: { csrfToken } })).url()).toBe(`${other}/`);
  await page.close();
});
