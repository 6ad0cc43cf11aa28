// Sends a request of the simulated Redis to a real one, and reads the server's clock before and after it.
import type { Redis } from 'ioredis';
import { FOREVER, type redis } from '#lib/lock/index.ts';
import { ACQUIRE, ACQUIRE_FOREVER, EXTEND, RELEASE } from '../locks/redis.ts';
import type { Sayable } from './redis-script.ts';

/**
 * Translates a request for Redis 7, and the answer back. Redis 7 needs a script for `SET … IFEQ` of Redis 8.4, and that
 * script answers 1 for OK.
 */
export async function askReal(connection: Redis, request: Sayable) {
  const pipeline = connection.pipeline().time();
  switch (request.command) {
    case 'set':
      if (request.counter === null) pipeline.set(request.key, request.value, 'PX', request.ttl, 'NX');
      else if (request.ttl >= FOREVER) pipeline.eval(ACQUIRE_FOREVER, 2, request.key, request.counter, request.value);
      else pipeline.eval(ACQUIRE, 2, request.key, request.counter, request.value, request.ttl);
      break;
    case 'extend':
      pipeline.eval(EXTEND, 1, request.key, request.value, request.ttl);
      break;
    case 'delex':
      pipeline.eval(RELEASE, 1, request.key, request.value);
      break;
    case 'mget':
      pipeline.mget(...request.keys);
      break;
    default:
      pipeline[request.command](request.key);
  }
  const [before, done, after] = (await pipeline.time().exec()) as unknown as [Answered, Answered, Answered];
  const [error, value] = done;
  const extended = value === 1 ? 'OK' : null;
  const reply = error ? { error: error.message } : request.command === 'extend' ? extended : (value as redis.Reply);
  return { reply, from: millisecondsOf(before), to: millisecondsOf(after) };
}
type Answered = readonly [error: Error | null, value: unknown];

export function millisecondsOf([, value]: Answered): number {
  const [seconds, micros] = value as [string, string];
  return Number(seconds) * 1000 + Math.floor(Number(micros) / 1000);
}
