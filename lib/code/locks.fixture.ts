// Locks as people write them, put together from a way to take the lock and a way to release it.

const ifOwner = (command: string): string =>
  `"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call(${command}) end"`;

export const take = `if (!(await redis.set(key, id, 'PX', ttl, 'NX'))) return false;`;
export const release = `await redis.eval(${ifOwner("'del', KEYS[1]")}, 1, key, id);`;
export const renew = `redis.eval(${ifOwner("'pexpire', KEYS[1], ARGV[2]")}, 1, key, id, ttl)`;

/** `before` begins on line 3. */
export function lock({ before = take, work = 'await work();', after = release, head = '' } = {}) {
  return `${head}export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  ${before}
  try {
    ${work}
  } finally {
    ${after}
  }
  return true;
}`;
}

export const getThenDelete = lock({ after: 'if ((await redis.get(key)) === id)\n      await redis.del(key);' });
