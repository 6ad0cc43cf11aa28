// The site's two connections. In WAL mode, the one that reads does not wait for the one that writes.
import 'server-only';
import { realpathSync, statSync } from 'node:fs';
import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import Sqlite from 'better-sqlite3';
import { env } from '#lib/node/env.ts';
import { PrismaClient } from '#prisma/generated/client.ts';
import { lockPatienceMs, oneAtATime } from './one-at-a-time.ts';
import { type Read, type Statements, statementsOn } from './statements.ts';

/** The database without Prisma. */
type Direct = {
  readonly file: string;
  /** False once the file or its log was deleted or replaced. Writes then succeed, but the next start would not find them. */
  readonly isInPlace: () => boolean;
  readonly read: Read;
  /** Only for use inside a transaction. */
  readonly statements: Statements;
  readonly write: <Result>(work: (statements: Statements) => Result, patienceMs?: number) => Promise<Result>;
};

export type Database = PrismaClient & { readonly direct: Direct };
/** The models of the client, for use inside a transaction. */
export type Transaction = Parameters<Parameters<PrismaClient['$transaction']>[0]>[0];

/** Prepared statements that run inside this transaction, and see its changes. */
export const statementsIn = (transaction: Transaction): Statements => (transaction as Database).direct.statements;

const longestTransactionMs = 15_000;

const inodesOf = (file: string): string =>
  [file, `${file}-wal`]
    .map((name) => statSync(/* turbopackIgnore: true */ name, { throwIfNoEntry: false })?.ino)
    .join();

function configure(writer: Sqlite.Database): void {
  if (writer.pragma('journal_mode = WAL', { simple: true }) !== 'wal') {
    throw new Error(`${writer.name} cannot use SQLite's write-ahead log. Put it on a local disk.`);
  }
  // A review is on the disk before the browser is told that it is saved.
  writer.pragma('synchronous = FULL');
  writer.pragma('foreign_keys = ON');
  writer.pragma('secure_delete = ON');
  // one-at-a-time.ts waits for a lock instead.
  writer.pragma('busy_timeout = 0');
}

export async function openDatabase(url: string): Promise<Database> {
  const factory = new PrismaBetterSqlite3({ url, fileMustExist: true });
  const adapter = await factory.connect();
  const writer = (adapter as unknown as { client: Sqlite.Database }).client;
  const connections = [writer];
  // The last connection to close moves the log into the file and deletes it. Node does not close them when it is told to exit.
  function close(): void {
    process.off('exit', close);
    for (const connection of connections.toReversed()) connection.close();
  }
  try {
    configure(writer);
    const reader = new Sqlite(writer.name, { fileMustExist: true });
    connections.push(reader);
    reader.pragma('query_only = ON');
    process.on('exit', close);
    adapter.dispose = async () => close();
    const [transact, statements] = [oneAtATime(adapter, writer), statementsOn(writer)];
    const client = new PrismaClient({
      adapter: { provider: factory.provider, adapterName: factory.adapterName, connect: async () => adapter },
      transactionOptions: { maxWait: lockPatienceMs + longestTransactionMs, timeout: longestTransactionMs },
    });
    await client.$connect();
    // The log is made at the first read.
    writer.pragma('schema_version');
    const file = realpathSync(writer.name);
    const opened = inodesOf(file);
    const direct: Direct = {
      file,
      isInPlace: () => inodesOf(file) === opened,
      read: statementsOn(reader).read,
      statements,
      write: (work, patienceMs) => transact(() => work(statements), patienceMs),
    };
    return Object.assign(client, { direct });
  } catch (error) {
    // A monitor may call the health check every few seconds. Each failed call would leave a file open.
    close();
    throw error;
  }
}

// Next loads this module several times. A global lets all copies share the connections.
const globals = globalThis as { fencepostDatabase?: Promise<Database> };

export function database(): Promise<Database> {
  globals.fencepostDatabase ??= openDatabase(env().DATABASE_URL).catch((error) => {
    // The next call tries again, so the site recovers when the file does.
    delete globals.fencepostDatabase;
    throw error;
  });
  return globals.fencepostDatabase;
}
