// Knows when a user's rows may have changed, in any process. Each transaction writes a new version of its user's row
// (writer.ts), and PostgreSQL's column `xmin` names the transaction that wrote a version.
import { type Connection, type Database, maxRevisions } from '../database.ts';

/** Another `xmax` means that someone has locked this version since, such as a release that writes no new one. */
const selectVersion = `SELECT xmin::text FROM User WHERE id = :userId AND xmax::text IN ('0', xmin::text)`;

export function revisionsOf({ query }: Pick<Connection, 'query'>): Database['revisionOf'] {
  const revisions = new Map<string, { readonly version: string }>();
  return async (userId) => {
    const [[version] = []] = await query<[string]>(selectVersion, { userId });
    const known = revisions.get(userId);
    if (known && known.version === version) return known;
    revisions.delete(userId);
    if (version === undefined) return null;
    const revision = { version };
    revisions.set(userId, revision);
    if (revisions.size > maxRevisions) revisions.delete(revisions.keys().next().value!);
    return revision;
  };
}
