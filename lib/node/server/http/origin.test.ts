// e2e/operation/this-site.e2e.ts tries the usual proxies with a browser. These are the rarer headers.
import { expect, test, vi } from 'vitest';
import { isFromThisSite, logRefusal, originForLinks } from './origin.ts';

const unset = 'http://localhost:3000';
const own = { origin: 'http://study.test', host: '127.0.0.1:3000' };
const secure = { origin: 'https://study.test', host: 'study.test', 'sec-fetch-site': 'same-origin' };
const port80 = { origin: 'http://study.test', host: 'study.test' };
const port8080 = 'http://study.test:8080';
const portDropped = { origin: port8080, host: 'study.test' };
const local = { origin: 'http://127.0.0.1:3000', host: '127.0.0.1:3000' };
const proxied = { 'x-forwarded-for': '192.0.2.7' };

test.each([
  [unset, { host: 'study.test' }],
  [unset, { ...own, host: 'Study.test:80' }],
  [unset, { ...own, 'x-forwarded-host': 'study.test, inner.test' }],
  [unset, { ...own, origin: port8080, 'x-forwarded-host': 'study.test:8080' }],
  [unset, { ...portDropped, 'fencepost-origin': port8080 }],
  [unset, { origin: 'http://[::1]:8080', host: '[::1]:8080' }],
  ['http://study.test', own],
  ['https://locks.example', secure],
  ['https://locks.example', { origin: unset, host: 'localhost:3000' }],
  ['https://locks.example', { ...local, ...proxied, 'sec-fetch-site': 'same-origin' }],
  [unset, { ...port80, ...proxied }],
  [unset, { origin: 'http://192.168.1.5:3000', host: '192.168.1.5:3000' }],
  [unset, { ...local, ...proxied, 'x-forwarded-host': local.host }],
  [unset, { ...own, origin: unset }],
  ['http://localhost:8080', { ...own, ...proxied, origin: 'http://localhost:8080' }],
  [unset, { ...proxied, origin: 'http://localhost:8080', host: 'localhost:8080' }],
  ['http://first-name.test:4424', port80],
  ['http://study.test:4424', { origin: 'http://study.test:3000', host: 'study.test:3000' }],
  ['http://study.test:4424', { ...port80, 'fencepost-origin': port80.origin }],
])('the site %s takes a post with %o', (site, headers) => {
  expect(isFromThisSite(headers, new URL(site), 3000)).toBe(true);
});

test.each([
  [unset, own],
  [unset, portDropped],
  [unset, { ...own, origin: 'http://study.test:9090', 'x-forwarded-host': 'study.test:8080' }],
  [unset, { ...own, host: 'study.test:8080' }],
  [unset, { ...own, 'fencepost-origin': 'http://other.test' }],
  [unset, { ...own, 'fencepost-origin': own.origin, 'sec-fetch-site': 'same-site' }],
  [unset, { 'sec-fetch-site': 'cross-site' }],
  [unset, { origin: 'null', host: 'null', 'fencepost-origin': 'null' }],
  [unset, { origin: 'http://[', 'sec-fetch-site': 'same-origin' }],
  [unset, secure],
  ['http://study.test', secure],
  ['https://study.test', { ...secure, origin: 'http://study.test', 'sec-fetch-site': 'cross-site' }],
  ['https://study.test', port80],
  ['https://locks.example', { ...own, 'fencepost-origin': own.origin }],
  ['https://locks.example', { origin: 'http://0.0.0.0', 'fencepost-origin': 'http://0.0.0.0' }],
  ['http://study.test:4424', port80],
  [unset, { ...own, ...proxied, origin: unset }],
  [unset, { origin: unset, host: 'study.test' }],
  [unset, { ...local, ...proxied }],
])('the site %s refuses a post with %o', (site, headers) => {
  expect(isFromThisSite(headers, new URL(site), 3000)).toBe(false);
});

test.each([
  ['https://locks.example', { host: 'app:3000' }, 'https://locks.example'],
  [unset, { host: '192.168.1.5:3000' }, 'http://192.168.1.5:3000'],
  [unset, { host: 'tunnel.example', 'x-forwarded-proto': 'https' }, 'https://tunnel.example'],
  [unset, { host: 'app:3000', 'x-forwarded-host': 'study.test' }, 'http://study.test'],
  [unset, own, own.origin],
  [unset, { host: '"><b>' }, unset],
  [unset, {}, unset],
])('the site %s, asked with %o, links to %s', (site, headers, origin) => {
  expect(originForLinks(headers, new URL(site))).toBe(origin);
});

test('the log names each refused origin once in ten minutes, and at most 20 of them', () => {
  const warn = vi.mocked(console.error);
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const refuse = (name: string): void => logRefusal({ origin: `https://${name}.test` }, new URL(unset));
  for (const name of ['other', 'study', 'other', 'study']) refuse(name);
  expect(warn.mock.calls.flat()).toEqual(['other', 'study'].map((name) => expect.stringContaining(name)));
  for (let at = 0; at < 100; at++) refuse(`site-${at}`);
  expect(warn).toHaveBeenCalledTimes(20);
  now.mockReturnValue(600_001);
  refuse('study');
  expect(warn).toHaveBeenCalledTimes(21);
  warn.mockClear();
  now.mockRestore();
});
