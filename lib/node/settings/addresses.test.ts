import { expect, test } from 'vitest';
import { phoneReachOf } from './addresses.ts';

const at = (address: string) => [{ address, family: 'IPv4', internal: address === '127.0.0.1' } as const];
const interfaces = { lo: at('127.0.0.1'), docker0: at('198.51.100.7'), en5: at('169.254.0.9'), en0: at('192.0.2.5') };
const laptop = { interfaces, isContainer: false };
const defaults = { PORT: 3000, NEXTAUTH_URL: 'http://localhost:3000' };
const shut = { LISTEN_ADDRESS: '127.0.0.1' };
const inNetwork = ['http://192.0.2.5:3000', 'http://198.51.100.7:3000'];

test.each([
  [{}, 'http://localhost:3000', inNetwork],
  [{}, 'http://[::1]:3000', inNetwork],
  [{}, 'http://0.0.0.0:3000', inNetwork],
  [{}, 'http://study.localhost:3000', inNetwork],
  [{}, 'null', inNetwork],
  [{}, 'http://laptop.test:8080', ['http://laptop.test:8080']],
  [{ LISTEN_ADDRESS: '198.51.100.7' }, '', ['http://198.51.100.7:3000']],
  [shut, 'https://proxy.test', ['https://proxy.test']],
  [{ ...shut, NEXTAUTH_URL: 'https://study.test/api/auth' }, 'http://laptop.test', ['https://study.test']],
])('with %j and a page at "%s", a phone is sent to %j', (settings, page, origins) => {
  expect(phoneReachOf({ ...defaults, ...settings }, laptop, page)).toMatchObject({ origins });
});

test.each([
  [shut, interfaces, 'only-this-machine'],
  [{ ...shut, NEXTAUTH_URL: 'http://192.0.2.5:3000' }, interfaces, 'only-this-machine'],
  [{}, { lo: interfaces.lo }, 'no-network'],
])('a site that no phone can reach says why: %j', (settings, interfaces, kind) => {
  expect(phoneReachOf({ ...defaults, ...settings }, { ...laptop, interfaces })).toEqual({ kind });
});

test('a container warns about its address until NEXTAUTH_URL is set', () => {
  const container = { ...laptop, isContainer: true };
  expect(phoneReachOf(defaults, container)).toMatchObject({ isContainerAddress: true });
  const settings = { ...defaults, NEXTAUTH_URL: 'http://laptop.test' };
  expect(phoneReachOf(settings, container)).toMatchObject({ isContainerAddress: false });
});
