// Knows when a user's rows may have changed. This process tells of its own transactions. Those of other programs show
// in SQLite's `data_version`, which changes whenever another connection has committed.
import type Sqlite from 'better-sqlite3';
import type { Connection } from '../database.ts';
import { makeRevisions, type Revisions } from '../revisions.ts';

/** Equal to no version. A locked file must not fail a save that is committed. */
const noVersion = Number.NaN;

type FileRevisions = Revisions & {
  /** Runs a transaction of Prisma's connection, whose commit would look like another program's. */
  ownCommit<Result>(transact: () => Promise<Result>): Promise<Result>;
};

/** `db` and `prisma` are the two connections that write. They take turns. */
export function revisionsOf(db: Sqlite.Database, { prisma }: Pick<Connection, 'prisma'>): FileRevisions {
  let revisions = makeRevisions();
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
    revisions = makeRevisions();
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
    of(userId) {
      check();
      return revisions.of(userId);
    },
    end: (userId, changed) => revisions.end(userId, changed),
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
