// Prisma's adapter for better-sqlite3 has one connection, and makes only transactions wait for each other. A query outside a
// transaction would run inside the one that is open, succeed, and then be rolled back with it. Here every query and every transaction
// waits until the earlier ones have ended.
import 'server-only';
import type { SqlDriverAdapter, SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { makeMutex, withMutex } from './mutex.ts';

function withQueue(adapter: SqlDriverAdapter): SqlDriverAdapter {
  const acquire = makeMutex();
  const { queryRaw, executeRaw, executeScript, startTransaction } = adapter;
  return Object.assign(adapter, {
    queryRaw: (query: Parameters<typeof queryRaw>[0]) => withMutex(acquire, () => queryRaw.call(adapter, query)),
    executeRaw: (query: Parameters<typeof executeRaw>[0]) => withMutex(acquire, () => executeRaw.call(adapter, query)),
    executeScript: (script: string) => withMutex(acquire, () => executeScript.call(adapter, script)),
    async startTransaction(level?: Parameters<typeof startTransaction>[0]) {
      const release = await acquire();
      try {
        const transaction = await startTransaction.call(adapter, level);
        const { commit, rollback } = transaction;
        return Object.assign(transaction, {
          commit: () => commit.call(transaction).finally(release),
          rollback: () => rollback.call(transaction).finally(release),
        });
      } catch (error) {
        release();
        throw error;
      }
    },
  });
}

export function oneAtATime(factory: SqlDriverAdapterFactory): SqlDriverAdapterFactory {
  return {
    provider: factory.provider,
    adapterName: factory.adapterName,
    connect: async () => withQueue(await factory.connect()),
  };
}
