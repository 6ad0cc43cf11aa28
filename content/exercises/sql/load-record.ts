// Each record is a chunk of its own, so a page loads only the one that it shows.
import type { SqlRecord } from '#lib/code/sql/record.ts';

export async function loadSqlRecord(id: string): Promise<SqlRecord> {
  return (await import(`./records/${id}.json`, { with: { type: 'json' } })).default;
}
