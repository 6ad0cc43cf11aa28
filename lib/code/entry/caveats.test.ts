import { expect, test } from 'vitest';
import { around, behaviourOf, client, drop, fresh, refusalOf, take } from './locks.fixture.ts';

const withLock = (start = ''): string => `export async function withLock(key, fn) { ${start} ${around} }`;

test('a file that loads is not replaced to hide a wrong import', () => {
  const source = `const redis = require('./db'); ${withLock()}`;
  const imported = { 'db.ts': `${client} export default redis;` };
  expect(refusalOf({ source, imported }).message).toMatch(/TypeError.*not a function/);
});

test('the answer says why a file was replaced', () => {
  const source = `import { redis } from './db'; ${withLock()}`;
  const { notes } = behaviourOf({ source, imported: { 'db.ts': "throw new Error('no vault');" } });
  expect(notes).toContainEqual(expect.stringMatching(/^db.ts got a stub, since loading failed.*no vault/));
});

test.each([
  ["if (redis.status !== 'ready') return fn();", 1],
  ['const isConnected = true; if (!isConnected) return fn();', 1],
  ["if (redis?.status!=='ready') throw new Error('down');", 0],
])('%s has %i fallbacks', (start, count) => {
  expect(behaviourOf(`${client} ${withLock(start)}`).fallbacks).toHaveLength(count);
});

test('a fallback on isReady is found', () => {
  const source = `import { createClient } from 'redis'; const redis = createClient(); await redis.connect();
    export async function withLock(key, fn) { if (!redis.isReady) return fn();
      if (await redis.set(key, '1', { NX: true, PX: 9000 })) try { await fn(); } finally { await redis.del(key); } }`;
  expect(behaviourOf(source).fallbacks).toEqual([{ line: 2, words: expect.stringContaining('redis.isReady') }]);
});

test('a setting without which there is no client is named', () => {
  const source = `import Redis from 'ioredis'; const redis = process.env.REDIS_URL ? new Redis() : null;
    ${withLock('if (!redis) return fn();')}`;
  expect(behaviourOf(source)).toMatchObject({ fallbacks: [], assumptions: [expect.stringContaining('REDIS_URL')] });
});

test('an owner that the caller gives is named', { tags: 'slow' }, () => {
  const source = `${client} export const acquire = async (key, token) => ${take};
    export const release = async (key, token) => ${drop};`;
  expect(behaviourOf(source)).toMatchObject({
    assumptions: [],
    notes: ['Assumed that `token` differs for each call.'],
  });
});

test.each([
  ['{ key, token }', '{ key, token }', 'release(lock)'],
  ['new Locker().acquire(key)', '{ key, token }', 'release(lock)'],
  ['{ token }', 'key, token', 'release(ctx.key, lock.token)'],
  ['token', 'key, token', 'release(ctx.key, lock)'],
])('the wrapper to fill in releases with the %s that was returned', (result, parameters, call) => {
  const source = `let link; const run = (command) => link && command(link);
    export async function acquire(key) { ${fresh} const ok = await run(async (redis) => ${take}); return ok ? ${result} : null; }
    export const release = (${parameters}) => run(async (redis) => ${drop});`;
  expect(refusalOf(source).wrapper).toContain(call);
});

test('the wrapper to fill in takes no Node callback for the work, and a renewal is no entry', { tags: 'slow' }, () => {
  const { wrapper, obstacles } = refusalOf(`const store = require('store');
    exports.lock = function (key, cb) { store.put(key, function (err, ok) { cb(err, ok); }); };
    exports.tryUpdateLock = function (key, cb) { cb(null, false); };
    exports.unlock = function (key, cb) { store.drop(key, cb); };`);
  expect(wrapper).toMatch(/reject\(error\)[\s\S]*unlock/);
  expect(JSON.stringify(obstacles)).not.toContain('tryUpdateLock');
});

test('CommonJS runs in sloppy mode', () => {
  const start = '(function () { this.last = key; })();';
  const source = `const Redis = require('ioredis'); const redis = new Redis(); ${withLock(start).replace('export', 'module.exports =')}`;
  expect(behaviourOf(source).isRight).toBe(true);
});

test('a setting that is the lease gets one', () => {
  const source = `${client} ${withLock().replace("'PX', 9000", "'EX', process.env.JOB_TTL")}`;
  expect(behaviourOf(source)).toMatchObject({ lease: 30_000, notes: [expect.stringContaining('JOB_TTL')] });
});

test('an imported singleton is connected', () => {
  const db = `import Redis from 'ioredis'; export default { connect() { this.link = new Redis(); } };`;
  const source = `import db from './db'; ${withLock('const redis = db.link;')}`;
  expect(behaviourOf({ source, imported: { 'db.ts': db } })).toMatchObject({ isRight: true, standIns: [] });
});
