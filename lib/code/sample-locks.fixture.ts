// Short locks with one mistake each, and a few right ones.

export const sampleLocks = [
  {
    name: 'state-in-literal',
    isRight: false,
    source: `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
const redis = new Redis();
const unlock = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
const wasBusy = {};
export async function runLocked(key, fn) {
  const token = randomUUID();
  // Busy at the last try, so the lock is taken to be stale.
  if (wasBusy[key]) await redis.del(key);
  wasBusy[key] = !(await redis.set(key, token, 'PX', 30000, 'NX'));
  if (wasBusy[key]) throw new Error('busy');
  try {
    return await fn();
  } finally {
    await redis.eval(unlock, 1, key, token);
  }
}`,
  },
  {
    name: 'watchdog-in-the-wrong-unit',
    isRight: false,
    source: `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
const redis = new Redis();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
const RENEW = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], ARGV[2]) end return 0";
const TTL = 30000;
export async function withLock(key, job) {
  const owner = randomUUID();
  if (!(await redis.set(key, owner, 'PX', TTL, 'NX'))) throw new Error('busy');
  const watchdog = setInterval(() => redis.eval(RENEW, 1, key, owner, TTL).catch(console.warn), (TTL * 1000) / 3);
  try {
    return await job();
  } finally {
    clearInterval(watchdog);
    await redis.eval(FREE, 1, key, owner);
  }
}`,
  },
  {
    name: 'extend-without-owner',
    isRight: false,
    source: `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
const redis = new Redis();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
export async function acquire(key, ttlMs = 30000) {
  const owner = randomUUID();
  return (await redis.set(key, owner, 'PX', ttlMs, 'NX')) ? owner : null;
}
export async function extend(key, owner, ttlMs = 30000) {
  return (await redis.set(key, owner, 'PX', ttlMs, 'XX')) === 'OK';
}
export async function release(key, owner) {
  await redis.eval(FREE, 1, key, owner);
}`,
  },
  {
    name: 'waits-then-works',
    isRight: false,
    source: `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
const redis = new Redis();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
export async function withLock(key, job) {
  const owner = randomUUID();
  const until = Date.now() + 30000;
  while (!(await redis.set(key, owner, 'PX', 30000, 'NX'))) {
    if (Date.now() >= until) return job();
    await sleep(100);
  }
  try {
    return await job();
  } finally {
    await redis.eval(FREE, 1, key, owner);
  }
}`,
  },
  {
    name: 'hundred-minutes',
    isRight: true,
    source: `import Redis from 'ioredis';
import { randomUUID } from 'node:crypto';
const redis = new Redis();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
export async function withLock(key, job) {
  const owner = randomUUID();
  if (!(await redis.set(key, owner, 'EX', 100 * 60, 'NX'))) throw new Error('busy');
  try {
    return await job();
  } finally {
    await redis.eval(FREE, 1, key, owner);
  }
}`,
  },
  {
    name: 'client-version',
    isRight: false,
    source: `import { createClient } from 'redis';
import { randomUUID } from 'node:crypto';
const redis = await createClient().connect();
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";
export async function withLock(key, job) {
  const owner = randomUUID();
  const [won] = await redis.multi().setNX(key, owner).expire(key, 30, 'NX').exec();
  if (won === false) throw new Error('busy');
  try {
    return await job();
  } finally {
    await redis.eval(FREE, { keys: [key], arguments: [owner] });
  }
}`,
  },
  {
    name: 'look-then-set',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  if ((await redis.get(key)) !== null) return false;
  await redis.set(key, id, 'PX', ttl);
  try {
    await work();
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
  {
    name: 'setnx-then-expire',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  if ((await redis.setnx(key, id)) === 0) return false;
  await redis.pexpire(key, ttl);
  try {
    await work();
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
  {
    name: 'expiry-in-the-transaction',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  const [[, won]] = await redis.multi().setnx(key, id).pexpire(key, ttl).exec();
  if (won !== 1) return false;
  try {
    await work();
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
  {
    name: 'get-then-del',
    isRight: false,
    source: `export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  if ((await redis.set(key, id, 'PX', ttl, 'NX')) !== 'OK') return false;
  try {
    await work();
  } finally {
    if ((await redis.get(key)) === id) await redis.del(key);
  }
  return true;
}`,
  },
  {
    name: 'finally-for-the-loser',
    isRight: false,
    source: `export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  for (let attempt = 0; attempt < 2; attempt++) {
    try {
      if ((await redis.set(key, id, 'PX', ttl, 'NX')) !== 'OK') continue;
      await work();
      return true;
    } finally {
      await redis.del(key);
    }
  }
  return false;
}`,
  },
  {
    name: 'return-without-await',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  let tries = 3;
  while ((await redis.set(key, id, 'PX', ttl, 'NX')) !== 'OK') {
    if (--tries === 0) return false;
    await ctx.sleep(1);
  }
  try {
    return work().then(() => true);
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
}`,
  },
  {
    name: 'getset-deadline',
    isRight: false,
    source: `export async function withLock(ctx, work) {
  const { redis, key, ttl } = ctx;
  let deadline = ctx.now() + ttl;
  if ((await redis.setnx(key, String(deadline))) === 0) {
    const seen = await redis.get(key);
    if (seen === null || Number(seen) >= ctx.now()) return false;
    deadline = ctx.now() + ttl;
    if ((await redis.getset(key, String(deadline))) !== seen) return false;
  }
  try {
    await work();
  } finally {
    if (ctx.now() < deadline) await redis.del(key);
  }
  return true;
}`,
  },
  {
    name: 'heartbeat-overwrites',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  if ((await redis.set(key, id, 'PX', ttl, 'NX')) !== 'OK') return false;
  let working = true;
  const heartbeat = (async () => {
    while (working) {
      await ctx.sleep(Math.floor(ttl / 6));
      if (working) await redis.set(key, id, 'PX', ttl);
    }
  })();
  try {
    await work();
  } finally {
    working = false;
    await heartbeat;
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
  {
    name: 'token-before-the-lock',
    isRight: false,
    source: `const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  const token = await redis.incr(\`\${key}:fence\`);
  for (let attempt = 0; attempt < 6; attempt++) {
    if ((await redis.set(key, id, 'PX', ttl, 'NX')) === 'OK') {
      try {
        await work(token);
      } finally {
        await redis.eval(UNLOCK, 1, key, id);
      }
      return true;
    }
    await ctx.sleep(5);
  }
  return false;
}`,
  },
  {
    name: 'loser-releases-safely',
    isRight: true,
    source: `export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  try {
    if ((await redis.set(key, id, 'PX', ttl, 'NX')) !== 'OK') return false;
    await work();
    return true;
  } finally {
    await redis.watch(key);
    const holder = await redis.get(key);
    const transaction = redis.multi();
    if (holder === id) transaction.del(key);
    await transaction.exec();
  }
}`,
  },
  {
    name: 'one-script-with-token',
    isRight: true,
    source: `const LOCK = \`
  if redis.call('setnx', KEYS[1], ARGV[1]) == 0 then return 0 end
  redis.call('pexpire', KEYS[1], ARGV[2])
  return redis.call('incr', KEYS[2])
\`;
const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  const token = await redis.eval(LOCK, 2, key, \`\${key}:fence\`, id, ttl);
  if (token === 0) return false;
  try {
    await work(token);
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
  {
    name: 'waiters-repair-the-expiry',
    isRight: true,
    source: `const REPAIR = "if redis.call('pttl', KEYS[1]) == -1 then return redis.call('pexpire', KEYS[1], ARGV[1]) end return 0";
const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

export async function withLock(ctx, work) {
  const { redis, key, id, ttl } = ctx;
  if ((await redis.setnx(key, id)) === 0) {
    await redis.eval(REPAIR, 1, key, ttl);
    return false;
  }
  await redis.pexpire(key, ttl);
  try {
    await work();
  } finally {
    await redis.eval(UNLOCK, 1, key, id);
  }
  return true;
}`,
  },
];
