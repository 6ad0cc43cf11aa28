// The Redis lock: one script runs SET NX PX with a unique value and the INCR of the token. The scripts that extend and
// release it compare the value first. A waiting client asks again and again, so there is no queue.
import { randomUUID } from 'node:crypto';
import { connectRedis } from '../servers/redis.ts';
import { until } from '../servers/until.ts';
import type { Lock, LockOptions } from './lock.ts';

export const ACQUIRE = `
  if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 0 end
  return redis.call('INCR', KEYS[2])`;
export const ACQUIRE_FOREVER = `
  if not redis.call('SET', KEYS[1], ARGV[1], 'NX') then return 0 end
  return redis.call('INCR', KEYS[2])`;
export const EXTEND = `
  if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
  return redis.call('PEXPIRE', KEYS[1], ARGV[2])`;
export const RELEASE = `
  if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
  return redis.call('DEL', KEYS[1])`;

export async function redisLock({ port, name, ttlMs }: LockOptions): Promise<Lock> {
  const redis = await connectRedis(port);
  const key = `lock:${name}`;
  let value = '';
  let heartbeat: NodeJS.Timeout | undefined;
  return {
    async acquire() {
      const mine = randomUUID();
      const token = await until(`the Redis lock ${name}`, async () => {
        return Number(await redis.eval(ACQUIRE, 2, key, `token:${name}`, mine, ttlMs)) || null;
      });
      value = mine;
      // A failed heartbeat is not reported; the holder notices only when it asks.
      heartbeat = setInterval(() => redis.eval(EXTEND, 1, key, mine, ttlMs).catch(() => {}), ttlMs / 3);
      return token;
    },
    async stillMine() {
      return (await redis.get(key)) === value;
    },
    async release() {
      clearInterval(heartbeat);
      await redis.eval(RELEASE, 1, key, value);
    },
    async close() {
      clearInterval(heartbeat);
      redis.disconnect();
    },
  };
}
