// A connection to a SQLite file. It has one transaction at a time, so callers take turns.
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { givingWayAfter } from '#lib/node/give-way.ts';
import type { Connection, SqlValues, TransactionWork } from '../database.ts';
import { type Prisma, PrismaClient } from '../generated/client.ts';
import { inDialect, storedTime } from '../sql.ts';

type SqliteClient = {
  readonly connection: Connection;
  transact<Result>(userId: string, work: TransactionWork<Result>): Promise<Result>;
  close(): Promise<void>;
};

/** Moving thousands of reviews takes a second or two, and much longer on a slow machine. */
export const maxTransactionMs = 60_000;

function asStored(value: unknown): unknown {
  if (value instanceof Date) return storedTime(value.getTime());
  return typeof value === 'bigint' || typeof value === 'boolean' ? Number(value) : value;
}

/** Prisma takes values only in order, and SQLite takes a list as JSON. */
async function rawQuery<Row>(prisma: Prisma.TransactionClient, sql: string, values: SqlValues): Promise<Row[]> {
  const ordered: unknown[] = Array.isArray(values) ? values : [];
  const text = inDialect(sql, 'sqlite').replace(/'[^']*'|:(\w+)/g, (quoted, name?: string) => {
    if (!name) return quoted;
    const value = (values as Readonly<Record<string, unknown>>)[name];
    ordered.push(Array.isArray(value) ? JSON.stringify(value) : value);
    return '?';
  });
  const rows = await prisma.$queryRawUnsafe<object[]>(text, ...ordered);
  return rows.map((row) => Object.values(row).map(asStored) as Row);
}

const connectionOf = (prisma: Prisma.TransactionClient): Connection => ({
  prisma,
  query: (sql, values) => rawQuery(prisma, sql, values),
});

/** Opens the file at its first query. */
export function clientOn(file: string): SqliteClient {
  const client = new PrismaClient({
    adapter: new PrismaBetterSqlite3({ url: `file:${file}`, fileMustExist: true }),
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
        await prisma.$executeRaw`UPDATE User SET name = name WHERE id = ${userId}`;
        return work(connectionOf(prisma));
      });
    } catch (error) {
      // A COMMIT that failed may leave the transaction open. Otherwise this fails, and does no harm.
      await client.$executeRaw`ROLLBACK`.catch(() => {});
      throw error;
    }
  }
  return { connection: connectionOf(client), transact, close: () => client.$disconnect() };
}
