// Compares the simulated semaphore with three Lua scripts on a sorted set in a real Redis: the same random operations,
// answer by answer. Each script also returns the time that it has read from the server's clock, and the simulated
// server gets that time. So the answers must be equal even in the millisecond in which a permit ends.

import * as fc from 'fast-check';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FOREVER } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { simulatedServer } from '../simulated.ts';

/** The score of a permit is its end. */
const PRUNE = `
  local value, ttl, holders = ARGV[1], ARGV[2], tonumber(ARGV[3])
  local time = redis.call('TIME')
  local now = time[1] * 1000 + math.floor(time[2] / 1000)
  local ends = ttl == 'forever' and '+inf' or now + ttl
  redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', now)`;
const LUA = {
  acquire: `${PRUNE}
    if not redis.call('ZSCORE', KEYS[1], value) and redis.call('ZCARD', KEYS[1]) >= holders then return {0, now} end
    redis.call('ZADD', KEYS[1], ends, value)
    return {1, now}`,
  renew: `${PRUNE}
    if not redis.call('ZSCORE', KEYS[1], value) then return {0, now} end
    redis.call('ZADD', KEYS[1], ends, value)
    return {1, now}`,
  release: `${PRUNE}
    return {redis.call('ZREM', KEYS[1], value), now}`,
} as const;

type Request = {
  readonly script: keyof typeof LUA;
  readonly key: string;
  readonly value: string;
  readonly ttl: number;
};
/** 'break' deletes the sets by hand. */
type Step = Request | 'pass' | 'break';

const KEYS = ['pool', 'hall'] as const;
const requests: fc.Arbitrary<Request> = fc
  .record({
    script: fc.constantFrom('acquire' as const, 'acquire' as const, 'renew' as const, 'release' as const),
    key: fc.constantFrom(KEYS[0], KEYS[0], ...KEYS),
    client: fc.constantFrom('A', 'B', 'C', 'D'),
    ttl: fc.constantFrom(1, 2, 3, 5, 60_000, FOREVER),
  })
  // As in the engine, no value is used for two semaphores.
  .map(({ client, ...request }) => ({ ...request, value: `${client} in ${request.key}` }));
const steps = fc.array<Step>(
  fc.oneof(
    { weight: 24, arbitrary: requests },
    { weight: 3, arbitrary: fc.constant('pass' as const) },
    { weight: 1, arbitrary: fc.constant('break' as const) },
  ),
  { minLength: 10, maxLength: 40, size: 'max' },
);

describe('the simulated semaphore and a sorted set in a real Redis', needs('redis'), () => {
  let server: RedisServer;
  let connection: Redis;
  beforeAll(async () => {
    server = await startRedis();
    connection = await connectRedis(server.port);
  });
  afterAll(async () => {
    connection?.disconnect();
    await server?.stop();
  });

  const run = async ({ script, key, value, ttl }: Request, holders: number) =>
    (await connection.eval(LUA[script], 1, key, value, ttl >= FOREVER ? 'forever' : ttl, holders)) as [number, number];
  const now = async () => (await run({ script: 'release', key: 'clock', value: '', ttl: 0 }, 0))[1];

  /** Returns what has happened. If no permit was ever refused or ended, the comparison would prove nothing. */
  async function play(script: readonly Step[], holders: number): Promise<readonly string[]> {
    await connection.flushall();
    const simulated = simulatedServer<Request, { readonly reply: number }>('semaphore', { holders });
    const granted = new Set<string>();
    const seen: string[] = [];
    let last = await now();
    for (const step of script) {
      if (step === 'pass') {
        while ((await now()) < last + 3);
      } else if (step === 'break') {
        await connection.del(...KEYS);
        simulated.remove('break');
        granted.clear();
      } else {
        const [reply, at] = await run(step, holders);
        simulated.pass(at - last);
        last = at;
        expect(simulated.ask('client', step).reply, JSON.stringify(step)).toBe(reply);
        seen.push(`${step.script} ${reply}${granted.has(step.value) ? ' after a grant' : ''}`);
        if (reply === 1 && step.script !== 'release') granted.add(step.value);
        else granted.delete(step.value);
      }
    }
    return seen;
  }

  test('give the same answers to random operations of four clients', async () => {
    const seen = new Set<string>();
    const alike = fc.property(steps, fc.integer({ min: 1, max: 3 }), async (script, holders) => {
      for (const what of await play(script, holders)) seen.add(what);
    });
    await fc.assert(alike, { numRuns: 80 });
    const afterGrant = Object.keys(LUA).flatMap((script) => [0, 1].map((reply) => `${script} ${reply} after a grant`));
    const wanted = ['acquire 1', 'acquire 0', 'renew 0', 'release 0', ...afterGrant];
    expect(wanted.filter((what) => !seen.has(what))).toEqual([]);
  });
});
