// Prisma's adapter for better-sqlite3 has one connection, and makes only transactions wait for each other. A query outside a
// transaction would run inside the one that is open, succeed, and then be rolled back with it. Here every query and every transaction
// waits until the earlier ones have ended.
import 'server-only';
import type { SqlDriverAdapter, SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';

type Release = () => void;

/** Returns a function that acquires a mutex, in the order of the calls. */
export function makeMutex(): () => Promise<Release> {
  let lastReleased: Promise<void> = Promise.resolve();
  return () => {
    let release: Release = () => {};
    const previousReleased = lastReleased;
    lastReleased = new Promise((resolve) => {
      release = resolve;
    });
    return previousReleased.then(() => release);
  };
}

function withQueue(adapter: SqlDriverAdapter): SqlDriverAdapter {
  const acquire = makeMutex();
  const withMutex = async <T>(work: () => Promise<T>): Promise<T> => {
    const release = await acquire();
    try {
      return await work();
    } finally {
      release();
    }
  };
  const { queryRaw, executeRaw, executeScript, startTransaction } = adapter;
  return Object.assign(adapter, {
    queryRaw: (query: Parameters<typeof queryRaw>[0]) => withMutex(() => queryRaw.call(adapter, query)),
    executeRaw: (query: Parameters<typeof executeRaw>[0]) => withMutex(() => executeRaw.call(adapter, query)),
    executeScript: (script: string) => withMutex(() => executeScript.call(adapter, script)),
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
