// e2e/operation/this-site.e2e.ts tries the usual proxies with a browser. These are the rarer headers.
import { expect, test } from 'vitest';
import { isFromThisSite, originForLinks } from './origin.ts';

const unset = 'http://localhost:3000';
const own = { origin: 'http://study.test', host: '127.0.0.1:3000' };
const secure = { origin: 'https://study.test', host: 'study.test', 'sec-fetch-site': 'same-origin' };

test.each([
  [unset, { host: 'study.test' }],
  [unset, { ...own, host: 'Study.test:80' }],
  [unset, { ...own, 'x-forwarded-host': 'study.test, inner.test' }],
  [unset, { origin: 'http://[::1]:8080', host: '[::1]:8080' }],
  ['http://study.test', own],
  ['https://locks.example', secure],
  ['https://locks.example', { origin: unset, host: 'localhost:3000' }],
])('the site %s takes a post with %o', (site, headers) => {
  expect(isFromThisSite(headers, new URL(site))).toBe(true);
});

test.each([
  [unset, own],
  [unset, { ...own, host: 'study.test:8080' }],
  [unset, { ...own, 'fencepost-origin': 'http://other.test' }],
  [unset, { ...own, 'fencepost-origin': own.origin, 'sec-fetch-site': 'same-site' }],
  [unset, { 'sec-fetch-site': 'cross-site' }],
  [unset, { origin: 'null', host: 'null', 'fencepost-origin': 'null' }],
  [unset, { origin: 'http://[', 'sec-fetch-site': 'same-origin' }],
  [unset, secure],
  ['http://study.test', secure],
  ['https://study.test', { ...secure, origin: 'http://study.test', 'sec-fetch-site': 'cross-site' }],
])('the site %s refuses a post with %o', (site, headers) => {
  expect(isFromThisSite(headers, new URL(site))).toBe(false);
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
