// The table LastWrite, which write-mark.ts writes. Every open tab reads it, so its query is raw.
import { connect, type Owner } from './database.ts';

/** By topic: the mark of the last transaction that did not come from this tab. */
export async function findMarksFor(owner: Owner, tab: string): Promise<ReadonlyMap<string, string>> {
  const { query, userId } = await connect(owner);
  const sql = 'SELECT topic, CASE WHEN tab = :tab THEN markBefore ELSE mark END FROM LastWrite WHERE ownerId = :userId';
  return new Map(await query<[string, string]>(sql, { userId, tab }));
}
