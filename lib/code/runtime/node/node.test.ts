import { describe, expect, test } from 'vitest';
import { inNode, inSandbox } from './run.fixture.ts';
import { snippets } from './snippets.fixture.ts';

test.each(Object.entries(snippets))('as in Node: %s', { tags: 'slow' }, async (_, body) => {
  const real = await inNode(body);
  expect(real.length).toBeGreaterThan(3);
  expect(inSandbox(body)).toEqual([real]);
});

test('bluebird, delay, ulid and cuid do what their manuals say', () => {
  const body = `const Bluebird = require('bluebird'); const delay = require('delay'); const start = Date.now();
    const store = Bluebird.promisifyAll({ value: 1, read(done) { done(null, [this.value, 2]); } });
    log(await store.readAsync().tap(() => Bluebird.delay(5)).spread((a, b) => a + b), Date.now() - start);
    log(await Bluebird.delay(50).timeout(5).catch(RangeError, () => 'wrong').catch(Bluebird.TimeoutError, () => 'late'));
    await new Promise((done) => Bluebird.try(() => { throw 'no'; }).asCallback((error) => done(log(error))));
    await Bluebird.using(Bluebird.resolve('lock').disposer((one) => log('free ' + one)), (one) => log('use ' + one));
    log(await delay(5, { value: 'waited' }), await failure(() => delay(50, { signal: AbortSignal.timeout(1) })));
    log(require('ulid').ulid(), require('cuid')());`;
  expect(inSandbox(body)[0]).toEqual([
    ...[3, 5, 'late', 'no', 'use lock', 'free lock', 'waited', 'AbortError'],
    expect.stringMatching(/^[0-7][0-9A-HJKMNP-TV-Z]{25}$/),
    expect.stringMatching(/^c[0-9a-z]{24}$/),
  ]);
});

test('two clients differ in their random values, and in nothing else', () => {
  const [a, b] = inSandbox(
    `const os = require('os'); const crypto = require('crypto');
    log([process.pid, os.hostname(), process.env.HOSTNAME, os.networkInterfaces(), require('lodash').uniqueId()]);
    log(crypto.randomUUID().slice(0, 8), crypto.randomBytes(4).toString('hex'), require('nanoid').nanoid(6));`,
    'AB',
  );
  expect(a.map((one, at) => JSON.stringify(one) === JSON.stringify(b[at]))).toEqual([true, false, false, false]);
});

test('Redis is configured, and nothing else is', () => {
  const names = 'REDIS_URL UPSTASH_REDIS_REST_TOKEN CACHE_REDIS_PORT REDIS_LOCK_TTL REDIS_CLUSTER_URL REDIS_DISABLED';
  const body = `for (const name of '${names}'.split(' ')) log(Boolean(process.env[name]));`;
  expect(inSandbox(body)).toEqual([[true, true, true, false, false, false]]);
});

test.each([
  ['require("crypto").createHmac("sha1", "key");', '“crypto.createHmac” is not supported'],
  ['try { new (require("util").MIMEType)(); } catch {}', '“util.MIMEType” is not supported'],
  ['require("os").constants.signals;', '“os.constants” is not supported'],
  ['crypto.subtle.digest();', '“crypto.subtle” is not supported'],
  ['require("crypto").createHash("sha3-256").digest();', 'The hash “sha3-256” is not supported'],
])('%s names what is missing', { tags: 'slow' }, (body, words) => {
  expect(() => inSandbox(body)).toThrow(words);
});

test('a missing member that is only imported does no harm', () => {
  expect(inSandbox('const { createHmac } = require("crypto"); log(1);')).toEqual([[1]]);
});

test.each([
  'setTimeout(() => { throw new Error("lost"); }, 1);',
  'setTimeout(async () => { throw new TypeError("lost"); }, 1);',
  'process.nextTick(() => { throw new Error("lost"); });',
  'AbortSignal.timeout(1).onabort = () => { throw new Error("lost"); };',
])('an error that nothing can catch ends the check: %s', { tags: 'slow' }, (body) => {
  expect(() => inSandbox(`${body} await ctx.sleep(5);`)).toThrow('lost');
});

describe('no run leaves anything for another', () => {
  test('each process has its own globals, environment and listeners', () => {
    const body = `log(typeof held, globalThis.held, process.env.HELD, process.listenerCount('exit'), process.held, console.log());
      global.held = process.env.HELD = process.held = ctx.id; process.on('exit', log); console.log = () => 1;
      globalThis.Map = null; await ctx.sleep(1); log(held, process.env.HELD, new Map().size);`;
    const fresh = ['undefined', 'undefined', 'undefined', 0, 'undefined', 'undefined'];
    expect(inSandbox(body, 'ABA')).toEqual([...'ABA'].map((id) => [...fresh, id, id, 0]));
  });

  test('all that two runs can both reach is frozen', { tags: 'slow' }, () => {
    const modules =
      'assert bluebird buffer crypto cuid debug delay events lodash ms nanoid os path perf_hooks timers ulid url util uuid';
    const body = `const visited = new Set(); const own = new Set([globalThis, process, process.env, process.argv, console]);
      const walk = (value, path) => {
        if (Object(value) !== value || visited.has(value)) return;
        visited.add(value);
        if (!own.has(value) && !Object.isFrozen(value)) log(path);
        walk(Object.getPrototypeOf(value), path + ' prototype');
        for (const key of Reflect.ownKeys(value)) { try { walk(value[key], path + '.' + String(key)); } catch {} }
      };
      walk(globalThis, 'global'); walk(ctx.sleep, 'sleep');
      for (const name of '${modules} timers/promises ioredis'.split(' ')) walk(require(name), name);
      const made = [setTimeout(log, 1), require('timers/promises').setInterval(), async () => {}, 'a'.matchAll(/a/g), [].values().map(log)];
      for (const one of made) walk(Object.getPrototypeOf(one), 'made');
      log(visited.size > 800);`;
    expect(inSandbox(body)).toEqual([[true]]);
  });
});
