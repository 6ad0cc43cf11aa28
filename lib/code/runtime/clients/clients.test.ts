// What e2e/conformance/clients cannot compare with a real package: timeouts, refusals, and versions that are not there.
import { describe, expect, test } from 'vitest';
import { TIMED_OUT } from '#lib/lock/index.ts';
import { lock, release } from '../../locks.fixture.ts';
import { simulatedRedis } from '../../lua/redis.fixture.ts';
import { programOf, verdictsOf } from '../../search/search.fixture.ts';
import { runSnippet } from './snippet.fixture.ts';

function run(body, version) {
  const redis = simulatedRedis();
  return runSnippet(
    `const { redis, key, id, ttl } = ctx; ${body}`,
    ({ calls, isTransaction }) => redis.send('A', calls, isTransaction),
    version,
  );
}
const nodeRedis = 'const client = await require("redis").createClient().connect();';
const upstash = 'const client = require("@upstash/redis").Redis.fromEnv();';

describe('ctx.redis answers as ioredis does', () => {
  const notANumber = 'ReplyError: ERR value is not an integer or out of range';
  test.each([
    ['redis.multi().set(key, id).incr(key).exec()', [[null, 'OK'], [notANumber]]],
    ['redis.watch(key), redis.set(key, 1), redis.multi([["incr", key]]).exec()', null],
    ['redis.pipeline().incr(key).exec()', [[null, 1]]],
    ['redis.hset(key, { a: 1 }), redis.hgetall(key)', { a: '1' }],
    ['redis.set(key, id), redis.incr(key)', { thrown: notANumber }],
  ])('%s', async (calls, result) => {
    expect((await run(`return ${calls};`)).result).toEqual(result);
  });

  test.each([
    ['redis.set(key, id, ["PX", ttl], "NX");', 'SET lock A PX 30 NX'],
    ['redis.call("pexpire", key, ttl);', 'PEXPIRE lock 30'],
    ['redis.defineCommand("unlock", { numberOfKeys: 1, lua: "" }); redis.unlock(key, id);', 'EVAL  1 lock A'],
    ['redis.evalsha(await redis.script("LOAD", "return 1"), 1, key);', 'EVAL return 1 1 lock'],
  ])('%s', { tags: 'slow' }, async (body, command) => {
    expect((await run(body)).sent.at(-1)).toBe(command);
  });
});

describe('a command that times out fails with a plain error', () => {
  const error = `Error: ${TIMED_OUT}`;
  test.each([
    ['return ctx.redis.get("k")', { thrown: error }],
    ['return ctx.redis.multi().get("k").exec()', { thrown: error }],
    ['return ctx.redis.pipeline().get("k").exec()', [[error]]],
    [`${nodeRedis} return client.get("k").catch((error) => error instanceof require("redis").ErrorReply)`, false],
    [`${nodeRedis} return client.multi().get("k").exec()`, { thrown: error }],
    [`${upstash} return client.get("k")`, { thrown: error }],
    [`${upstash} return client.pipeline().get("k").exec({ keepErrors: true })`, { thrown: error }],
  ])('%s', { tags: 'slow' }, async (body, result) => {
    expect((await runSnippet(body, () => ({ error: TIMED_OUT }))).result).toEqual(result);
  });
});

test.each([
  ['await redis.watch(key); await redis.duplicate().multi().del(key).exec();', /sends EXEC while another/],
  ['for (const port of [1, 2]) await new (require("ioredis"))({ port }).get(key);', /several Redis servers/],
])('the check ends if one connection cannot stand for two: %s', { tags: 'slow' }, async (body, words) => {
  await expect(run(body)).rejects.toThrow(words);
});

test('node-redis 4 runs its scripts and isolated connections', async () => {
  const body = `const { createClient, defineScript } = require('redis');
    const first = defineScript({ NUMBER_OF_KEYS: 1, SCRIPT: 'return ARGV[1]', transformArguments: (...all) => all });
    return createClient({ scripts: { first } }).executeIsolated((client) => client.first(key, id));`;
  expect((await run(body, 4)).result).toBe('A');
});

test('node-redis 3 answers through callbacks, also when they are turned into promises', { tags: 'slow' }, async () => {
  const { result } = await run(
    `const library = require('redis');
    require('bluebird').promisifyAll(library.RedisClient.prototype);
    const client = library.createClient(6379, 'redis', { prefix: 'p:' });
    const called = (start) => new Promise((resolve) => start((...args) => resolve(args)));
    const set = require('util').promisify(client.set).bind(client);
    return [
      await set(key, id, 'PX', ttl, 'NX'),
      await client.setAsync([key, id, 'NX']),
      await client.get(key),
      await called((done) => client.GET(key, done)),
      await called((done) => client.set(key, id, { NX: true }, done)),
      await called((done) => client.eval('return KEYS[1]', 1, key, done)),
      await called((done) => client.hgetall('none', done)),
      await called((done) => client.multi().hmset('h', { a: 1 }).hgetall('h').incr(key).exec(done)),
    ];`,
    3,
  );
  expect(result).toEqual([
    'OK',
    null,
    true,
    [null, 'A'],
    ['TypeError: node_redis: The SET command contains a invalid argument type.'],
    [null, 'p:lock'],
    [null, null],
    [null, ['OK', { a: '1' }, 'ReplyError: ERR value is not an integer or out of range']],
  ]);
});

test('an error of Redis that nothing catches ends the check, whatever the client calls it', () => {
  const source = lock({ before: `${nodeRedis} await client.evalSha('f00');` });
  expect(() => programOf(source)).toThrow(/^Redis answers: NOSCRIPT/);
});

describe('a waiter that subscribes', () => {
  const waitingFor = (wake) =>
    lock({
      before: `const listener = redis.duplicate(); await listener.subscribe('free');
        while (!(await redis.set(key, id, 'PX', ttl, 'NX')))
          await new Promise((wake) => { listener.once('message', wake); ${wake} });`,
      after: `${release} await redis.publish('free', key);`,
    });

  test('is checked if it also polls', { tags: 'slow' }, () => {
    const claims = 'nobody-stuck+crash one-believer+none';
    expect(verdictsOf(programOf(waitingFor('setTimeout(wake, ttl / 3);')), claims)).toBe(claims);
  });

  test.each(['', 'setTimeout(wake, ttl * 100);'])(
    'gets no verdict if it relies on the message: %s',
    { tags: 'slow' },
    (wake) => {
      expect(() => verdictsOf(programOf(waitingFor(wake)), 'nobody-stuck+none')).toThrow(
        /waits for a published message/,
      );
    },
  );

  test('gets none if it blocks on a list', () => {
    const source = waitingFor("redis.duplicate().blpop('free', 0).then(wake);");
    expect(() => programOf(source)).toThrow('This Redis does not support the command BLPOP.');
  });
});
