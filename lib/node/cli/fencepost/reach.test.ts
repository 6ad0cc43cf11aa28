import { stripVTControlCharacters } from 'node:util';
import jsQR from 'jsqr';
import { expect, test } from 'vitest';
import { phoneLinesOf, reachOf } from './reach.ts';

const addresses = [
  { address: '127.0.0.1', family: 'IPv4', internal: true },
  { address: '192.0.2.5', family: 'IPv4', internal: false },
  { address: 'fe80::1', family: 'IPv6', internal: false },
  { address: '198.51.100.7', family: 'IPv4', internal: false },
] as const;
const laptop = { interfaces: { en0: addresses }, isContainer: false };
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
  expect(reachOf({ PORT: 80 }, { ...laptop, interfaces: { lo: addresses.slice(0, 1) } })).toBe(open(''));
});

const defaults = { PORT: 3000, NEXTAUTH_URL: 'http://localhost:3000' };

test('the QR code in the terminal sets its own colours, and reads as the address in the network', () => {
  const lines = phoneLinesOf(defaults, laptop)
    .filter((line) => line.startsWith('\x1b[38;5;16;48;5;231m'))
    .map(stripVTControlCharacters);
  const thrice = <Item>(item: Item): Item[] => [item, item, item];
  const rows = lines
    .flatMap((line) => ['█▀', '█▄'].map((inked) => [...line].flatMap((sign) => thrice(inked.includes(sign) ? 0 : 255))))
    .flatMap(thrice);
  const pixels = new Uint8ClampedArray(rows.flat().flatMap((grey) => [...thrice(grey), 255]));
  const read = jsQR(pixels, rows[0].length, rows.length, { inversionAttempts: 'dontInvert' });
  expect(read?.data).toBe('http://192.0.2.5:3000');
});

test('a site that listens only on this machine says what to change for a phone', () => {
  const lines = phoneLinesOf({ ...defaults, LISTEN_ADDRESS: '127.0.0.1' }, laptop);
  expect(lines).toEqual([expect.stringContaining('without LISTEN_ADDRESS')]);
});
