// Thirteen locks in the shapes that people write, each with the verdicts that follow from reading it.
// In `verdicts`, `a+b` says that guarantee a holds with trouble b, and `a-b` that it is violated.

export const realLocks = [
  // A class as people have it, with no withLock. Its bug: the release does not ask
  // whose key it is.
  {
    name: 'class-with-acquire-and-release',
    verdicts: 'only-owner-releases-pause only-owner-releases+none one-believer+none nobody-stuck+crash',
    source: `import type Redis from 'ioredis';

export class JobMutex {
  constructor(private readonly client: Redis) {}

  async acquire(name: string, ttlMs = 10_000): Promise<boolean> {
    return (await this.client.set(\`mutex:\${name}\`, 'busy', 'PX', ttlMs, 'NX')) === 'OK';
  }

  async release(name: string): Promise<void> {
    await this.client.del(\`mutex:\${name}\`);
  }
}`,
  },
  // A right lock for node-redis (the package "redis"): options are objects.
  {
    name: 'node-redis-options',
    verdicts: 'one-believer+none only-owner-releases+pause nobody-stuck+crash one-believer-pause',
    source: `import { randomUUID } from 'node:crypto';
import { createClient } from 'redis';

const client = createClient({ url: process.env.REDIS_URL });
const GIVE_BACK = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock(name, task) {
  if (!client.isOpen) await client.connect();
  const mine = randomUUID();
  if (!(await client.set(\`lock:\${name}\`, mine, { NX: true, PX: 15_000 }))) throw new Error('busy');
  try {
    return await task();
  } finally {
    await client.eval(GIVE_BACK, { keys: [\`lock:\${name}\`], arguments: [mine] });
  }
}`,
  },
  // The client and the logger come from the application's own modules, and the options are Upstash's. Its bug: GET and
  // DEL are two steps.
  {
    name: 'own-client-and-logger',
    verdicts: 'only-owner-releases-pause only-owner-releases+none one-believer+none nobody-stuck+crash',
    source: `import { log } from '@/lib/log';
import { redis } from '@/lib/redis';

export async function runExclusively<T>(key: string, job: () => Promise<T>, seconds = 60): Promise<T | null> {
  const ticket = crypto.randomUUID();
  if ((await redis.set(key, ticket, { nx: true, ex: seconds })) === null) {
    log.info({ key }, 'already running');
    return null;
  }
  try {
    return await job();
  } finally {
    if ((await redis.get<string>(key)) === ticket) await redis.del(key);
  }
}`,
  },
  // A NestJS service, with its decorators. Its bug: the expiry is a second command.
  {
    name: 'nest-service',
    verdicts: 'nobody-stuck-crash nobody-stuck+none one-believer+none',
    source: `import { Inject, Injectable, Logger } from '@nestjs/common';
import type { Redis } from 'ioredis';

@Injectable()
export class LockService {
  private readonly logger = new Logger(LockService.name);

  constructor(@Inject('REDIS') private readonly redis: Redis) {}

  async acquireLock(key: string, ttlSeconds = 30): Promise<boolean> {
    if ((await this.redis.setnx(key, '1')) === 0) return false;
    await this.redis.expire(key, ttlSeconds);
    this.logger.debug(\`took \${key}\`);
    return true;
  }

  async releaseLock(key: string): Promise<void> {
    await this.redis.del(key);
  }
}`,
  },
  // Right. Like the large libraries, it sends the script's SHA-1 first, and the text only if Redis answers NOSCRIPT.
  {
    name: 'script-by-its-hash',
    verdicts: 'one-believer+none only-owner-releases+pause nobody-stuck+crash',
    source: `import { createHash } from 'node:crypto';

const TEXT = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";
const HASH = createHash('sha1').update(TEXT).digest('hex');

export async function withLock({ redis, key, id, ttl }, work) {
  if (!(await redis.set(key, id, 'PX', ttl, 'NX'))) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.evalsha(HASH, 1, key, id).catch((error) => {
      if (!error.message.startsWith('NOSCRIPT')) throw error;
      return redis.eval(TEXT, 1, key, id);
    });
  }
}`,
  },
  // Right. It defines its command only if the client does not have it yet.
  {
    name: 'define-once',
    verdicts: 'one-believer+none only-owner-releases+pause nobody-stuck+crash',
    source: `export async function withLock({ redis, key, id, ttl }, work) {
  if (!redis.dropIfMine) {
    redis.defineCommand('dropIfMine', {
      numberOfKeys: 1,
      lua: "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])",
    });
  }
  if (!(await redis.set(key, id, 'PX', ttl, 'NX'))) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.dropIfMine(key, id);
  }
}`,
  },
  // In two containers the process id is the same, mostly 1, so the comparison cannot tell the holders apart.
  {
    name: 'process-id-as-owner',
    verdicts: 'only-owner-releases-pause one-believer+none nobody-stuck+crash',
    source: `const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, ttl }, work) {
  const owner = \`worker-\${process.pid}\`;
  if (!(await redis.set(key, owner, 'PX', ttl, 'NX'))) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, 1, key, owner);
  }
}`,
  },
  // The owner value is made once for the process. A second request in that process finds "its own" lock and goes in.
  {
    name: 'two-requests-in-one-process',
    verdicts: 'one-believer-none no-lost-update-none nobody-stuck+crash',
    source: `import { randomUUID } from 'node:crypto';

const INSTANCE = randomUUID();
const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, ttl }, work) {
  const isNew = await redis.set(key, INSTANCE, 'PX', ttl, 'NX');
  if (!isNew && (await redis.get(key)) !== INSTANCE) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, 1, key, INSTANCE);
  }
}`,
  },
  // If the SET fails or times out, the code works without the lock. "loss" stands for one command that rejects.
  {
    name: 'error-means-go-ahead',
    verdicts: 'one-believer-loss one-believer+none only-owner-releases+pause',
    source: `const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, id, ttl }, work) {
  const mayWork = await redis.set(key, id, 'PX', ttl, 'NX').then(Boolean, () => true);
  if (!mayWork) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, 1, key, id).catch(() => {});
  }
}`,
  },
  // Right, and the commonest way to wait: ask every 50 ms until a deadline. "fencepost check" should end within
  // seconds, without "unknown", and show no broken run.
  {
    name: 'polls-until-a-deadline',
    verdicts: 'one-believer+none only-owner-releases+pause only-owner-releases+delay nobody-stuck+crash',
    source: `const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, id }, work) {
  const deadline = Date.now() + 10_000;
  while (!(await redis.set(key, id, 'PX', 10_000, 'NX'))) {
    if (Date.now() > deadline) return false;
    await new Promise((wake) => setTimeout(wake, 50));
  }
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, 1, key, id);
  }
}`,
  },
  // The script is called in another client's way, so Redis refuses it, and the catch hides that. Nobody ever releases,
  // and each waiter loses a whole lease.
  {
    name: 'release-fails-silently',
    verdicts: 'nobody-stuck-none one-believer+none',
    source: `const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, id }, work) {
  if (!(await redis.set(key, id, 'EX', 300, 'NX'))) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, [key], [id]).catch((error) => console.error(error));
  }
}`,
  },
  // The lease is meant to be 30 s. EX counts seconds, so a dead holder blocks the others for more than 8 hours.
  {
    name: 'milliseconds-as-seconds',
    verdicts: 'nobody-stuck-crash nobody-stuck+none one-believer+none',
    source: `const LOCK_TTL_MS = 30_000;
const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key, id }, work) {
  if (!(await redis.set(key, id, 'EX', LOCK_TTL_MS, 'NX'))) return false;
  try {
    await work();
    return true;
  } finally {
    await redis.eval(DROP, 1, key, id);
  }
}`,
  },
  // The key never expires, but its value is a deadline 5 s ahead, and a script takes over after that. A dead holder
  // blocks the others for 5 s.
  {
    name: 'deadline-in-the-value',
    verdicts: 'nobody-stuck+crash one-believer+none',
    source: `const TAKE = \`
  local deadline = redis.call("GET", KEYS[1])
  if deadline and tonumber(deadline) > tonumber(ARGV[1]) then return 0 end
  redis.call("SET", KEYS[1], ARGV[2])
  return 1\`;
const DROP = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

export async function withLock({ redis, key }, work) {
  const now = Date.now();
  if (!(await redis.eval(TAKE, 1, key, now, now + 5000))) return false;
  await work().finally(() => redis.eval(DROP, 1, key, now + 5000));
  return true;
}`,
  },
];
