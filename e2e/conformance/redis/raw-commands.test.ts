// Compares the Redis for ordinary code with a real one, reply by reply. The result does not depend on the speed of the
// machine: lifetimes are whole multiples of `GRAIN_MS`, no two are equal, and the time left is compared in grains.
// Redis 7 has no IFEQ, so redis.test.ts compares that with the scripts which it replaces.

import * as fc from 'fast-check';
import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { simulatedRedis } from '#lib/code/lua/redis.fixture.ts';
import { scriptArgs, scriptReplies, withoutScriptName } from '#lib/code/lua/scripts.fixture.ts';
import type { RedisReply } from '#lib/lock/index.ts';
import { needs } from '../../support/programs.ts';
import { connectRedis, type RedisServer, startRedis } from '../servers/redis.ts';
import { askRaw, callRaw } from './raw-real.ts';
import { type RawStep, rawScripts, type Word } from './raw-script.ts';
import { millisecondsOf } from './redis-real.ts';

const GRAIN_MS = 200_000;
const SHORT_MS = 5;

type Words = readonly string[];

describe('the Redis for ordinary code and the real one', needs('redis'), () => {
  let server: RedisServer;
  let connections: { readonly A: Redis; readonly B: Redis };
  beforeAll(async () => {
    server = await startRedis();
    connections = { A: await connectRedis(server.port), B: await connectRedis(server.port) };
  });
  afterAll(async () => {
    for (const connection of Object.values(connections ?? {})) connection.disconnect();
    await server?.stop();
  });

  const seen = new Set<string>();

  async function play(steps: readonly RawStep[]): Promise<void> {
    await Promise.all([connections.A.flushall(), connections.A.unwatch(), connections.B.unwatch()]);
    const epoch = millisecondsOf([null, await connections.A.time()]);
    const simulated = simulatedRedis({ epoch });
    let lifetimes = 0;
    const fill = (word: Word): string => {
      if (typeof word === 'string') return word;
      lifetimes += 1;
      const ms = (word.rank * 500 + lifetimes) * GRAIN_MS + (word.unit.endsWith('AT') ? epoch : 0);
      return String(word.unit.startsWith('EX') ? Math.floor(ms / 1000) : ms);
    };
    const compare = async (client: 'A' | 'B', calls: readonly Words[], isTransaction = false) => {
      const comparable = (reply: RedisReply) =>
        isTransaction && Array.isArray(reply)
          ? reply.map((one, at) => rounded(calls[at]!, one))
          : rounded(calls[0] ?? [], reply);
      const real = await askRaw(connections[client], calls, isTransaction);
      expect(comparable(simulated.send(client, calls, isTransaction)), JSON.stringify(calls)).toEqual(comparable(real));
      seen.add(`${isTransaction ? 'EXEC' : calls[0]![0]!.toUpperCase()}: ${kindOf(real)}`);
      return real;
    };
    const outlast = async (client: 'A' | 'B', key: string) => {
      await compare(client, [['UNWATCH']]);
      const calls = [
        ['PEXPIRE', key, String(SHORT_MS)],
        ['WATCH', key],
      ];
      for (const words of calls) simulated.send(client, [words]);
      simulated.now += SHORT_MS;
      const replies = await Promise.all(
        [...calls, ['EXISTS', key]].map((words) => callRaw(connections[client], words)),
      );
      while (await connections[client].exists(key));
      // On a slow machine, the key may have expired before WATCH.
      if (replies[2] === 0) await compare(client, [['UNWATCH']]);
      seen.add(`outlast: ${kindOf(await compare(client, [['PING']], true))}`);
    };
    for (const step of steps) {
      if (step.act === 'outlast') await outlast(step.client, step.key);
      else
        await compare(
          step.client,
          step.calls.map((words) => words.map(fill)),
          step.isTransaction,
        );
    }
  }

  test('give the same replies to random commands, transactions and scripts of two clients', async () => {
    await fc.assert(fc.property(rawScripts, play), { numRuns: 200 });
    // Chance rarely asks for the length of a hash that exists.
    await play([
      { client: 'A', act: 'say', calls: [['HSET', 'lock', 'A', '1']], isTransaction: false },
      { client: 'B', act: 'say', calls: [['HLEN', 'lock']], isTransaction: false },
    ]);
    expect(WANTED.filter((what) => !seen.has(what))).toEqual([]);
  });

  test('give the same replies about scripts that they do not know, and to a first subscription', async () => {
    await connections.A.script('FLUSH');
    const hash = 'f'.repeat(40);
    const lines = [`EVALSHA ${hash} 0`, `SCRIPT EXISTS ${hash}`, 'SCRIPT LOAD --é', 'SCRIPT LOAD', 'SCRIPT FLUSH'];
    for (const line of [...lines, 'SUBSCRIBE a b', 'UNSUBSCRIBE', 'PSUBSCRIBE a*', 'PUNSUBSCRIBE a*']) {
      const words = line.split(' ');
      expect(simulatedRedis().send('A', [words]), line).toEqual(await callRaw(connections.A, words));
    }
  });

  test('write TIME in the same way', async () => {
    const real = await callRaw(connections.A, ['TIME']);
    const [seconds, micros] = real as [string, string];
    const simulated = simulatedRedis({ epoch: millisecondsOf([null, real]) }).send('A', [['TIME']]);
    expect(simulated).toEqual([seconds, String(Number(micros) - (Number(micros) % 1000))]);
  });

  test.each(scriptReplies)('the real one gives the reply that the unit test expects: %s', async (script, reply) => {
    await connections.A.flushall();
    expect(withoutScriptName(await callRaw(connections.A, ['EVAL', script, '0', ...scriptArgs]))).toEqual(reply);
  });
});

function rounded(words: Words, reply: RedisReply): RedisReply {
  if (Array.isArray(reply)) return reply.map((part) => rounded(words, part));
  if (typeof reply !== 'number') return withoutScriptName(reply);
  if (reply > 0 && /^P?TTL$/.test(words[0]!)) return Math.round((reply * (words[0] === 'TTL' ? 1000 : 1)) / GRAIN_MS);
  // Beyond 53 bits, ioredis rounds an integer digit by digit.
  return Number.isSafeInteger(reply) ? reply : 'huge';
}

function kindOf(reply: RedisReply): string {
  if (reply === null || typeof reply === 'number') return String(reply !== null && reply > 1 ? 'n' : reply);
  if (typeof reply === 'string') return 'string';
  return 'error' in reply ? reply.error.split(' ')[0]! : 'array';
}

/** A comparison in which these never happened would prove little. */
const WANTED = Object.entries({
  'SET GETSET GET GETDEL GETEX HGET': 'string null WRONGTYPE',
  'SET SETEX PSETEX GETEX MSET HMSET PING': 'string ERR',
  'SETNX MSETNX DEL UNLINK EXISTS PERSIST HSET HSETNX HEXISTS HDEL HLEN': '0 1',
  'EXPIRE PEXPIRE EXPIREAT PEXPIREAT': '0 1 ERR',
  'TTL PTTL': '-2 -1 n',
  'INCR INCRBY HINCRBY': '1 ERR WRONGTYPE',
  'DECR DECRBY': '-1 ERR WRONGTYPE',
  'MGET HMGET HGETALL': 'array',
  PUBLISH: '0',
  EVAL: '0 1 null string array ERR WRONGTYPE',
  EXEC: 'array null EXECABORT',
  outlast: 'null array',
}).flatMap(([names, kinds]) => names.split(' ').flatMap((name) => kinds.split(' ').map((kind) => `${name}: ${kind}`)));
