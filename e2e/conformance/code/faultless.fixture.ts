// Locks that break without a fault, for ioredis and for node-redis. `breaks` lists what each must be seen to break.
// After a loser has deleted the lock, it takes a third client to work beside the holder.

const dropIfMine = `"if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"`;

export const faultlessBugs = [
  {
    name: 'a class that looks, then sets, with ioredis',
    breaks: ['one-believer', 'no-lost-update', 'only-owner-releases'],
    source: `import Redis from 'ioredis';

export class ImportGuard {
  private redis = new Redis();

  async acquire(name: string): Promise<boolean> {
    if (await this.redis.exists(name)) return false;
    await this.redis.set(name, 'busy', 'EX', 60);
    return true;
  }

  async release(name: string): Promise<void> {
    await this.redis.del(name);
  }
}`,
  },
  {
    name: 'a function that looks, then sets, with node-redis',
    breaks: ['one-believer', 'no-lost-update', 'only-owner-releases'],
    source: `import { createClient } from 'redis';

const client = createClient();

export async function withJobLock(name, task) {
  if (!client.isOpen) await client.connect();
  if ((await client.get(name)) !== null) throw new Error('busy');
  await client.setEx(name, 60, 'busy');
  try {
    return await task();
  } finally {
    await client.del(name);
  }
}`,
  },
  {
    name: 'a loser that releases in finally, with ioredis',
    clients: 3,
    breaks: ['one-believer', 'no-lost-update', 'only-owner-releases'],
    source: `import type Redis from 'ioredis';

export async function exclusively(redis: Redis, name: string, task: () => Promise<void>) {
  try {
    if (await redis.set(name, crypto.randomUUID(), 'PX', 30_000, 'NX')) await task();
  } finally {
    await redis.del(name);
  }
}`,
  },
  {
    name: 'a loser that releases in finally, with node-redis',
    clients: 3,
    breaks: ['one-believer', 'no-lost-update', 'only-owner-releases'],
    source: `import type { RedisClientType } from 'redis';

export class Jobs {
  constructor(private readonly client: RedisClientType) {}

  async withLock(name: string, task: () => Promise<void>) {
    try {
      if (!(await this.client.set(name, 'busy', { NX: true, EX: 30 }))) throw new Error('busy');
      await task();
    } finally {
      await this.client.unlink(name);
    }
  }
}`,
  },
  {
    name: 'a service that keeps its token in a field, with ioredis',
    breaks: ['nobody-stuck'],
    source: `import { randomUUID } from 'node:crypto';
import type Redis from 'ioredis';

export class LockService {
  private token = '';

  constructor(private readonly redis: Redis) {}

  async acquire(name: string): Promise<boolean> {
    this.token = randomUUID();
    return (await this.redis.set(name, this.token, 'EX', 120, 'NX')) === 'OK';
  }

  async release(name: string): Promise<void> {
    await this.redis.eval(${dropIfMine}, 1, name, this.token);
  }
}`,
  },
  {
    name: 'a service that keeps its token in a field, with node-redis',
    breaks: ['nobody-stuck'],
    source: `import { randomUUID } from 'node:crypto';
import { createClient } from 'redis';

export class LockService {
  client = createClient();

  async acquire(name) {
    this.token = randomUUID();
    return (await this.client.set(name, this.token, { NX: true, EX: 120 })) === 'OK';
  }

  async release(name) {
    if ((await this.client.get(name)) === this.token) await this.client.del(name);
  }
}`,
  },
  {
    name: 'the arguments of ioredis, which node-redis ignores',
    breaks: ['one-believer', 'no-lost-update', 'only-owner-releases'],
    source: `import { createClient } from 'redis';

const client = createClient();

export async function acquireLock(name) {
  return (await client.set(name, 'busy', 'EX', 30, 'NX')) === 'OK';
}

export async function releaseLock(name) {
  await client.del(name);
}`,
  },
];
