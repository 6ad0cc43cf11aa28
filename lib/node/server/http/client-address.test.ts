import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addressFinder } from './client-address.ts';

const addressOf = addressFinder(['127.0.0.1', '::1', '172.16.0.0/12']);

test.each([
  ['203.0.113.9', undefined, '203.0.113.9'],
  ['::ffff:203.0.113.9', '198.51.100.1', '203.0.113.9'],
  ['::ffff:127.0.0.1', '198.51.100.1', '198.51.100.1'],
  ['::1', 'claimed, 198.51.100.2, 198.51.100.1', '198.51.100.1'],
  ['127.0.0.1', '198.51.100.2, 198.51.100.1:4711, 172.17.0.1', '198.51.100.1'],
  ['127.0.0.1', 'unknown', '127.0.0.1'],
  ['2001:db8:0:1:aaaa::1', undefined, '2001:db8:0:1::/64'],
  ['127.0.0.1', '[2001:DB8::1:0:0:0:2]:443', '2001:db8:0:1::/64'],
  ['fe80::1%eth0', undefined, 'fe80:0:0:0::/64'],
])('a request from %s, forwarded for %s, counts for %s', (peer, forwardedFor, address) => {
  expect(addressOf(peer, forwardedFor)).toBe(address);
});

test('nothing that a visitor sends changes their address, with or without a proxy', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(fc.string(), fc.ipV4(), fc.ipV6())), (claims) => {
      expect(addressOf('203.0.113.9', claims.join())).toBe('203.0.113.9');
      expect(addressOf('127.0.0.1', [...claims, '203.0.113.9'].join())).toBe('203.0.113.9');
      expect(addressOf('127.0.0.1', claims.join())).toMatch(/^[\d.]+$|::\/64$/);
    }),
    { numRuns: 500 },
  );
});
