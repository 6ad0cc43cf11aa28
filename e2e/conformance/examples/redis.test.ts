// Runs the code of the lessons on Redis locks, as printed, on a real Redis.

import { once } from 'node:events';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { until } from '../servers/until.ts';
import { startProxy, type TcpProxy } from '../tcp-proxy.ts';
import { load, printed, untested } from './printed.ts';
import { chapterLock, lua, type Work } from './redis.fixture.ts';

type WithLock = <T>(
  redis: Redis,
  key: string,
  work: Work<T>,
  options?: { ttl?: number; maxWait?: number; maxRenew?: number },
) => Promise<T>;

const { withLock } = load<{ withLock: WithLock }>(printed('redis-client', 'function withLock'));

test('every block has a test', () => {
  expect(untested('redis')).toEqual([]);
});

describe('the Redis code of the course', needs('redis'), () => {
  let server: RedisServer;
  let redis: Redis;
  let other: Redis;
  const proxied: { client: Redis; proxy: TcpProxy }[] = [];
  beforeAll(async () => {
    server = await startRedis();
    [redis, other] = await Promise.all([connectRedis(server.port), connectRedis(server.port)]);
  });
  afterAll(async () => {
    for (const client of [redis, other, ...proxied.map(({ client }) => client)]) client?.disconnect();
    await Promise.all(proxied.map(({ proxy }) => proxy.close()));
    await server?.stop();
  });

  const expired = (key: string) => until(`${key} expires`, async () => (await redis.exists(key)) === 0);

  /** Runs the work on this many connections at once. */
  async function crowd<T>(size: number, work: (client: Redis) => Promise<T>): Promise<T[]> {
    const clients = await Promise.all(Array.from({ length: size }, () => connectRedis(server.port)));
    return Promise.all(clients.map(work)).finally(() => clients.map((client) => client.disconnect()));
  }

  test('one of twenty workers wins the printed SET, and its key expires, unlike that of SETNX', async () => {
    const [command = '', key = '', ...rest] = printed('redis', 'SET lock:report:ann').split(' ');
    const replies = await crowd(20, (client) => client.call(command, key, ...rest));
    expect(replies.filter(Boolean)).toEqual(['OK']);
    expect(await redis.pttl(key)).toBeGreaterThan(0);
    expect([await redis.setnx('old', 'a'), await redis.pttl('old')]).toEqual([1, -1]);
  });

  describe('the whole lock of the chapter', () => {
    test('lets twenty workers in one at a time, and only the first renders', async () => {
      await crowd(20, (client) =>
        chapterLock(client).withLock('crowd', async () => {
          await client.set('turns', Number(await client.get('turns')) + 1);
          if (await client.exists('report')) return;
          await client.incr('renders');
          await client.set('report', 'ready');
        }),
      );
      expect(await redis.mget('turns', 'renders', 'crowd')).toEqual(['20', '1', null]);
    });

    test('keeps a second worker out while the first is inside, and admits its retry after the release', async () => {
      const second = () => chapterLock(other, { isTimeSimulated: true }).withLock('inside', async () => 'ran');
      await expect(chapterLock(redis).withLock('inside', second)).rejects.toThrow('busy');
      expect(await second()).toBe('ran');
    });

    test('lets a second worker in without NX', async () => {
      const careless = (client: Redis) => chapterLock(client, { edit: (code) => code.replace(", 'NX'", '') });
      const both = careless(redis).withLock('no-nx', () => careless(other).withLock('no-nx', async () => 'both'));
      expect(await both).toBe('both');
    });

    test('waits a random share of a time that doubles up to 5 s, and gives up after a minute', async () => {
      await other.set('busy', 'b');
      const { withLock, waits } = chapterLock(redis, { random: () => 0.5, isTimeSimulated: true });
      await expect(withLock('busy', async () => 'ran')).rejects.toThrow('busy');
      expect(waits).toEqual([50, 100, 200, 400, 800, 1600, ...Array(23).fill(2500)]);
      expect(await redis.get('busy')).toBe('b');
    });

    test('renews, survives single lost heartbeats, and stops the work after two in a row', async () => {
      const client = await connectRedis(server.port);
      const { withLock, beat } = chapterLock(client);
      const cut = () => Promise.all([once(client, 'end'), client.disconnect()]);
      await withLock('beats', async (stop) => {
        await other.pexpire('beats', 20_000);
        await cut();
        await beat(stop);
        await client.connect();
        await beat(stop);
        expect(await other.pttl('beats')).toBeGreaterThan(20_000);
        await cut();
        await beat(stop);
        expect(stop.aborted).toBe(false);
        await beat(stop);
        expect(stop.aborted).toBe(true);
      });
    });

    test.each([
      ['leaves the next holder’s lock alone', lua.release, 'b'],
      ['would delete the next holder’s lock with a plain DEL', "return redis.call('DEL', KEYS[1])", null],
    ])('stops the work when the lock is lost, and %s', async (key, release, left) => {
      const { withLock, beat } = chapterLock(redis, { release });
      const work: Work<unknown> = async (stop) => {
        await other.set(key, 'b');
        await beat(stop);
        return [stop.aborted, await other.pttl(key)];
      };
      expect([await withLock(key, work), await other.get(key)]).toEqual([[true, -1], left]);
    });

    test('stops renewing for a hung render after fifteen minutes', async () => {
      const { withLock, waits } = chapterLock(redis, { isTimeSimulated: true });
      await withLock('hung', (stop) => once(stop, 'abort'));
      expect(waits).toEqual(Array(90).fill(10_000));
    });

    test('releases when the render throws', async () => {
      const failing = chapterLock(redis).withLock('fails', () => Promise.reject(new Error('no font')));
      await expect(failing).rejects.toThrow('no font');
      expect(await redis.exists('fails')).toBe(0);
    });
  });

  describe('Lua', () => {
    test('only the owner’s value releases a lock', async () => {
      await redis.set('release', 'a');
      expect(await redis.eval(lua.release, 1, 'release', 'b')).toBe(0);
      expect(await redis.get('release')).toBe('a');
      expect(await redis.eval(lua.release, 1, 'release', 'a')).toBe(1);
      expect(await redis.get('release')).toBeNull();
    });

    test('only the owner extends a lock, counted from now, and an expired lock stays gone', async () => {
      await redis.set('extend', 'a', 'PX', 60_000);
      expect(await redis.eval(lua.extend, 1, 'extend', 'b', 900_000)).toBe(0);
      expect(await redis.pttl('extend')).toBeLessThanOrEqual(60_000);
      expect(await redis.eval(lua.extend, 1, 'extend', 'a', 120_000)).toBe(1);
      expect(await redis.pttl('extend')).toSatisfy((left: number) => left > 60_000 && left <= 120_000);
      await redis.pexpire('extend', 1);
      await expired('extend');
      expect([await redis.eval(lua.extend, 1, 'extend', 'a', 60_000), await redis.exists('extend')]).toEqual([0, 0]);
    });

    test('of two releases at once one deletes, and a later retry leaves the next holder’s lock alone', async () => {
      await redis.set('twice', 'a');
      const twice = (script: string) => crowd(2, (client) => client.eval(script, 1, 'twice', 'a', 60_000));
      expect(await twice(lua.extend)).toEqual([1, 1]);
      expect(await redis.pttl('twice')).toBeLessThanOrEqual(60_000);
      expect((await twice(lua.release)).toSorted()).toEqual([0, 1]);
      await redis.set('twice', 'b');
      expect([...(await twice(lua.release)), ...(await twice(lua.extend))]).toEqual([0, 0, 0, 0]);
      expect([await redis.get('twice'), await redis.pttl('twice')]).toEqual(['b', -1]);
    });

    test.each([
      ['rises if Redis remembers the counter', false, 2],
      ['repeats if Redis has lost the counter', true, 1],
    ])('one of two acquires at once gets a token, which after expiry %s', async (key, isLost, token) => {
      const twice = () => crowd(2, (client) => client.eval(lua.token, 2, key, `${key}:counter`, 'a', 60_000));
      expect((await twice()).toSorted()).toEqual([0, 1]);
      await redis.pexpire(key, 0);
      if (isLost) await redis.del(`${key}:counter`);
      expect((await twice()).toSorted()).toEqual([0, token]);
    });

    test('each grant gets the next token, and a refused client uses none', async () => {
      const acquire = (value: string) => redis.eval(lua.token, 2, 'fenced', 'counter', value, 60_000);
      expect([await acquire('a'), await acquire('b')]).toEqual([1, 0]);
      expect(await redis.pttl('fenced')).toBeGreaterThan(0);
      await redis.del('fenced');
      expect([await acquire('b'), await redis.pttl('counter')]).toEqual([2, -1]);
    });
  });

  // These wait for leases, so they run together, each with a key of its own.
  describe.concurrent('the lock client', () => {
    const ttl = 1500;
    const aborted = (signal: AbortSignal) => signal.aborted || once(signal, 'abort');

    /** A client with the library's own reconnecting, behind a connection that the test can cut. */
    async function behindProxy(commandTimeout: number): Promise<{ client: Redis; proxy: TcpProxy }> {
      const proxy = await startProxy(server.port);
      const client = new Redis({ host: '127.0.0.1', port: proxy.port, commandTimeout });
      client.on('error', () => {});
      proxied.push({ client, proxy });
      await until('the client connects', () => client.ping());
      return { client, proxy };
    }

    test('lets two clients add to one counter without losing an update', async () => {
      const add = async (client: Redis) => client.set('sum', Number(await client.get('sum')) + 1);
      const clients = [redis, other, redis, other, redis, other];
      await Promise.all(clients.map((client) => withLock(client, 'add', () => add(client), { maxWait: 30_000 })));
      expect([await redis.get('sum'), await redis.exists('add')]).toEqual(['6', 0]);
    });

    test('tries once with a `maxWait` of 0', async () => {
      const tryOnce = (client: Redis, work: Work<string>) => withLock(client, 'once', work, { maxWait: 0 });
      await expect(tryOnce(redis, () => tryOnce(other, async () => 'ran'))).rejects.toThrow('busy');
      expect(await tryOnce(other, async () => 'ran')).toBe('ran');
    });

    test('keeps the lock beyond its TTL, while another client gives up at its deadline', async () => {
      const work = async (signal: AbortSignal) => {
        const start = performance.now();
        await expect(withLock(other, 'long', async () => 'ran', { maxWait: ttl * 1.2 })).rejects.toThrow('busy');
        expect(performance.now() - start).toBeGreaterThanOrEqual(ttl * 1.2);
        return signal.aborted;
      };
      expect(await withLock(redis, 'long', work, { ttl })).toBe(false);
    });

    test('releases the lock when the work throws', async () => {
      await expect(withLock(redis, 'throws', () => Promise.reject(new Error('no seat')))).rejects.toThrow('no seat');
      expect(await redis.exists('throws')).toBe(0);
    });

    test('aborts the work at the first renewal after a loss, and leaves the next holder’s lock alone', async () => {
      const start = performance.now();
      const work = async (signal: AbortSignal) => other.set('lost', 'next').then(() => aborted(signal));
      await withLock(redis, 'lost', work, { ttl: ttl * 2 });
      expect(performance.now() - start).toBeLessThan(ttl * 2 * 0.85);
      expect([await redis.get('lost'), await redis.pttl('lost')]).toEqual(['next', -1]);
    });

    test.each([
      ['fail', 200],
      ['hang', 60_000],
    ])('aborts the work before the key expires when renewals %s', async (key, commandTimeout) => {
      const { client, proxy } = await behindProxy(commandTimeout);
      const work = async (signal: AbortSignal) => {
        proxy.cut();
        await aborted(signal);
        const left = await redis.pttl(key);
        proxy.mend();
        return left;
      };
      const left = await withLock(client, key, work, { ttl: ttl * 2 });
      expect(left).toBeGreaterThan(0);
      // It has not given up at the first renewal.
      expect(left).toBeLessThan(ttl / 2);
    });

    test('stops renewing for work that hangs', async () => {
      const hang = async (signal: AbortSignal) => expired('hangs').then(() => signal.aborted);
      expect(await withLock(redis, 'hangs', hang, { ttl, maxRenew: 1 })).toBe(true);
    });

    test('starts no work if the lease has run out before the reply is read', async () => {
      let started = false;
      const locking = withLock(redis, 'paused', async () => (started = true), { ttl: 2 });
      // A pause of the whole process.
      for (const start = performance.now(); performance.now() < start + 3;);
      await expect(locking).rejects.toThrow('aborted');
      expect(started).toBe(false);
    });

    test('does not wait forever for a Redis that does not answer', async () => {
      const { client, proxy } = await behindProxy(200);
      proxy.cut();
      await expect(withLock(client, 'silent', async () => 'ran')).rejects.toThrow('timed out');
    });
  });
});
