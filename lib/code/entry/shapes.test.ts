// @module-tag slow
import { describe, expect, test } from 'vitest';
import { around, behaviourOf, client, drop, fresh, refusalOf, script, take } from './locks.fixture.ts';

const release = `export async function release(key, token) { ${drop}; }`;
const acquire = (result: string): string =>
  `${client} export async function acquire(key) { ${fresh} const ok = ${take}; ${result} } ${release}`;

describe('a right lock is called rightly', () => {
  test.each([
    ['a token or null', 'return ok ? token : null;'],
    ['a token or a throw', "if (!ok) throw new Error('busy'); return token;"],
    ['a flag with any name', 'return { mine: ok !== null, token };'],
    ['a status', "return { status: ok ? 'acquired' : 'busy', token };"],
    ['a pair', 'return [Boolean(ok), token];'],
    ['an error first', "return ok ? [null, token] : [new Error('busy'), token];"],
    ['a token or an error', "return ok ? token : new Error('busy');"],
    ['a release that does nothing', 'return { success: !!ok, unlock: async () => ok && release(key, token) };'],
    ['its release', 'return ok && (() => release(key, token));'],
  ])('if it returns %s', (_, result) => {
    expect(behaviourOf(acquire(result))).toMatchObject({ isRight: true, lease: 9000 });
  });

  test.each([
    ['withLock', `${client} export const withLock = async <T>(fn: () => Promise<T>, key: string) => { ${around} };`],
    ['exclusive', `export async function exclusive({ redis, key, run: fn }) { ${around} }`],
    ['guarded', `${client} export const guarded = (key, fn) => async () => { ${around} }; // lock(`],
    ['once', `${client} export async function once(key, fn) { ${around} }`],
    [
      '@Locked',
      `export const Locked = (key: string) => (target, name, descriptor) => {
        const fn = descriptor.value;
        descriptor.value = async function () { const { redis } = this; ${around} };
      };`,
    ],
    ['Locks.run', `${client} export class Locks { static async run(key, fn) { ${around} } }`],
    ['locks.using', `${client} export const locks = { async using(key, fn) { ${around} } };`],
    ['createLocker', `module.exports = function createLocker(redis) { return async (key, fn) => { ${around} }; };`],
    [
      'makeLocks.withLock',
      `export function makeLocks({ client: redis }) { return { async withLock(key, fn) { ${around} } }; }`,
    ],
    [
      'Mutex.lock and unlock',
      `export default class Mutex {
        constructor(client, name, options = {}) { Object.assign(this, { client, name, ttl: options.ttl || 9000 }); }
        async lock() {
          this.token = crypto.randomUUID();
          while (!(await this.client.set(this.name, this.token, 'PX', this.ttl, 'NX'))) await sleep(50);
        }
        unlock() { return this.client.eval(${script}, 1, this.name, this.token); }
      }`,
    ],
    [
      'Locks.lock.acquire and dispose',
      `export class Locks {
        constructor(private redis: Redis) {}
        lock(key: string) {
          const { redis } = this; ${fresh}
          return { acquire: async () => (${take}) === 'OK', dispose: async () => { ${drop}; } };
        }
      }`,
    ],
    [
      'Lock.acquire and release',
      `var redis = require('redis');
      function Lock() { this.db = redis.createClient(); }
      Lock.prototype.acquire = function (key, callback) {
        var token = String(Math.random());
        this.db.set(key, token, 'PX', 9000, 'NX', function (err, ok) { callback(err, ok && token); });
      };
      Lock.prototype.release = function (key, token, callback) { this.db.eval(${script}, 1, key, token, callback); };
      module.exports = Lock;`,
    ],
    [
      'lock and the function that it returns',
      `${client} export function lock(key, cb) {
        ${fresh}
        redis.set(key, token, 'PX', 9000, 'NX', (err, ok) =>
          ok ? cb(async () => { ${drop}; }) : setTimeout(lock, 50, key, cb));
      }`,
    ],
    [
      'Flag.acquire and release',
      `${client} export class Flag {
        constructor(key) { this.key = key; this.token = crypto.randomUUID(); this.isLocked = false; }
        async acquire() { const { key, token } = this; this.isLocked = Boolean(${take}); }
        async release() { const { key, token } = this; ${drop}; }
      }`,
    ],
    [
      'lockSeat and unlockSeat',
      `${client} export const lockSeat = (showId, seatId, userId) => redis.set(showId + seatId, userId, 'EX', 9, 'NX');
      export const unlockSeat = (showId, seatId, userId) => redis.eval(${script}, 1, showId + seatId, userId);`,
    ],
    [
      'tryLock and unlock',
      `let redis; export function initRedis(client) { redis = client; }
      export async function tryLock(key: string, token?: string) { token ??= crypto.randomUUID(); return !!(${take}); }
      export async function unlock(key: string, token: string) { ${drop}; }`,
    ],
    [
      'tryRun',
      `${client} export async function tryRun(key, fn) {
        ${fresh} const ok = ${take};
        try { await fn(ok !== null); } finally { if (ok) ${drop}; }
      }`,
    ],
  ])('as %s', (entry, source) => {
    expect(behaviourOf(source)).toMatchObject({ entry, isRight: true, lease: 9000 });
  });
});

describe('a lease', () => {
  const leaseOf = (parameter: string, expiry: string): unknown =>
    behaviourOf(`${client} export const acquire = (key: string, ${parameter}) => redis.set(key, 1, ${expiry}, 'NX');
      export const release = (key: string) => redis.del(key);`).lease;

  test.each([
    ['ttl: number', "'EX', ttl", 30_000],
    ['ttl?: number', "...(ttl ? ['EX', ttl] : [])", 30_000],
    ['tiempo', "'PX', tiempo * 1000", 30_000],
    ['ttlMs: number', "'EX', ttlMs", 30_000_000],
    ['ttl: number /* seconds */', "'PX', ttl", 30],
    ['ttl = 5000', "'EX', ttl", 5_000_000],
    ['ttl', "'EX', ttl || 5000", 5_000_000],
  ])('from %s in %s lasts %i ms', (parameter, expiry, ms) => {
    expect(leaseOf(parameter, expiry)).toBe(ms);
  });
});

test('a deadline in the value shows the unit of a lease', () => {
  const source = `${client} export const acquire = (key, ttl) => redis.setnx(key, Date.now() + ttl * 1000);
    export const release = (key) => redis.del(key);`;
  expect(behaviourOf(source).wrapper).toContain('acquire(ctx.key, Math.ceil(ctx.ttl / 1000))');
});

test.each([
  ['with', ': number'],
  ['without', ''],
])('a number that is only stored names the owner, %s types', (_, type) => {
  const source = `${client}
    export const lockSeat = (seatId: number, clerkId${type}) => redis.set('seat' + seatId, clerkId, 'EX', 9, 'NX');
    export async function unlockSeat(seatId: number, clerkId${type}) {
      if (Number(await redis.get('seat' + seatId)) === clerkId) await redis.del('seat' + seatId);
    }`;
  expect(behaviourOf(source)).toMatchObject({
    isRight: true,
    wrapper: expect.stringContaining('lockSeat(1, ctx.id.charCodeAt(0))'),
  });
});

describe('a default that is a missing setting', () => {
  const leaseOf = (ttl: string): unknown =>
    behaviourOf(`${client} import { env } from '@/env';
      export async function acquire(key, { retryDelayMs = env.RETRY_DELAY_MS, ttlMs = ${ttl} } = {}) {
        ${fresh} while (!(await redis.set(key, token, 'PX', ttlMs, 'NX'))) await sleep(retryDelayMs);
        return token;
      } ${release}`).lease;

  test('gets a value from the caller', () => {
    expect(leaseOf('env.LOCK_TTL')).toBe(30_000);
  });

  test('leaves the other defaults alone', () => {
    expect(leaseOf('7000')).toBe(7000);
  });
});

describe('the wrapper hides no bug', () => {
  test('of a release that Redis rejects', () => {
    const source = acquire('return ok && token;').replace('1, key, token', '0, key, token');
    expect(behaviourOf(source)).toMatchObject({ workers: 'AB', ends: expect.not.arrayContaining(['released']) });
  });

  test('of an acquire that always says yes', () => {
    expect(behaviourOf(acquire('return token;'))).toMatchObject({ workers: 'AB', isRight: false });
  });

  test('of a release with the wrong key', () => {
    const source = acquire('return ok && token;').replace('1, key, token', "1, 'lock:' + key, token");
    expect(behaviourOf(source)).toMatchObject({
      entry: 'acquire and release',
      ends: expect.not.arrayContaining(['released']),
    });
  });

  test('of a function that forgets the release, although the file has a right pair', () => {
    const source = `${acquire('return ok && token;')}
      export async function withLock(key, fn) { if (await acquire(key)) return fn(); }`;
    expect(behaviourOf(source)).toMatchObject({ entry: 'withLock', otherEntries: ['acquire'], isRight: false });
  });
});

test('an object that takes the key serves the process, unless it holds one lock at a time', () => {
  const madeBy = (parameter: string): string =>
    behaviourOf(`${client} export class Lock {
      acquire(key) { this.key = key; return redis.setnx(key, 1); }
      release(${parameter}) { return redis.del(${parameter || 'this.key'}); } }`).wrapper;
  expect(madeBy('key')).toContain('ctx.once(() => new Lock())');
  expect(madeBy('')).toContain('= new Lock();');
});

test('the work gets a token only if the code calls it a fencing token', () => {
  const counted = (name: string): string => acquire(`return ok && { token, ${name}: await redis.incr('n') };`);
  expect(['fencingToken', 'attempt'].map((name) => behaviourOf(counted(name)).hasTokens)).toEqual([true, false]);
});

test.each([
  ['the same answer for a free and a taken lock', 'globalThis.token = token;', /how it says that the lock is taken/],
  ['false for a free lock', 'return !ok;', /how it says that the lock is taken/],
  ['no token, which its release needs', 'return Boolean(ok);', /what release needs/],
])('an acquire that returns %s gets no verdict', (_, result, words) => {
  expect(refusalOf(acquire(result)).message).toMatch(words);
});

describe('another entry', () => {
  const source = `${acquire('return ok && token;')}
    export async function withLock(key, fn) { ${around} }
    export const forceRelease = (key) => redis.del(key);`;

  test.each([
    ['acquire', 'acquire and release'],
    ['acquire,forceRelease', 'acquire and forceRelease'],
  ])('%s is %s', (entry, words) => {
    expect(behaviourOf({ source, entry })).toMatchObject({ entry: words, isRight: true });
  });

  test('that the file lacks is refused with the choices', () => {
    expect(refusalOf({ source, entry: 'x' }).message).toBe(
      'The file has no entry “x”. Choose one of: withLock, acquire.',
    );
  });
});

test('a banner of slashes above the code does not stop the check', () => {
  const source = `${'/'.repeat(90)}\n${acquire('return ok ? token : null;')}`;
  expect(behaviourOf(source).isRight).toBe(true);
});
