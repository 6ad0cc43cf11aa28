// One connection that writes. A transaction begins by locking its user's row, so one user's transactions take turns in
// all processes, and those of other users go on.
import pg from 'pg';
import type { TransactionWork } from '../database.ts';
import type { PrismaClient } from '../generated/client.ts';
import { maxTransactionMs } from '../sqlite/clients.ts';
import { openPool, prismaOn } from './clients.ts';
import { queryOn, withoutNul } from './statements.ts';

export type Writer = {
  transact<Result>(userId: string, work: TransactionWork<Result>, maxWaitMs: number): Promise<Result>;
  close(): Promise<void>;
};

/** The lock is a lease: PostgreSQL ends the session of a process that is paused or cut off, and refuses its commit. */
const maxSilenceMs = 20_000;

/** Takes one round trip if the user exists. */
async function lockUser(client: pg.PoolClient, userId: string, maxWaitMs: number): Promise<void> {
  const id = pg.escapeLiteral(withoutNul(userId));
  const lockRow = `SELECT 1 FROM "User" WHERE id = ${id} FOR UPDATE`;
  // At this level each statement sees what the lock's last holder has written. The server's default may be another.
  const results = (await client.query(`SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SET LOCAL lock_timeout = ${Math.max(1, Math.ceil(maxWaitMs))};
    SET LOCAL idle_in_transaction_session_timeout = ${maxSilenceMs}; ${lockRow}`)) as unknown as pg.QueryResult[];
  // A row that does not exist cannot be locked, so its name is. The holder before may have created the row.
  if (!results.at(-1)?.rowCount) await client.query(`SELECT pg_advisory_xact_lock(hashtext(${id})); ${lockRow}`);
}

export function openWriter(url: string, schema: string): Writer {
  // Prisma takes its connection from a pool. With only one there, raw SQL can join its transaction.
  const pool = openPool(url, { max: 1 });
  let current: pg.PoolClient | undefined;
  pool.on('acquire', (client) => {
    current = client;
  });
  let prismaClient: PrismaClient | undefined;

  function withLock<Result>(userId: string, work: TransactionWork<Result>, maxWaitMs: number): Promise<Result> {
    prismaClient ??= prismaOn(pool, url, schema);
    return prismaClient.$transaction(
      async (prisma) => {
        const client = current!;
        await lockUser(client, userId, maxWaitMs);
        return work({ prisma, query: queryOn(client) });
      },
      // The watchdog comes first. After Prisma's own rollback, raw SQL would run outside the transaction.
      { maxWait: maxTransactionMs, timeout: maxWaitMs + maxTransactionMs },
    );
  }

  return {
    transact(userId, work, maxWaitMs) {
      // A server that has vanished sends no error.
      const watchdog = setTimeout(() => void (current as pg.Client | undefined)?.end(), maxWaitMs + maxSilenceMs);
      return withLock(userId, work, maxWaitMs).finally(() => clearTimeout(watchdog));
    },
    close: () => pool.end(),
  };
}
