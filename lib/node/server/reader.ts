// Prepared statements for the reads that every review makes, where Prisma's own work would cost more than the query. The connection cannot
// write, and sees only what is committed.
import 'server-only';
import Sqlite from 'better-sqlite3';
import { type Database, database } from './db.ts';

/** Runs a query with named values, such as `:userId`. Each row is a list of its columns. */
export type Read = <Row extends readonly unknown[]>(sql: string, values: Record<string, string | number>) => Row[];

type Reader = { readonly db: Database; readonly connection: Sqlite.Database; readonly read: Read };

function open(db: Database, file: string): Reader {
  const connection = new Sqlite(file, { fileMustExist: true });
  connection.pragma('query_only = ON');
  const statements = new Map<string, Sqlite.Statement>();
  const read = <Row>(sql: string, values: object): Row[] => {
    const statement = statements.get(sql) ?? connection.prepare(sql).raw();
    statements.set(sql, statement);
    return statement.all(values) as Row[];
  };
  return { db, connection, read };
}

const globals = globalThis as { fencepostReader?: Reader };

/** Opens again whenever the main connection does. */
export async function reader(): Promise<Read> {
  const db = await database();
  if (globals.fencepostReader?.db === db) return globals.fencepostReader.read;
  const [{ file }] = await db.$queryRaw<[{ file: string }]>`PRAGMA database_list`;
  // Another request may have opened it meanwhile.
  if (globals.fencepostReader?.db !== db) {
    globals.fencepostReader?.connection.close();
    globals.fencepostReader = open(db, file);
  }
  return globals.fencepostReader.read;
}

/** A time as Prisma stores it. */
export const storedTime = (at: number): string => new Date(at).toISOString().replace('Z', '+00:00');

/** SQL for a stored time in milliseconds. */
export const inMs = (column: string): string => `round(unixepoch(${column}, 'subsec') * 1000)`;
