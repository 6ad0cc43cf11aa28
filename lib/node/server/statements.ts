// Prepared statements for the work of every review, where Prisma's own work would cost more than the query.
import 'server-only';
import type Sqlite from 'better-sqlite3';

export type Values = Readonly<Record<string, string | number | null>>;

/** Runs a query with named values, such as `:userId`. Each row is a list of its columns. */
export type Read = <Row extends readonly unknown[]>(sql: string, values: Values) => Row[];

export type Statements = {
  readonly read: Read;
  /** Returns the number of rows that changed. */
  readonly run: (sql: string, values: Values) => number;
};

export function statementsOn(connection: Sqlite.Database): Statements {
  const known = new Map<string, Sqlite.Statement>();
  function prepared(sql: string): Sqlite.Statement {
    const statement = known.get(sql) ?? connection.prepare(sql).safeIntegers(false);
    known.set(sql, statement);
    return statement;
  }
  return {
    read: <Row>(sql: string, values: Values) => prepared(sql).raw().all(values) as Row[],
    run: (sql, values) => prepared(sql).run(values).changes,
  };
}

/** A time as Prisma stores it. */
export const storedTime = (at: number): string => new Date(at).toISOString().replace('Z', '+00:00');

/** SQL for a stored time in milliseconds. */
export const inMs = (column: string): string => `round(unixepoch(${column}, 'subsec') * 1000)`;
