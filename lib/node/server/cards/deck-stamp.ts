// A cheap text that changes whenever a learner's cards, reviews, notes, weights or lessons do.
import 'server-only';
import { inMs, reader } from '../reader.ts';

const sums = {
  // A fit changes memories, but not their versions.
  CardState: 'total(version), total(stability)',
  OwnCard: `sum(cast(${inMs('changedAt')} AS integer)), total(octet_length(front) + octet_length(back) + octet_length(tags))`,
  Note: 'max(changedAt), total(length(text))',
  Fit: 'max(at)',
  LessonRead: 'max(at)',
};
const sql = `SELECT ${Object.entries(sums)
  .map(([table, sum]) => `(SELECT json_array(count(*), ${sum}) FROM ${table} WHERE userId = :userId)`)
  .join()}`;

export async function deckStamp(userId: string): Promise<string> {
  return (await reader())(sql, { userId }).join();
}
