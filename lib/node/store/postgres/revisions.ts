// Knows when a user's rows may have changed, in any process. Each transaction writes a new version of its user's row
// (writer.ts), and PostgreSQL's column `xmin` names the transaction that wrote a version.
import type { Connection } from '../database.ts';
import type { Revision, Revisions } from '../revisions.ts';

/** Null if someone has locked this version since, such as a release that writes no new one. */
export const versionOfRow = `CASE WHEN xmax::text IN ('0', xmin::text) THEN xmin::text END`;

const selectVersion = `SELECT ${versionOfRow} FROM User WHERE id = :userId`;

export async function findRevision(
  { query }: Connection,
  revisions: Revisions,
  userId: string,
): Promise<Revision | null> {
  const [[version] = []] = await query<[string | null]>(selectVersion, { userId });
  return version ? revisions.of(userId, version) : null;
}
