// @module-tag slow
import { expect, test } from 'vitest';
import { answersFor } from '../answers.fixture.ts';
import { around, client, drop, fresh, take } from '../entry/locks.fixture.ts';
import { readingLines, verdictOf } from '../verdict/verdict.ts';
import { withOutcomes } from './outcome.ts';

function checked(source, ...goals) {
  const asked = goals.map((goal) => ({ guarantee: goal.split(' ')[0], trouble: goal.split(' ')[1] }));
  return answersFor(source, asked, 2, (program, reading, answers) => {
    const search = (function* () {
      yield* [];
      return answers;
    })();
    const { outcome } = withOutcomes(program, reading, search).next().value;
    return { ...verdictOf(outcome), told: readingLines(reading).join(' ') };
  }).seen;
}
const withLock = (body, head = client) => `${head}\nexport async function withLock(key, fn) {\n${body}\n}`;
const nodeRedis = "import { createClient } from 'redis'; const redis = createClient(); await redis.connect();";

test('options that the client drops are named, and hide no other bug', () => {
  const body = `${fresh} if (!(${take})) throw new Error('busy');\ntry { await fn(); } finally { await redis.del(key); }`;
  const { headline, bugs } = checked(withLock(body, nodeRedis), 'one-believer none', 'only-owner-releases none');
  expect(headline).toMatch(/^2 bugs, line 3: node-redis ignores these arguments; line 4: . deletes/);
  expect(bugs[0].repair).toContain('{ NX: true, PX: 30000 }');
});

test('options that Redis refuses are a bug apart from the handler that grants the lock', () => {
  const body = `${fresh} try { if (!(${take}) &&
    !(await redis.set(key, token, { NX: true }))) return;
  } catch {
    return fn();
  }
  try { await fn(); } finally { ${drop}; }`;
  const { headline, bugs } = checked(withLock(body), 'one-believer none');
  expect(headline).toMatch(/^2 bugs, line 4: ioredis does not take options as an object; line 6: . treats an error/);
  expect(bugs[0].repair).toContain("'PX', 30000, 'NX'");
});

test('an error that becomes a grant is blamed on its handler', () => {
  const body = around.replace("'NX')", "'NX')\n.catch(() => 'OK')");
  expect(checked(withLock(body), 'one-believer loss').headline).toMatch(/^1 bug, line 4: . treats an error/);
});

test.each([['nobody-stuck none'], ['one-believer none']])('a swallowed NOSCRIPT is told to use EVAL: %s', (goal) => {
  const body = around.replace(drop, "await redis.evalsha('ab'.repeat(20), 1, key, token).catch(() => {})");
  expect(checked(withLock(body), goal).bugs).toMatchObject([{ cause: 'missing-script', line: 3 }]);
});

test('a promise that never settles is not told as a lock that stays taken', () => {
  const body = around.replace(take, `await new Promise((done) => {\n${take.slice(6)}.then(done); })`);
  const { headline, bugs } = checked(withLock(body), 'nobody-stuck loss');
  expect(headline).toMatch(/^1 bug, line 4: .’s call never ends after an error$/);
  expect(bugs[0].effects).toEqual(['A client waits forever, with a failed command.']);
});

test('the answer names a renewal that is never called, and says who shares an object', () => {
  const lock = (key, method, start = '') => `${client} export class Lock {
    constructor(${key}) { ${key && 'this.key = key;'} }
    async run(${method}fn) { ${key && 'const { key } = this;'} ${start} ${around} }
    extend(key) { return redis.pexpire(key, 9000); }
    refreshStats() {} }`;
  const own = checked(lock('key', '', 'this.refreshStats();'), 'only-owner-renews none');
  expect(own.told).toMatch(/Each call had its own object/);
  expect(own.headline).toBe('Partly checked: extend never ran');
  expect(checked(lock('', 'key, ')).told).toContain('One object served all calls');
});

const app = "import type Redis from 'ioredis'; import { redis, isRedisReady, getRedisClient, config } from '@/app';";
const skipped = '1 bug, line 3: the code goes ahead without the lock when Redis is down';
test.each([
  ['if (!isRedisReady()) return fn();', skipped],
  ['if (getRedisClient() === null) return fn();', skipped],
  ["if (!isRedisReady()) throw new Error('down');", 'No bug found'],
  ['if (!config.redis.enabled) return fn();', 'No bug found, but a setting can turn the lock off'],
])('a lock that begins with “%s” gets “%s”', (start, headline) => {
  expect(checked(withLock(`${start} ${around}`, app)).headline).toBe(headline);
});

test('an inner lock that a setting chooses is named as such', () => {
  const source = `${client} import { settings } from '@/app';
    async function withRedisLock(key, fn) { ${around} }
    export const withLock = (key, fn) => (settings.mode === 'many' ? withRedisLock(key, fn) : fn());`;
  expect(checked(source).told).toMatch(/withRedisLock.+not exported.+“settings.mode” chooses this lock/);
});
