// Knows when a user's rows may have changed. This process tells of its own transactions. Those of other programs show
// in SQLite's `data_version`, which changes whenever another connection has committed.
import type Sqlite from 'better-sqlite3';
import { makeMemo } from '#lib/memo.ts';
import { type Connection, maxRevisions } from '../database.ts';

/** Equal to no version. A locked file must not fail a save that is committed. */
const noVersion = Number.NaN;

export type Revisions = {
  of(userId: string): Promise<object>;
  /** Call it after a transaction has ended, and before it is answered. */
  end(userId: string): void;
  /** Runs a transaction of Prisma's connection, whose commit would look like another program's. */
  ownCommit<Result>(transact: () => Promise<Result>): Promise<Result>;
};

/** `db` and `prisma` are the two connections that write. They take turns. */
export function revisionsOf(db: Sqlite.Database, { prisma }: Pick<Connection, 'prisma'>): Revisions {
  let revisions = makeMemo<object>(maxRevisions);
  const selectVersion = db.prepare('PRAGMA data_version').pluck();
  let known = version();

  function version(): unknown {
    try {
      return selectVersion.get();
    } catch {
      return noVersion;
    }
  }

  function endAll(): void {
    revisions = makeMemo(maxRevisions);
  }

  function check(): void {
    const now = version();
    if (now !== known) endAll();
    known = now;
  }

  const versionForPrisma = (): Promise<unknown> =>
    prisma.$queryRaw<[{ data_version: unknown }]>`PRAGMA data_version`.then(
      ([row]) => row.data_version,
      () => noVersion,
    );

  return {
    async of(userId) {
      check();
      return revisions(userId, () => ({}));
    },
    end: (userId) => revisions.forget(userId),
    async ownCommit(transact) {
      const before = await versionForPrisma();
      check();
      const result = await transact();
      known = version();
      // Prisma's connection does not see its own commit, so a change is another program's.
      if ((await versionForPrisma()) !== before) endAll();
      return result;
    },
  };
}
