// A shared link has the best address that is known, against a server that is only a stub.
import { afterEach, expect, test, vi } from 'vitest';
import { fetchSharedOrigin, linkReachOf } from './shared-origin.ts';

const local = 'http://localhost:3000';
const reachable = { kind: 'reachable', origins: ['http://192.168.1.5:3000'], isContainerAddress: false };

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['computer', 'localhost app.localhost 127.0.0.1 [::1] 0.0.0.0'],
  ['network', '192.168.1.5 10.0.0.7 172.20.1.1 laptop.local laptop'],
  ['anywhere', 'locks.example 10.example localhost.example 203.0.113.5'],
])('a link’s reach is “%s” at %s', (reach, hosts) => {
  for (const host of hosts.split(' ')) expect(linkReachOf(`http://${host}:3000/demos`), host).toBe(reach);
});

test.each([
  [local, reachable, reachable.origins[0]],
  [local, { ...reachable, isContainerAddress: true }, local],
  [local, { kind: 'only-this-machine' }, local],
  ['https://locks.example', reachable, 'https://locks.example'],
])('a page at %s, whose server answers %o, shares %s', async (own, reach, origin) => {
  vi.stubGlobal('fetch', async () => Response.json(reach));
  expect(await fetchSharedOrigin(own)).toBe(origin);
});

test('offline, a page shares its own address', async () => {
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('offline')));
  expect(await fetchSharedOrigin(local)).toBe(local);
});
