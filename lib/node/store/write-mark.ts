// The mark that every transaction leaves in the table LastWrite.
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';
import { perProcess } from '#lib/node/per-process.ts';
import type { ChangeTopic } from '#lib/sync/change-marks.ts';

type Writer = { readonly tab: string | null; readonly topic: ChangeTopic };
type Query = (sql: string, values: Readonly<Record<string, string | null>>) => Promise<unknown>;

const writer = perProcess('writer', () => new AsyncLocalStorage<Writer>());

/** Any other transaction is news for every tab, and may have changed anything. */
export const writingAs = <Result>(who: Writer, work: () => Result): Result => writer.run(who, work);

const upsert = `INSERT INTO LastWrite (ownerId, topic, tab, mark, markBefore)
  SELECT id, :topic, :tab, :mark, '' FROM User WHERE id = :userId
  ON CONFLICT (ownerId, topic) DO UPDATE SET tab = excluded.tab, mark = excluded.mark,
    markBefore = CASE WHEN LastWrite.tab = excluded.tab THEN LastWrite.markBefore ELSE LastWrite.mark END`;

/** Call it before waiting for the database, since a pool may go on in the context of another request. */
export function nextWrite(): (query: Query, userId: string) => Promise<unknown> {
  const { tab = null, topic = 'work' } = writer.getStore() ?? {};
  return (query, userId) => query(upsert, { userId, topic, tab, mark: randomBytes(9).toString('base64url') });
}
