// Knows when a user's rows may have changed, in any process. Each transaction writes a new version of its user's row
// (writer.ts), and PostgreSQL's column `xmin` names the transaction that wrote a version.
import { makeMemo } from '#lib/memo.ts';
import { type Connection, type Database, maxRevisions } from '../database.ts';

/** Another `xmax` means that someone has locked this version since, such as a release that writes no new one. */
const selectVersion = `SELECT xmin::text FROM User WHERE id = :userId AND xmax::text IN ('0', xmin::text)`;

export function revisionsOf({ query }: Pick<Connection, 'query'>): Database['revisionOf'] {
  const revisions = makeMemo<{ readonly version: string | undefined }>(maxRevisions);
  return async (userId) => {
    const [[version] = []] = await query<[string]>(selectVersion, { userId });
    const known = (): ReturnType<typeof revisions> => revisions(userId, () => ({ version }));
    if (known().version !== version) revisions.forget(userId);
    return version === undefined ? null : known();
  };
}
