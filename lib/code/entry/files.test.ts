// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CodeError } from '#lib/lock/index.ts';
import { maxSourceLength, maxTotalLength } from '../question.ts';
import { parseScript } from '../source/syntax.ts';
import { instrument } from './files/instrument.ts';
import { projectFrom } from './files/project.ts';
import { around, behaviourOf, client, drop, fresh, refusalOf, script, take } from './locks.fixture.ts';

const withLock = `async function withLock(key, fn) { ${around} }`;
const wordsOf = (source: string): string =>
  refusalOf(source)
    .obstacles.map(({ words }) => words)
    .join('\n');

describe('a file runs as it is', () => {
  test.each([
    ['a snippet without imports and exports', withLock.replace('try {', "logger.info('in'); try {")],
    [
      'a byte-order mark, CRLF and import.meta',
      `\uFEFF${client}\r\nenum U { A }\r\nconst u = import.meta.url; export ${withLock}\r\n`,
    ],
    ['a demo at its end', `${client} ${withLock} async function main() { await withLock('lock', go); } main();`],
    ['a demo outside all functions', `${client} ${withLock} const done = await withLock('lock', go); print(done);`],
    [
      'await outside all functions',
      `const { Redis } = await import('ioredis'); const redis = new Redis(); await redis.ping(); export ${withLock}`,
    ],
    [
      'decorators',
      `import { Injectable, Trace, InjectRedis } from 'framework';
      @Injectable({ scope: 1 }) export class LockService {
        @InjectRedis() private readonly store!: Store;
        @Trace() async withLock(@Named('k') key: string, fn: () => void) { const redis = this.store; ${around} }
      }`,
    ],
    ['a client on global', `export ${withLock.replace(fresh, `${fresh} const redis = global.redis;`)}`],
    [
      'a field that reads a parameter of the constructor',
      `export class LockService {
        private readonly redis = this.redisService.getClient();
        constructor(private readonly redisService: RedisService) {}
        async withLock(key: string, fn: () => void) { const { redis } = this; ${around} }
      }`,
    ],
    [
      '60 kB',
      `${client} export ${withLock}\n${`export const f = (a: number) => a || '${'x'.repeat(200)}';\n`.repeat(300).replace(/ f /g, (_, at) => ` f${at} `)}`
        .slice(0, 60_000)
        .replace(/\n.*$/, ''),
    ],
  ])('with %s', (_, source) => {
    expect(behaviourOf(source).isRight).toBe(true);
  });

  test('withLock(ctx, work) keeps its ioredis client, however it calls it', () => {
    const source = `export default async (c, work) => { await c.redis.set(c.key, 1, 'PX', c.ttl, 'NX'); await work(); }`;
    expect(behaviourOf(source)).toMatchObject({ takesContext: true, client: 'ioredis', lease: 30_000 });
  });

  test.each([
    ['{ NX: true, PX: 9000 }', '{ keys: [key], arguments: [token] }', 'node-redis', true],
    ['{ nx: true, px: 9000 }', '[key], [token]', 'Upstash', true],
    ["'PX', 9000, 'NX'", '[key], [token]', 'ioredis', false],
  ])('set(…, %s) and eval(…, %s) are for %s', (options, keys, name, isRight) => {
    const source = `import { redis } from '@/redis'; export async function withLock(key, fn) { ${fresh}
      if (!(await redis.set(key, token, ${options}))) return;
      try { await fn(); } finally { await redis.eval(${script}, ${keys}).catch(() => {}); } }`;
    expect(behaviourOf(source)).toMatchObject({ client: name, isRight, standIns: ['@/redis'] });
  });
});

describe('imported files', () => {
  const source = `import { redis } from '../db/redis.js'; import { take } from './take';
    export async function withLock(key, fn) { ${fresh}
      if (await take(key, token)) try { await fn(); } finally { ${drop}; } }`;
  const taking = `import { redis } from '../../db/redis';\nexport const take = async (key, token) => ${take};`;
  const openWith = (redis: string) =>
    behaviourOf({ source, imported: { 'take/index.ts': taking, '../db/redis.ts': redis } });

  test('count their lines on from the main file’s, and may wait and set timers', () => {
    expect(openWith(`${client} await redis.ping(); export { redis };`)).toMatchObject({
      isRight: true,
      standIns: [],
      files: [
        { path: '../db/redis.ts', firstLine: 4 },
        { path: 'take/index.ts', firstLine: 5 },
      ],
      commands: ['PING 4', 'SET 6', 'EVAL 3'],
    });
  });

  test.each([
    ['throws', "throw new Error('no settings');"],
    ['is no code', 'export const = ;'],
    ['never ends', 'while (true) {}'],
    [
      'connects only when the application starts',
      "import Redis from 'ioredis'; export let redis; export const boot = () => { redis = new Redis(); };",
    ],
  ])('get a stub if one %s', (_, redis) => {
    expect(openWith(redis)).toMatchObject({ isRight: true, standIns: expect.arrayContaining(['../db/redis.js']) });
  });

  test('give an injected service its own code', () => {
    const store = `${client} const timer = setInterval(() => {}, 10); export class Store {
      setNx(key, value, seconds) { return redis.set(key, value, 'EX', seconds, 'NX'); }
      del(key) { return redis.del(key); } }`;
    const service = `import { Store } from './store'; export class Locks { constructor(private cache: Store) {}
      acquire(key: string) { return this.cache.setNx(key, 1, 7); } release(key: string) { return this.cache.del(key); } }`;
    expect(behaviourOf({ source: service, imported: { 'store.ts': store } })).toMatchObject({
      isRight: true,
      lease: 7000,
    });
    expect(refusalOf(service).message).toContain('“cache.setNx”');
  });

  test('have a limit in all', () => {
    const imported = Object.fromEntries([1, 2, 3, 4].map((at) => [`${at}.js`, ' '.repeat(maxTotalLength / 4)]));
    expect(() => projectFrom({ source, imported })).toThrow('200,000 characters in all');
    expect(() => projectFrom({ source: ' '.repeat(maxSourceLength + 1) })).toThrow('64,000 characters');
  });
});

describe('a stub', () => {
  const using = (from: string, to: string): string =>
    `import { redis, log, config, PREFIX, TTL, flags, ids, BusyError, cache, sleep, Base } from '@/app';
    export ${withLock.replace(from, to)}`;

  test('is harmless in a key, a log and an error, and for defaults, ids, sleeps and the client', () => {
    const source = using(
      fresh,
      `
      const token = ids.generateId();
      const redis = await cache.getClient();
      if (!redis) return fn();
      await redis.mget(config.keys.job, ids.lockKey(key));
      key = PREFIX + key;
      if (log) log.child({ key }).info('took ' + config.name);
      if (flags.verbose) console.log(key);
      await sleep(5);`,
    )
      .replace('9000', "config.get('lock.ttl', 3000) + (Number(config.ttl) || 3000) + (config.lease ?? 3000)")
      .replace("new Error('busy')", 'new (class extends BusyError {})()');
    expect(behaviourOf(source)).toMatchObject({ isRight: true, lease: 9000, standIns: ['@/app'] });
  });

  test.each([
    ['is the lease', '9000', 'TTL', 'app.TTL'],
    ['is a factor of the lease', '9000', 'config.lease * 1000', 'app.config.lease'],
    ['is the owner', 'crypto.randomUUID()', 'config.podName', 'app.config.podName'],
    ['is the script', script, 'config.release', 'app.config.release'],
    ['decides a branch', 'try {', 'if (flags.keep === true) return fn(); try {', 'app.flags.keep'],
    ['takes the lock', take, 'await cache.setIfAbsent(key, token)', 'app.cache.setIfAbsent'],
    ['releases the lock', drop, 'Base.forget(token)', 'app.Base.forget'],
  ])('that %s prevents a verdict', (_, from, to, label) => {
    expect(refusalOf(using(from, to)).message).toContain(`depends on “${label}”`);
  });

  test('for a package that is the lock is named', () => {
    const source = `import Redlock from 'redlock'; ${client} const redlock = new Redlock([redis]);
      export async function withLock(key, fn) { const lock = await redlock.acquire([key], 900); await fn(); }`;
    expect(wordsOf(source)).toContain('“Redlock.acquire”');
  });
});

describe('code that cannot run', () => {
  test('lists what it has swallowed and what Redis lacks', () => {
    const source = `${client} export async function acquire(key) {
      try { return await redis.set(key, owner(), 'NX'); } catch { return null; } }
      export const release = (key) => redis.xadd(key);`;
    expect(refusalOf(source).obstacles).toEqual([
      { line: 2, words: expect.stringMatching(/^The code catches this error: ReferenceError.*owner/) },
      { line: 1, words: 'acquire sends no command to Redis.' },
      { line: 3, words: 'This Redis does not support the command XADD.' },
    ]);
  });

  test('gets a wrapper that works when it is filled in', () => {
    const source = `export class Gate { constructor(redis) { this.redis = redis; }
      async acquire(key) { return !(await this.redis.set(key, 1, { NX: true, PX: 9000 })); }
      release(key) { return this.redis.del(key); } }`;
    const filled = refusalOf(source).wrapper?.replace('if (!lock)', 'if (lock)');
    expect(behaviourOf(`${source}\n${filled}`)).toMatchObject({
      entry: 'fencepost',
      client: 'node-redis',
      isRight: true,
    });
  });
});

describe('with any text', () => {
  const pieces = [
    ...`${client} @A(1) class B { c = <T>(d) => import.meta } await \n ${withLock}`.split(/(?=\W)/),
    '/*',
    '`',
  ];

  test('a file keeps its lines, or is refused', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 8 }), (parts) => {
        const source = parts.join('');
        try {
          expect(projectFrom({ source }).script.split('\n')).toHaveLength(source.split('\n').length + 1);
        } catch (error) {
          if (!(error instanceof CodeError)) throw error;
        }
      }),
      { numRuns: 300, seed: 51 },
    );
  });

  test('watching for stubs leaves the value of an expression as it is', async () => {
    const { expression } = fc.letrec<{ expression: string }>((tie) => {
      const part = tie('expression');
      const sign = fc.constantFrom('&&', '||', '===', '!=', '<', '>=', '+', ',');
      return {
        expression: fc.oneof(
          { maxDepth: 4 },
          fc.constantFrom('a', 'b', 'o.c', 'f()', 'f(a, b)', 'f(...[b])', 'o.d?.(a).e', '0', 'null'),
          fc.tuple(part, sign, part).map((parts) => parts.join(' ')),
          fc.tuple(part, part, part).map(([a, b, c]) => `(${a} ? (${b}) : (${c}))`),
          fc.tuple(part, part).map(([a, b]) => `!((${a}) ?? (${b}))`),
        ),
      };
    });
    const compare = (a: unknown, sign: string, b: unknown): unknown =>
      new Function('a', 'b', `return a ${sign} b`)(a, b);
    const watch = { compare, test: (value: unknown) => value, given: (value: unknown) => value };
    const resultOf = (text: string): unknown =>
      new Function('$watch', 'a', 'b', 'o', 'f', `let r, $ran = {}; ${text}; return r;`)(
        watch,
        0,
        '1',
        { c: 2 },
        (...all) => all.join(),
      );
    await fc.assert(
      fc.property(
        expression,
        (text) =>
          void expect(resultOf(instrument({ ...parseScript(`r = (${text})`), path: '' }))).toEqual(
            resultOf(`r = (${text})`),
          ),
      ),
      { numRuns: 300, seed: 51 },
    );
  });
});
