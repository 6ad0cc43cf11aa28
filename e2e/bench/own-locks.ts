// How long a user waits at a terminal for the verdicts on an ordinary lock, from the start of the process.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { getThenDelete, lock, release, renew, take } from '#lib/code/locks.fixture.ts';

/** `firstMs`: the first verdict on a guarantee. `answerMs`: the headline. `allMs`: the end. */
type LockTimes = { readonly firstMs: number; readonly answerMs: number; readonly allMs: number };
type LockRow = LockTimes & { readonly lock: string; readonly answer: string };

const locks: Readonly<Record<string, string>> = {
  plain: lock(),
  'GET, then DEL': getThenDelete,
  'a class with SETNX': `import type Redis from 'ioredis';
export class Mutex {
  constructor(private readonly redis: Redis) {}
  async acquire(key: string, seconds = 20) {
    if (!(await this.redis.setnx(key, 'taken'))) return false;
    await this.redis.expire(key, seconds);
    return true;
  }
  async release(key: string) {
    await this.redis.del(key);
  }
}`,
  polling: lock({
    before: `const end = Date.now() + 5000;
  while (!(await redis.set(key, id, 'PX', ttl, 'NX'))) {
    if (Date.now() > end) return false;
    await ctx.sleep(100);
  }`,
  }),
  renewing: lock({
    before: `${take} const timer = setInterval(() => ${renew}.catch(() => {}), ttl / 3);`,
    after: `clearInterval(timer); ${release}`,
  }),
};

const command = 'lib/node/install/fencepost.mjs';

async function checked(file: string): Promise<Omit<LockRow, 'lock'>> {
  const began = performance.now();
  const since = (): number => Math.round(performance.now() - began);
  const child = spawn(process.execPath, [command, 'check', file]);
  const first = once(child.stderr, 'data').then(since);
  const headline = once(child.stdout, 'data').then(([text]) => ({ ms: since(), text: String(text) }));
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`the check of ${file} has ended with ${code}`);
  const allMs = since();
  const { ms, text } = await headline;
  const firstMs = Math.min(ms, await Promise.race([first, ms]));
  return { firstMs, answerMs: ms, allMs, answer: text.split(/[,\n]/)[0] ?? '' };
}

/** Of several runs, the one with the median time. */
export async function benchOfOwnLocks(runs: number): Promise<readonly LockRow[]> {
  // The first call in a checkout bundles the command.
  execFileSync(process.execPath, [command, '--help'], { stdio: 'ignore' });
  const folder = mkdtempSync(path.join(tmpdir(), 'fencepost-bench-'));
  const rows: LockRow[] = [];
  try {
    for (const [name, source] of Object.entries(locks)) {
      const file = path.join(folder, 'lock.ts');
      writeFileSync(file, source);
      const all: LockRow[] = [];
      for (let run = 0; run < runs; run += 1) all.push({ lock: name, ...(await checked(file)) });
      rows.push(all.sort((a, b) => a.allMs - b.allMs)[Math.floor(runs / 2)] as LockRow);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return rows;
}
