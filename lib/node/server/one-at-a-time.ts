// Prisma's adapter for better-sqlite3 has one connection, and makes only transactions wait for each other. A query outside a
// transaction would run inside the one that is open, succeed, and then be rolled back with it. Here every query and every transaction
// waits until the earlier ones have ended, and a write also waits while another program has locked the file.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SqlDriverAdapter } from '@prisma/driver-adapter-utils';
import type Sqlite from 'better-sqlite3';
import { makeMutex, withMutex } from './mutex.ts';

/** How long a write waits for another program. A proxy gives up after a minute. */
export const lockPatienceMs = 40_000;
const [firstPauseMs, longestPauseMs] = [5, 200];

/** Runs `work` in a transaction that holds the write lock from its start. */
export type Transact = <Result>(work: () => Result, patienceMs?: number) => Promise<Result>;

/** The adapter reports SQLITE_BUSY as a socket timeout. */
function isLocked(error: unknown): boolean {
  const { code, cause } = error as { code?: string; cause?: { kind?: string } };
  return code?.startsWith('SQLITE_BUSY') === true || cause?.kind === 'SocketTimeout';
}

/** SQLite's own busy timeout would block the whole server. Here reads go on between the attempts. */
async function whenUnlocked<Result>(attempt: () => Promise<Result>, patienceMs = lockPatienceMs): Promise<Result> {
  const giveUpAt = performance.now() + patienceMs;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
    try {
      return await attempt();
    } catch (error) {
      if (!isLocked(error) || performance.now() >= giveUpAt) throw error;
      await sleep(pauseMs);
    }
  }
}

/** Changes the adapter. Returns a way to use its connection without Prisma, in the same queue. */
export function oneAtATime(adapter: SqlDriverAdapter, connection: Sqlite.Database): Transact {
  const acquire = makeMutex();
  const { queryRaw, executeRaw, executeScript, startTransaction } = adapter;
  const inTurn = <Result>(work: () => Promise<Result>, patienceMs?: number): Promise<Result> =>
    whenUnlocked(() => withMutex(acquire, work), patienceMs);

  async function begin(): ReturnType<typeof startTransaction> {
    const release = await acquire();
    const transaction = await startTransaction.call(adapter).catch((error) => {
      release();
      throw error;
    });
    const { commit } = transaction;
    // Prisma sends COMMIT or ROLLBACK itself. If that failed, later writes would join the open transaction and be lost with it.
    async function end(): Promise<void> {
      try {
        if (connection.inTransaction) connection.exec('ROLLBACK');
      } finally {
        await commit.call(transaction).finally(release);
      }
    }
    try {
      // The adapter's BEGIN takes no lock, and a transaction that has read cannot wait for one.
      connection.exec('COMMIT; BEGIN IMMEDIATE');
    } catch (error) {
      await end();
      throw error;
    }
    return Object.assign(transaction, { commit: end, rollback: end });
  }

  adapter.queryRaw = (query) => inTurn(() => queryRaw.call(adapter, query));
  adapter.executeRaw = (query) => inTurn(() => executeRaw.call(adapter, query));
  adapter.executeScript = (script) => withMutex(acquire, () => executeScript.call(adapter, script));
  adapter.startTransaction = () => whenUnlocked(begin);

  const { immediate } = connection.transaction((work: () => unknown) => work());
  return <Result>(work: () => Result, patienceMs?: number) => inTurn(async () => immediate(work) as Result, patienceMs);
}
