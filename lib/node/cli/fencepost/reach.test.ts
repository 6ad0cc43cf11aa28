import { expect, test } from 'vitest';
import { reachOf } from './reach.ts';

const laptop = [
  { address: '127.0.0.1', family: 'IPv4', internal: true },
  { address: '192.0.2.5', family: 'IPv4', internal: false },
  { address: 'fe80::1', family: 'IPv6', internal: false },
  { address: '198.51.100.7', family: 'IPv4', internal: false },
] as const;
const open = (where: string): string =>
  `Network: other machines can connect${where} (LISTEN_ADDRESS=127.0.0.1 keeps them out)`;

test.each([
  [undefined, open(' at http://192.0.2.5:80 or http://198.51.100.7:80')],
  ['0.0.0.0', open(' at http://192.0.2.5:80 or http://198.51.100.7:80')],
  ['192.0.2.5', open(' at http://192.0.2.5:80')],
  ['2001:db8::5', open(' at http://[2001:db8::5]:80')],
  ['127.0.0.1', 'Network: only this machine can connect'],
  ['::1', 'Network: only this machine can connect'],
])('with LISTEN_ADDRESS=%s the start says "%s"', (LISTEN_ADDRESS, line) => {
  expect(reachOf({ LISTEN_ADDRESS, PORT: 80 }, laptop)).toBe(line);
});

test('a laptop that is offline is warned too, since it may join a network later', () => {
  expect(reachOf({ PORT: 80 }, laptop.slice(0, 1))).toBe(open(''));
});
