// Runs the code in the questions on Redis locks, as printed, on a real Redis.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { needs } from '../../support/programs.ts';
import { load } from '../examples/printed.ts';
import { lua } from '../examples/redis.fixture.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { printedIn } from './printed.ts';

describe('the questions on Redis locks', needs('redis'), () => {
  let server: RedisServer;
  let redis: Redis;
  beforeAll(async () => {
    server = await startRedis();
    redis = await connectRedis(server.port);
  });
  beforeEach(() => redis.flushall());
  afterAll(async () => {
    redis?.disconnect();
    await server?.stop();
  });

  const release = (key: string, me: string): Promise<unknown> => redis.eval(lua.release, 1, key, me);

  test('a heartbeat that compares nothing extends the next holder’s lease', async () => {
    // One transaction, so that a slow machine cannot let the key expire in between.
    await redis.multi().set('lock', 'B', 'PX', 5000).eval(printedIn('redis-quiz-extend-code'), 1, 'lock').exec();
    expect(await redis.get('lock')).toBe('B');
    expect(await redis.pttl('lock')).toBeGreaterThan(5000);
  });

  test('a refused worker skips the work, and its release leaves the lock alone', async () => {
    const work = vi.fn();
    const { run } = load<{ run(key: string): Promise<void> }>(
      `export async function run(key) {\n${printedIn('redis-quiz-finally-code')}\n}`,
      { redis, randomUUID, work, release },
    );
    await redis.set('held', 'A', 'PX', 20_000);
    await run('held');
    expect([work.mock.calls.length, await redis.get('held')]).toEqual([0, 'A']);
    await run('free');
    expect([work.mock.calls.length, await redis.get('free')]).toEqual([1, null]);
  });

  describe('a release that is not in `finally`', () => {
    type Work = () => Promise<unknown>;
    const worker = (me: string, work: Work): Promise<void> =>
      load<{ run(): Promise<void> }>(
        `export async function run() {\n${printedIn('common-mistakes-quiz-failed-job')}\n}`,
        {
          redis,
          me,
          work,
          release,
        },
      ).run();

    test('keeps a third worker out after the second was refused', async () => {
      const besideA: string[] = [];
      await worker('a', async () => {
        expect(await redis.ttl('lock')).toBeGreaterThan(0);
        for (const me of ['b', 'c']) await worker(me, async () => besideA.push(me));
      });
      expect(besideA).toEqual([]);
    });

    test('leaves the lock of a failed job to expire', async () => {
      await expect(worker('a', () => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
      expect(await redis.ttl('lock')).toBeGreaterThan(0);
    });
  });
});
