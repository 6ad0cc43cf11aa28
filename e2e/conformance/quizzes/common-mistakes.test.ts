// Runs the code of the quiz questions on common mistakes, as printed, on real servers.
import { describe, expect, test } from 'vitest';
import { needs } from '../../support/programs.ts';
import { sharedDatabase } from '../examples/database.fixture.ts';
import { load } from '../examples/printed.ts';
import { chapterLock } from '../examples/redis.fixture.ts';
import { sharedRedis } from '../examples/scale.fixture.ts';
import type { Session } from '../examples/sql-session.ts';
import { printedIn } from './printed.ts';

type Step = () => Promise<unknown>;
type Lock = { acquire(me: string): Promise<boolean> };

const run = (code: string, given: Readonly<Record<string, unknown>>): Promise<unknown> =>
  load<{ main: Step }>(`export async function main() {\n${code}\n}`, given).main();

describe('in Redis', needs('redis'), () => {
  const { redis } = sharedRedis();
  const lockOf = (code: string): Lock => load(`export ${code}`, { redis: redis() });

  test('PX 30 ends within 30 ms, and NX leaves a held lock alone', async () => {
    const { acquire } = lockOf(printedIn('common-mistakes-quiz-read-back'));
    await acquire('a');
    const left = await redis().pttl('lock');
    // -1 means no expiry. On a busy machine, the key may be gone already.
    expect(left).not.toBe(-1);
    expect(left).toBeLessThanOrEqual(30);
    await redis().set('lock', 'a');
    expect(await acquire('b')).toBe(false);
  });

  test('a refused attempt gives a dead worker’s key a new TTL', async () => {
    const { acquire } = lockOf(printedIn('common-mistakes-quiz-waiters-extend'));
    expect(await acquire('a')).toBe(true);
    await redis().expire('lock', 10);
    expect(await acquire('b')).toBe(false);
    expect(await redis().ttl('lock')).toBeGreaterThan(10);
  });

  describe('a lock inside a transaction', needs('postgres'), () => {
    const { a, b, db, waits } = sharedDatabase();
    const table = 'CREATE TABLE counts (n int); INSERT INTO counts VALUES (10)';
    const request = (session: Session, beforeCommit?: Step): Promise<unknown> =>
      run(printedIn('common-mistakes-quiz-nested-helpers'), {
        withLock: chapterLock(redis()).withLock,
        read: async () => Number(await session.column('SELECT n FROM counts FOR UPDATE')),
        save: (n: number) => session.run('UPDATE counts SET n = :n', { n }),
        async transaction(work: Step): Promise<void> {
          await session.run('BEGIN');
          await work();
          await beforeCommit?.();
          await session.run('COMMIT');
        },
      });

    test('counts both requests if the first commits in time', async () => {
      await db.run(table);
      for (const session of [a, b]) await request(session);
      expect(await db.column('SELECT n FROM counts')).toEqual([12]);
    });

    test('counts both if the second asks between the release and the commit', async () => {
      await db.run(table);
      const released = Promise.withResolvers<void>();
      const first = request(a, () => {
        released.resolve();
        return waits(b);
      });
      await Promise.all([first, released.promise.then(() => request(b))]);
      expect(await db.column('SELECT n FROM counts')).toEqual([12]);
    });
  });
});
