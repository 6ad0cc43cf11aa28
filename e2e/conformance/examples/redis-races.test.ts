// What the lessons say about Redis transactions, a cache stampede and a cache's stale fill, on a real Redis.

import type { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { until } from '../servers/until.ts';
import { cache, lua, singleFlight } from './redis.fixture.ts';

describe('races in Redis', needs('redis'), () => {
  let server: RedisServer;
  let slow: Redis;
  let other: Redis;
  beforeAll(async () => {
    server = await startRedis();
    [slow, other] = await Promise.all([connectRedis(server.port), connectRedis(server.port)]);
  });
  beforeEach(async () => {
    await other.flushall();
  });
  afterAll(async () => {
    for (const client of [slow, other]) client?.disconnect();
    await server?.stop();
  });

  test('MULTI does not roll back the commands before one that fails', async () => {
    const replies = await slow.multi().set('name', 'Ann').incr('name').exec();
    expect(replies?.map(([error]) => error !== null)).toEqual([false, true]);
    expect(await other.get('name')).toBe('Ann');
  });

  test('with WATCH, a release does not run once the lock has changed hands', async () => {
    await slow.set('lock', 'a');
    await slow.watch('lock');
    expect(await slow.get('lock')).toBe('a');
    await other.set('lock', 'b');
    expect([await slow.multi().del('lock').exec(), await other.get('lock')]).toEqual([null, 'b']);
  });

  test.each([
    ['fails without UNWATCH', false, 'a'],
    ['works with UNWATCH', true, null],
  ])('after a release that found another value, the next one %s', async (_, unwatches, left) => {
    await other.set('lock', 'b');
    await slow.watch('lock');
    if (unwatches) await slow.unwatch();
    await other.del('lock');
    await slow.set('lock', 'a', 'NX');
    await slow.watch('lock');
    await slow.multi().del('lock').exec();
    expect(await other.get('lock')).toBe(left);
  });

  test('a GET and then a DEL deletes the lock of a holder that came in between', async () => {
    await slow.set('lock', 'a');
    expect(await slow.get('lock')).toBe('a');
    await other.set('lock', 'b');
    expect(await slow.del('lock')).toBe(1);
  });

  describe('a stampede', () => {
    const store = (list: string, due: number) => other.set('top', JSON.stringify({ list, due }));

    /** A query that runs until the test ends it. */
    function slowQuery() {
      const { promise, resolve } = Promise.withResolvers<void>();
      const database = {
        runs: 0,
        finish: resolve,
        query(): Promise<string> {
          database.runs += 1;
          return promise.then(() => 'new');
        },
      };
      return database;
    }

    test('one of 200 requests runs the query, and the others get the old list meanwhile', async () => {
      await store('old', 0);
      const database = slowQuery();
      const servers = [slow, other].map((client) => cache(client, database.query));
      const lists: string[] = [];
      const requests = Array.from({ length: 200 }, async (_, at) => lists.push(await servers[at % 2]!.bestsellers()));
      await until('the others have their answer', () => lists.length === 199);
      database.finish();
      await Promise.all(requests);
      expect([database.runs, lists]).toEqual([1, [...Array(199).fill('old'), 'new']]);
      expect([await servers[0]!.bestsellers(), await other.exists('lock:top')]).toEqual(['new', 0]);
    });

    test('without NX, every request runs it', async () => {
      await store('old', 0);
      const database = slowQuery();
      const { bestsellers } = cache(slow, database.query, (code) => code.replace(", 'NX'", ''));
      const requests = Array.from({ length: 200 }, bestsellers);
      await until('all requests query', () => database.runs === 200);
      database.finish();
      await Promise.all(requests);
    });

    test('with no copy, the others wait for the one query', async () => {
      let runs = 0;
      const { bestsellers } = cache(slow, async () => `list ${++runs}`);
      expect(await Promise.all(Array.from({ length: 50 }, bestsellers))).toEqual(Array(50).fill('list 1'));
    });

    test('they give up while a dead winner has the lock, and take over when it expires', async () => {
      await other.set('lock:top', 'dead');
      const { bestsellers } = cache(slow, async () => 'new');
      await expect(bestsellers()).rejects.toThrow('Try again');
      await other.pexpire('lock:top', 0);
      expect(await bestsellers()).toBe('new');
    });

    test('a winner that comes just after a rebuild runs no query', async () => {
      await store('new', Number.MAX_SAFE_INTEGER);
      expect(await cache(slow, async () => 'again').rebuild('me')).toBe('new');
    });

    test('the requests of one process share a running query, but not one that has failed', async () => {
      let runs = 0;
      const sharedQuery = singleFlight(async () => (++runs === 1 ? Promise.reject(new Error('down')) : runs));
      await expect(Promise.all([sharedQuery(), sharedQuery()])).rejects.toThrow('down');
      expect(await Promise.all([sharedQuery(), sharedQuery(), sharedQuery()])).toEqual([2, 2, 2]);
    });
  });

  // The slow reader has fetched version 1 of the price, €600. Meanwhile a writer commits version 2, €650.
  describe('a reader fills the cache late', () => {
    const fill = (client: Redis, version: number, price: number | '') =>
      client.eval(lua.fill, 1, 'bicycle', version, price);
    const price = () => other.hget('bicycle', 'price');

    test('after a plain delete, even a version check lets the old price in', async () => {
      await fill(other, 1, 600);
      await other.del('bicycle');
      expect([await fill(slow, 1, 600), await price()]).toEqual([1, '600']);
    });

    test('if the writer leaves a marker in place of the entry, only the new price gets in', async () => {
      await fill(other, 1, 600);
      await fill(other, 2, '');
      expect([await fill(slow, 1, 600), await price()]).toEqual([0, '']);
      expect([await fill(other, 2, 650), await price()]).toEqual([1, '650']);
      expect(await other.ttl('bicycle')).toBeGreaterThan(0);
    });
  });
});
