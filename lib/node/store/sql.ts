// What the tables share to write queries. A query is written once, in the SQL that both databases understand.
import type { Connection } from './database.ts';

/** For a part that the two write differently. It holds both until the database picks its own, and may be nested. */
export const byDialect = (sqlite: string, postgres: string): string => `«${sqlite}¦${postgres}»`;

export function inDialect(sql: string, dialect: 'sqlite' | 'postgres'): string {
  const picked = sql.replace(/«([^«»¦]*)¦([^«»¦]*)»/g, dialect === 'sqlite' ? '$1' : '$2');
  return picked === sql ? sql : inDialect(picked, dialect);
}

/** A time as Prisma stores it in SQLite. PostgreSQL reads it too. */
export const storedTime = (at: number): string => new Date(at).toISOString().replace('Z', '+00:00');

/** SQL for a stored time in milliseconds. */
export const inMs = (column: string): string =>
  `round(${byDialect(`unixepoch(${column}, 'subsec')`, `extract(epoch FROM ${column})`)} * 1000)`;

export const countWhere = (condition: string): string => `count(*) FILTER (WHERE ${condition})`;

/** Follows the name of a table. Without statistics, SQLite may choose another index. */
export const indexedBy = (index: string): string => byDialect(`INDEXED BY ${index}`, '');

/** `prefix` is a constant without wildcards. Letter case counts. */
export const startsWith = (column: string, prefix: string): string =>
  `${column} ${byDialect(`GLOB '${prefix}*'`, `LIKE '${prefix}%'`)}`;

/** A table of the list `:ids`, with the column `value`. The list counts as one value, so it can have any length. */
export const idTable = byDialect('json_each(:ids)', 'unnest(:ids::text[]) AS value');
export const idList = `(SELECT value FROM ${idTable})`;

/** A statement takes a limited number of values. */
export function inChunks<Item>(items: readonly Item[], size = 500): readonly Item[][] {
  const chunks: Item[][] = [];
  for (let start = 0; start < items.length; start += size) chunks.push(items.slice(start, start + size));
  return chunks;
}

type Value = string | number | null;
/** Every column of a model, as SQL takes it. A new column fails the type checker wherever such a row is made. */
export type SqlRow<Model> = Readonly<Record<keyof Model, Value>>;

/**
 * Prisma's `createMany` blocks other requests for over 200 ms with 1,000 rows. With `key`, a row replaces the stored
 * one that has the same values in these columns.
 */
export async function insertRows(
  { query }: Pick<Connection, 'query'>,
  table: string,
  rows: readonly Readonly<Record<string, Value>>[],
  key?: readonly string[],
): Promise<void> {
  const columns = Object.keys(rows[0] ?? {});
  const places = `(${columns.map(() => '?')})`;
  const changes = columns.filter((column) => !key?.includes(column)).map((column) => `${column} = excluded.${column}`);
  const onConflict = key ? `ON CONFLICT (${key}) DO UPDATE SET ${changes}` : '';
  for (const chunk of inChunks(rows, 70)) {
    const values = chunk.flatMap((row) => columns.map((column) => row[column] ?? null));
    await query(`INSERT INTO ${table} (${columns}) VALUES ${chunk.map(() => places)} ${onConflict}`, values);
  }
}
