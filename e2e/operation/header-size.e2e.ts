// nginx answers 502 if the headers of a reply exceed 4 kB, so they must not grow with the page.
import { readdirSync, readFileSync } from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from '@playwright/test';
import { freePort } from '../support/free-port.ts';
import { lacks } from '../support/programs.ts';
import { port as sitePort } from '../support/settings.ts';
import { type Running, root } from '../support/site/own-site.ts';
import { plainNginx, startNginx } from '../support/site/proxies.ts';
import { newFolder } from './client.ts';

/** This leaves room for cookies, HSTS and a long address in a redirect. */
const maxBytes = 2_500;

let port = 0;
let nginx: Running;

test.describe.configure({ mode: 'default' });
test.skip(...lacks('nginx'));
test.beforeAll(async () => {
  port = await freePort();
  nginx = await startNginx(newFolder('proxy'), plainNginx(port, sitePort));
});
test.afterAll(() => nginx.stop());

type Reply = { readonly status: number; readonly headers: http.IncomingHttpHeaders; readonly bytes: number };

/** Unlike `fetch`, this sends the address as it is spelled. */
function ask(method: string, address: string, headers: http.OutgoingHttpHeaders = {}): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const request = http.request({ host: '127.0.0.1', port, method, path: address, headers }, async (reply) => {
      await text(reply);
      resolve({ status: reply.statusCode ?? 0, headers: reply.headers, bytes: reply.rawHeaders.join('  ').length });
    });
    request.on('error', reject).end();
  });
}

const filesIn = (folder: string): string[] =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `/${name.replaceAll(path.sep, '/')}`,
  );

const builtPages = (): string[] =>
  filesIn('.next/server/app').flatMap((name) => /^(\/[^_].*)\.html$/.exec(name)?.[1] ?? []);

/** The built pages, each page of `app`, and a released address for each page whose address has a name in it. */
function allPages(): string[] {
  const released = readFileSync(path.join(root, 'e2e/released/addresses.txt'), 'utf8').match(/^\/[^\s?#]*/gm) ?? [];
  const ofApp = filesIn('app')
    .filter((name) => name.endsWith('/page.tsx'))
    .map((name) => path.posix.dirname(name))
    .flatMap((page) => {
      const pattern = new RegExp(`^${page.replace(/\[\w+\]/g, '[^/]+')}$`);
      const named = released.filter((address) => pattern.test(address));
      return named.length > 0 ? named : page.replace(/\[\w+\]/g, 'none');
    });
  return [...new Set([...builtPages(), ...ofApp])];
}

test('through nginx, every page answers HEAD as it answers GET, with short headers', async () => {
  test.setTimeout(180_000);
  const pages = allPages();
  expect(pages.length).toBeGreaterThan(150);
  const faults: string[] = [];
  for (const page of pages) {
    const [get, head] = await Promise.all([ask('GET', page), ask('HEAD', page)]);
    if (get.status >= 500 || head.status !== get.status || Math.max(get.bytes, head.bytes) > maxBytes)
      faults.push(`${page}: GET ${get.status} with ${get.bytes} bytes, HEAD ${head.status} with ${head.bytes}`);
  }
  expect(faults).toEqual([]);
});

test('no method, spelling or header makes the headers of the longest page long', async () => {
  const lengthOf = (page: string): number => readFileSync(path.join(root, '.next/server/app', `${page}.html`)).length;
  const [page = ''] = builtPages().sort((one, other) => lengthOf(other) - lengthOf(one));
  const encoded = page.replace(/.$/, (letter) => `%${letter.charCodeAt(0).toString(16)}`);
  const spellings = [encoded, `${page}/`, `/${page}`, `/x/..${page}`, page.toUpperCase(), `${page}?x=1`, `${page}#x`];
  const others = [`${page}.html`, `${page}.rsc`, `${page}/none`, `${page}%`, '/demos?lock=', '/_not-found'];
  const headerSets = [
    { rsc: '1' },
    { rsc: '0' },
    { rsc: '1', 'next-router-prefetch': '1' },
    { rsc: '1', 'next-router-prefetch': '1', 'next-router-segment-prefetch': '/_tree' },
    { range: 'bytes=0-9' },
    { 'if-none-match': '*' },
    { 'if-match': '"x"' },
    { 'content-type': 'application/x-www-form-urlencoded' },
  ];
  const faults: string[] = [];
  for (const method of ['GET', 'HEAD', 'POST', 'OPTIONS', 'PUT', 'DELETE']) {
    const requests = [
      ...[page, ...spellings, ...others].map((address) => [address, {}] as const),
      ...headerSets.flatMap((headers) => [page, `${page}?_rsc`].map((address) => [address, headers] as const)),
    ];
    for (const [address, headers] of requests) {
      const { status, bytes } = await ask(method, address, headers);
      if (status >= 500 || bytes > maxBytes)
        faults.push(`${method} ${address} ${JSON.stringify(headers)}: ${status} with ${bytes} bytes`);
    }
  }
  expect(faults).toEqual([]);
});

test('a built page has the same policy and length for HEAD, and with a percent-encoded address', async () => {
  const replies = [ask('GET', '/lessons/fencing'), ask('HEAD', '/lessons/fencing'), ask('GET', '/lessons/%66encing')];
  const [get, ...others] = (await Promise.all(replies)).map(({ headers }) => [
    headers['content-security-policy'],
    headers['content-length'],
  ]);
  expect(others).toEqual([get, get]);
});
