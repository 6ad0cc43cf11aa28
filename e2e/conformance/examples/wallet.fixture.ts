// The SQL chapter's wallet as printed, with a connection pool that lets a test hold a transfer before any query.
import pg from 'pg';
import { onTestFinished } from 'vitest';
import { load, printed, without } from './printed.ts';

export const walletCode = {
  accounts: printed('sql-locks', 'CREATE TABLE accounts'),
  transfers: printed('sql', 'CREATE TABLE transfers'),
  debit: printed('sql', 'balance >= 80'),
  rowLock: printed('sql', ':ann FOR UPDATE'),
  snapshot: printed('isolation', 'REPEATABLE READ'),
  transfer: [printed('sql', 'function move'), printed('sql', 'function transfer')].join('\n'),
};

/** Ben's row is stored before Ann's, so only ORDER BY locks hers first. */
export const walletSchema = `${walletCode.accounts} ${walletCode.transfers}
  INSERT INTO accounts VALUES (2, 100), (1, 100)`;

export type Transfer = { readonly id: string; readonly payer: number; readonly payee: number; readonly amount: number };

type Wallet = {
  transfer(order: Transfer): Promise<string>;
};

type Tag = (parts: TemplateStringsArray, ...values: unknown[]) => Promise<unknown[]>;

export type WalletOptions = {
  /** Replaces a part of the printed code. */
  readonly change?: readonly [from: string, to: string];
  readonly before?: (query: string) => unknown;
  readonly after?: (query: string) => unknown;
};

export function openWallet(port: number, { change, before, after }: WalletOptions = {}): Wallet {
  const options = '-c deadlock_timeout=20ms -c enable_indexscan=off';
  const connections = new pg.Pool({ host: '127.0.0.1', port, user: 'postgres', max: 12, options });
  // The server may stop while a connection is still closing.
  connections.on('error', () => {});
  onTestFinished(() => connections.end());
  connections.on('connect', (client) => client.on('error', () => {}));
  /** Like `sql.begin` of Postgres.js. */
  async function begin<T>(work: (tx: Tag) => Promise<T>): Promise<T> {
    const client = await connections.connect();
    const tx: Tag = async (parts, ...values) => {
      const text = parts.reduce((sql, part, at) => `${sql}$${at}${part}`);
      await before?.(text);
      const { rows, rowCount } = await client.query(text, values);
      await after?.(text);
      return Object.assign(rows, { count: rowCount });
    };
    try {
      await tx`BEGIN`;
      const result = await work(tx);
      await tx`COMMIT`;
      client.release();
      return result;
    } catch (error) {
      // Closing the connection rolls its transaction back.
      client.release(true);
      throw error;
    }
  }
  const source = change ? without(walletCode.transfer, ...change) : walletCode.transfer;
  return load<Wallet>(`${source}\nexport { transfer };`, { sql: { begin } });
}

/** Holds the first query with these words until a second one has come. */
export function meetAt(words: string): (query: string) => Promise<void> {
  let open: () => void;
  const met = new Promise<void>((resolve) => {
    open = resolve;
  });
  let arrived = 0;
  return async (query) => {
    if (!query.includes(words)) return;
    arrived += 1;
    if (arrived === 2) open();
    await met;
  };
}
