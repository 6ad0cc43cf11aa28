import { expect, test } from 'vitest';
import { lock, take } from '../locks.fixture.ts';
import { meantLease } from './lease.ts';
import { realTtl } from './program.ts';
import { programOf } from './search.fixture.ts';

const ex = (value) => `redis.set(key, id, 'EX', ${value})`;
const px = (value) => `redis.set(key, id, { PX: ${value} })`;

test.each([
  [`const TTL_MS  =\n 3 * 1e3; ${ex('TTL_MS')}`, 'EX 3000', 3000],
  [`const ttl = Number(env.TTL_MS) || 90_000; ${ex('String(ttl)')}`, 'EX 90000', 90_000],
  [`const options = { leaseSeconds: 600 }; const { leaseSeconds: n } = options; ${px('n')}`, 'PX 600', 600_000],
  [`(ttlSeconds: number = 2) => ${ex('ttlSeconds * 1000')}`, 'EX 2000', 2000],
  [`const A_MS = 500; take(1, 2 * A_MS); const take = (key, seconds) => ${ex('seconds')}`, 'EX 1000', 1000],
  [`class A { constructor(private ms) {} take() { ${ex('this.ms')} } } new A(5000)`, 'EX 5000', 5000],
  [`const TTL_MS = 30_000; ${px('Math.ceil(TTL_MS / 1000)')}`, 'PX 30', 30_000],
  [`const TTL_MS = 30_000; ${ex('Math.ceil(TTL_MS / 1000)')}`, 'EX 30', null],
  [`const LOCK_RETRY_MS = 30; sleep(LOCK_RETRY_MS); ${ex(30)}`, 'EX 30', null],
  [`const WAIT_MS = 30; { const n = WAIT_MS; } const n = 30; ${ex('n')}`, 'EX 30', null],
  [`const SECONDS = 1000; ${px('5 * SECONDS')}`, 'PX 5000', null],
  [`const THIRTY_SECONDS = 30_000; ${px('THIRTY_SECONDS')}`, 'PX 30000', null],
  [`const POLL_MS = 50, TRIES = 1000; ${px('POLL_MS * TRIES')}`, 'PX 50000', null],
  [`let a = b, b = a; ${ex('a')} // TTL_MS = 3000`, 'EX 3000', null],
])('if “%s” sends %s, the lease that was meant is %s', (text, sent, meant) => {
  const [unit, amount] = sent.split(' ');
  const actions = [{ do: 'redis', line: text.split('\n').length, calls: [['SET', 'lock', 'A', unit, amount]] }];
  expect(meantLease(text, { actions }, amount * (unit === 'EX' ? 1000 : 1))).toBe(meant);
});

test.each([
  ["'EX', 100 * 60", 6_000_000],
  ["'PX', 30", 30],
])('a lease of %s is searched as it is written, and gets a remark', (written, ttl) => {
  const { runner, wrongUnit, oddLease } = programOf(lock({ before: take.replace("'PX', ttl", written) }), realTtl);
  expect([runner.ttl, wrongUnit, oddLease.line]).toEqual([ttl, null, 3]);
});
