// The site's only connection that writes. In WAL mode, readers do not wait for a writer. `synchronous = FULL` puts a review on the
// disk before the browser is told that it is saved. With the busy timeout, a second writer waits instead of failing.
import 'server-only';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import { env } from '#lib/node/env.ts';
import { PrismaClient } from '#prisma/generated/client.ts';
import { oneAtATime } from './one-at-a-time.ts';

export type Database = PrismaClient;
/** The models of the client, for use inside a transaction. */
export type Transaction = Parameters<Parameters<Database['$transaction']>[0]>[0];

const busyTimeoutMs = 5_000;
/** The longest that a transaction may wait to begin, and the longest that it may take. */
const transactionTimeoutMs = 15_000;

export async function openDatabase(url: string): Promise<Database> {
  const adapter = oneAtATime(new PrismaBetterSqlite3({ url, timeout: busyTimeoutMs }));
  const client = new PrismaClient({
    adapter,
    transactionOptions: { maxWait: transactionTimeoutMs, timeout: transactionTimeoutMs },
  });
  try {
    for (const pragma of ['journal_mode = WAL', 'synchronous = FULL', 'foreign_keys = ON']) {
      await client.$queryRawUnsafe(`PRAGMA ${pragma}`);
    }
    return client;
  } catch (error) {
    // A monitor may call the health check every few seconds. Each failed call would leave a file open.
    await client.$disconnect();
    throw error;
  }
}

// The development server reloads modules. A global keeps the connection open.
const globals = globalThis as { fencepostDatabase?: Promise<Database> };

export function database(): Promise<Database> {
  globals.fencepostDatabase ??= openDatabase(env().DATABASE_URL).catch((error) => {
    // The next call tries again, so the site recovers when the file does.
    delete globals.fencepostDatabase;
    throw error;
  });
  return globals.fencepostDatabase;
}
