// Replays each run in which the checker breaks a lock without a fault, with the real client on a real Redis.
import type { Redis } from 'ioredis';
import { createClient } from 'redis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { answersFor, faultlessGoals } from '#lib/code/answers.fixture.ts';
import { realLocks } from '#lib/code/real-locks.fixture.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { faultlessBugs } from './faultless.fixture.ts';
import { replayed } from './replay.ts';

/** Random ids differ from those in the run, so each becomes its number. */
function withNumberedIds(lines: readonly string[]): string[] {
  const id = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
  const ids = [...new Set(lines.join().match(id))];
  return lines.map((line) => line.replace(id, (one) => `id ${ids.indexOf(one)}`));
}

describe('a run without a fault, on a real Redis', needs('redis'), () => {
  let server: RedisServer;
  let observer: Redis;
  let ioredis: Redis[] = [];
  let nodeRedis: { destroy(): void }[] = [];
  beforeAll(async () => {
    server = await startRedis();
    const socket = { host: '127.0.0.1', port: server.port, reconnectStrategy: false as const };
    observer = await connectRedis(server.port);
    ioredis = await Promise.all([0, 1, 2].map(() => connectRedis(server.port)));
    nodeRedis = await Promise.all([0, 1, 2].map(() => createClient({ socket }).connect()));
  });
  afterAll(async () => {
    for (const one of [observer, ...ioredis]) one?.disconnect();
    for (const one of nodeRedis) one.destroy();
    await server?.stop();
  });

  /** Returns the guarantees whose runs have been replayed. */
  async function replayAll(source: string, clients?: number): Promise<string[]> {
    const { program, answers, wrapper, reading } = answersFor(source, faultlessGoals, clients);
    const runs = answers.filter(({ kind }) => kind === 'violated');
    const connections = reading.client === 'ioredis' ? ioredis : nodeRedis;
    for (const { guarantee, searched } of runs) {
      const lock = { source, wrapper, program, searched: searched! };
      const { expected, seen, broken } = await replayed(lock, observer, connections);
      expect(withNumberedIds(seen)).toEqual(withNumberedIds(expected));
      expect([...broken]).toContain(guarantee);
    }
    return runs.map(({ guarantee }) => guarantee);
  }

  // A unit test shows that the other files have no such run.
  test.each(realLocks.filter(({ verdicts }) => verdicts.includes('-none')))('$name', async ({ source, verdicts }) => {
    const breaks = verdicts.match(/\S+(?=-none)/g)!;
    expect(await replayAll(source)).toEqual(expect.arrayContaining(breaks));
  });

  for (const { name, source, breaks, clients } of faultlessBugs) {
    test(name, async () => {
      expect(await replayAll(source, clients)).toEqual(breaks);
    });
  }
});
