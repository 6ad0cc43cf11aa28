// What the tables share to write queries.
import type { Connection } from './database.ts';

/** A time as Prisma stores it. */
export const storedTime = (at: number): string => new Date(at).toISOString().replace('Z', '+00:00');

/** SQL for a stored time in milliseconds. */
export const inMs = (column: string): string => `round(unixepoch(${column}, 'subsec') * 1000)`;

/** SQL for the list `:ids`, which is one value of JSON, so that lists of any length share a prepared statement. */
export const idList = '(SELECT value FROM json_each(:ids))';

/** A statement takes a limited number of values. */
export function inChunks<Item>(items: readonly Item[], size = 500): readonly Item[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}

/** Prisma's `createMany` plans every call anew, which takes several times as long as storing the rows. */
export async function insertRows(
  { query }: Connection,
  table: string,
  rows: readonly Readonly<Record<string, string | number | null>>[],
  onConflict = '',
): Promise<void> {
  const columns = Object.keys(rows[0] ?? {});
  const places = `(${columns.map(() => '?')})`;
  for (const chunk of inChunks(rows, 70)) {
    const values = chunk.flatMap((row) => columns.map((column) => row[column] ?? null));
    await query(`INSERT INTO ${table} (${columns}) VALUES ${chunk.map(() => places)} ${onConflict}`, values);
  }
}
