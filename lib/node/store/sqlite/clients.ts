// A connection to a SQLite file. It has one transaction at a time, so callers take turns.
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import type { SqlDriverAdapter, SqlQuery } from '@prisma/driver-adapter-utils';
import { givingWayAfter } from '#lib/node/give-way.ts';
import type { Connection, SqlValues, TransactionWork } from '../database.ts';
import { PrismaClient } from '../generated/client.ts';
import { inDialect } from '../sql.ts';

type SqliteClient = {
  readonly connection: Connection;
  transact<Result>(userId: string, work: TransactionWork<Result>): Promise<Result>;
  close(): Promise<void>;
};

/** Moving thousands of reviews takes a second or two, and much longer on a slow machine. */
export const maxTransactionMs = 60_000;
const marginMs = 5_000;
const ended = 'The transaction has ended, or has taken too long.';

/** The adapter takes values only in order, and SQLite takes a list as JSON. */
function queryOf(sql: string, values: SqlValues): SqlQuery {
  const args: unknown[] = Array.isArray(values) ? values : [];
  const text = inDialect(sql, 'sqlite').replace(/'[^']*'|:(\w+)/g, (quoted, name?: string) => {
    if (!name) return quoted;
    const value = (values as Readonly<Record<string, unknown>>)[name];
    args.push(Array.isArray(value) ? JSON.stringify(value) : value);
    return '?';
  });
  return { sql: text, args, argTypes: args.map(() => ({ scalarType: 'unknown', arity: 'scalar' })) };
}

/** The adapter's own message names only the kind of the error. */
function unwrap(error: Error): never {
  const { originalMessage = error.message } = Object(error.cause);
  throw Object.assign(error, { message: originalMessage });
}

/** Opens the file at its first query. */
export function clientOn(file: string): SqliteClient {
  const adapter = new PrismaBetterSqlite3({ url: `file:${file}`, fileMustExist: true });
  let opened: Promise<SqlDriverAdapter> | undefined;
  const connect = (): Promise<SqlDriverAdapter> => (opened ??= adapter.connect());
  // Raw SQL goes straight to the client's adapter, since the client takes several times as long as the query.
  const query = <Row>(sql: string, values: SqlValues): Promise<Row[]> =>
    givingWayAfter(async () => (await (await connect()).queryRaw(queryOf(sql, values)).catch(unwrap)).rows as Row[]);
  const client = new PrismaClient({
    adapter: { provider: adapter.provider, adapterName: adapter.adapterName, connect },
    transactionOptions: { maxWait: maxTransactionMs, timeout: maxTransactionMs },
    errorFormat: 'minimal',
  }).$extends({
    // Queries run in this thread, so awaiting one lets no other request in, and a page can have dozens.
    query: { $allOperations: ({ args, query }) => givingWayAfter(() => query(args)) },
  }) as unknown as PrismaClient;
  async function transact<Result>(userId: string, work: TransactionWork<Result>): Promise<Result> {
    try {
      return await client.$transaction(async (prisma) => {
        // BEGIN takes no lock, and a transaction that has read cannot wait for one.
        await query('UPDATE User SET name = name WHERE id = ?', [userId]);
        let isOpen = true;
        // After a timeout or the end of the work, raw SQL would run outside the transaction, or in the next one.
        const giveUpAt = performance.now() + maxTransactionMs - marginMs;
        const inside: Connection['query'] = (sql, values) =>
          isOpen && performance.now() < giveUpAt ? query(sql, values) : Promise.reject(new Error(ended));
        return work({ prisma, query: inside }).finally(() => {
          isOpen = false;
        });
      });
    } catch (error) {
      // A COMMIT that failed may leave the transaction open. Otherwise this fails, and does no harm.
      await query('ROLLBACK', []).catch(() => {});
      throw error;
    }
  }
  async function close(): Promise<void> {
    await client.$disconnect();
    // The client closes the file only if it has used it.
    await (await opened)?.dispose();
  }
  return { connection: { prisma: client, query }, transact, close };
}
