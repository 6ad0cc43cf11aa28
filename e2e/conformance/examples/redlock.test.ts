// Runs the printed Redlock on five real Redis servers.
import { Redis, type RedisOptions } from 'ioredis';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { RELEASE } from '../locks/redis.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { load, printed, untested } from './printed.ts';

const redlock = printed('redlock-debate', 'function acquire');

test('every block has a test', () => {
  expect(untested('redlock')).toEqual([]);
});

describe('Redlock on five Redis servers', needs('redis'), () => {
  type Acquire = (key: string, mine: string) => Promise<number>;
  let processes: RedisServer[] = [];
  let servers: Redis[] = [];
  let toDead: Redis[] = [];
  beforeEach(async () => {
    processes = await Promise.all(Array.from({ length: 5 }, () => startRedis()));
    servers = await Promise.all(processes.map(({ port }) => connectRedis(port)));
    toDead = [];
  });
  afterEach(async () => {
    for (const redis of [...servers, ...toDead]) redis.disconnect();
    await Promise.all(processes.map((one) => one.stop()));
  });

  /** The client's clock shows that asking took `spentMs`. The first `dead` servers have been stopped. */
  function client(spentMs: number, dead = 0, source = redlock): Acquire {
    const readings = [0, spentMs];
    // Only dead servers get the printed options: on a busy machine, a living one can take longer than the timeout.
    function connect(at: number, options: RedisOptions): Redis {
      if (at >= dead) return servers[at]!;
      const redis = new Redis(`redis://127.0.0.1:${processes[at]!.port}`, options).on('error', () => {});
      toDead.push(redis);
      return redis;
    }
    const given = { Redis: connect, fiveUrls: [0, 1, 2, 3, 4], RELEASE, performance: { now: () => readings.shift() } };
    return load<{ acquire: Acquire }>(source, given).acquire;
  }
  const stop = (count: number) => Promise.all(processes.slice(0, count).map((one) => one.stop()));

  test('grants one of ten rivals the validity that the lesson calculates', async () => {
    const validities = await Promise.all(Array.from({ length: 10 }, (_, at) => client(35)('crowd', `value ${at}`)));
    expect(validities.filter(Boolean)).toEqual([9863]);
  });

  test('gives up after a pause while it acquires, and leaves no key', async () => {
    expect(await client(12_000)('paused', 'a')).toBe(0);
    expect(await Promise.all(servers.map((redis) => redis.exists('paused')))).toEqual([0, 0, 0, 0, 0]);
  });

  test('does without two dead servers, while a client with no timeout is still waiting for them', async () => {
    await stop(2);
    const patient = client(35, 2, redlock.replace('commandTimeout: 50', ''))('other', 'a');
    expect(await Promise.race([patient.then(() => 'patient'), client(35, 2)('dead', 'a')])).toBe(9863);
  });

  test('gives up with three dead servers, and leaves no key', async () => {
    await stop(3);
    expect(await client(35, 3)('dead', 'a')).toBe(0);
    expect(await Promise.all(servers.slice(3).map((redis) => redis.exists('dead')))).toEqual([0, 0]);
  });

  test('frees a split vote between two rivals, so that a retry wins', async () => {
    // Each rival's requests reach the other's two servers only after the other's have.
    await servers[4]!.set('split', 'left over');
    const arrived = servers.map(() => Promise.withResolvers<void>());
    const answered = servers.map(() => Promise.withResolvers<void>());
    function rival(near: readonly number[]): Acquire {
      function connect(at: number) {
        const redis = servers[at]!;
        async function set(...words: (string | number)[]) {
          if (!near.includes(at)) await arrived[at]!.promise;
          const reply = await redis.call('SET', ...words);
          (near.includes(at) ? arrived : answered)[at]!.resolve();
          await Promise.all(answered.map(({ promise }) => promise));
          return reply;
        }
        return { set, eval: redis.eval.bind(redis) };
      }
      return load<{ acquire: Acquire }>(redlock, { Redis: connect, fiveUrls: [0, 1, 2, 3, 4], RELEASE }).acquire;
    }
    expect(await Promise.all([rival([0, 1])('split', 'a'), rival([2, 3, 4])('split', 'b')])).toEqual([0, 0]);
    expect(await Promise.all(servers.map((redis) => redis.get('split')))).toEqual([
      null,
      null,
      null,
      null,
      'left over',
    ]);
    expect(await client(35)('split', 'a again')).toBe(9863);
  });

  test('refuses a retry while the servers remember the first attempt, and grants it once they forget', async () => {
    await client(35)('retry', 'first');
    expect(await client(35)('retry', 'second')).toBe(0);
    await Promise.all(servers.map((redis) => redis.pexpire('retry', 0)));
    expect(await client(35)('retry', 'third')).toBe(9863);
    await Promise.all(servers.map((redis) => redis.eval(RELEASE, 1, 'retry', 'first')));
    expect(await client(35)('retry', 'rival')).toBe(0);
  });

  test('has a second holder once a majority has no key', async () => {
    expect(await client(35)('shared', 'a')).toBe(9863);
    await Promise.all(servers.slice(3).map((redis) => redis.del('shared')));
    expect(await client(35)('shared', 'b')).toBe(0);
    await servers[2]!.del('shared');
    expect(await client(35)('shared', 'b')).toBe(9863);
  });
});
