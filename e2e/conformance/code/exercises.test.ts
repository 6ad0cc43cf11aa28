// Runs the programs of the exercises with ioredis on a real Redis, and compares the runs with the checker's verdicts.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { exercises } from '#content/exercises/index.ts';
import { isNeverReleased, verdictOf, violationOf } from '#content/exercises/verdict.fixture.ts';
import type { Guarantee } from '#lib/code/question.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { type Connections, everyOrder, type Run } from './orders.ts';

const programs = exercises
  .flatMap(({ id, source, review, repairs, goals }) =>
    [...(review ? [{ label: 'as given', source, isRight: review.lines.length === 0 }] : []), ...repairs].map((one) => ({
      ...one,
      id,
      goals: goals.filter(({ trouble }) => trouble === 'none'),
    })),
  )
  .filter((one, index, all) => all.findIndex(({ source }) => source === one.source) === index);

describe('the programs of the exercises on a real Redis', needs('redis'), () => {
  let server: RedisServer;
  let connections: Connections;
  beforeAll(async () => {
    server = await startRedis();
    const [observer, ...clients] = await Promise.all([0, 1, 2, 3].map(() => connectRedis(server.port)));
    connections = { observer: observer!, clients };
  });
  afterAll(async () => {
    for (const redis of connections ? [connections.observer, ...connections.clients] : []) redis.disconnect();
    await server?.stop();
  });

  const runsOf = (source: string, clients: number): AsyncGenerator<Run> =>
    everyOrder(source, { ...connections, clients: connections.clients.slice(0, clients) });

  async function breaks(source: string, guarantee: Guarantee): Promise<boolean> {
    for (const clients of [2, 3]) {
      for await (const { broken } of runsOf(source, clients)) if (broken.has(guarantee)) return true;
    }
    return false;
  }

  test('a program that the checker breaks without a fault breaks the same guarantee there', async () => {
    const found: { id: string; label: string; guarantee: Guarantee; breaksThere: boolean }[] = [];
    for (const { id, label, source, goals } of programs.filter(({ isRight }) => !isRight)) {
      const outcome = verdictOf(source, goals);
      const guarantee = isNeverReleased(outcome) ? 'nobody-stuck' : violationOf(outcome)?.guarantee;
      if (!guarantee) continue;
      found.push({ id, label, guarantee, breaksThere: await breaks(source, guarantee) });
    }
    expect(found.filter(({ breaksThere }) => !breaksThere)).toEqual([]);
    expect(new Set(found.map(({ guarantee }) => guarantee))).toEqual(
      new Set(['one-believer', 'only-owner-releases', 'nobody-stuck']),
    );
  });

  test.each(programs.filter(({ isRight }) => isRight))(
    '$id, $label: does its work, and breaks nothing in any order',
    async ({ source, goals }) => {
      const runs: Run[] = [];
      for await (const run of runsOf(source, 2)) runs.push(run);
      expect(goals.filter(({ guarantee }) => runs.some(({ broken }) => broken.has(guarantee)))).toEqual([]);
      // One client works if they meet, and both do if they come one after the other.
      expect(new Set(runs.map(({ worked }) => worked))).toEqual(new Set([1, 2]));
    },
  );
});
