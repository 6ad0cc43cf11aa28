// Opens a stranger's SQLite file so that reading it runs none of its SQL.
import Sqlite from 'better-sqlite3';
import { notCards, Refusal } from '#lib/node/reading/refusal.ts';

export type AnkiDatabase = Sqlite.Database;

const notAnki = notCards('not an Anki collection');

export const isSqlite = (start: Uint8Array): boolean =>
  Buffer.from(start.subarray(0, 15)).toString() === 'SQLite format 3';

/** Changes the file, which must be a copy. */
export function openCollection(file: string): AnkiDatabase {
  const db = new Sqlite(file).unsafeMode();
  // Anki sorts names with a collation of its own, and SQLite cannot scan some tables without it. Nothing here depends
  // on that order.
  const harden = `
    PRAGMA trusted_schema = OFF; PRAGMA cell_size_check = ON; PRAGMA synchronous = OFF; PRAGMA writable_schema = ON;
    DELETE FROM sqlite_schema WHERE type IN ('view', 'trigger');
    UPDATE sqlite_schema SET sql = replace(sql, 'unicase', 'nocase');
    PRAGMA writable_schema = RESET; PRAGMA query_only = ON`;
  try {
    return db.exec(harden).unsafeMode(false);
  } catch (error) {
    // Windows cannot delete an open file.
    db.close();
    throw error;
  }
}

/** A view, a virtual table or a generated column would compute whatever its author wants. */
function checkTable(db: AnkiDatabase, table: string): void {
  const [found] = db.pragma(`table_list(${table})`) as { type: string }[];
  if (found?.type !== 'table') throw new Refusal(notAnki);
  const columns = db.pragma(`table_xinfo(${table})`) as { hidden: number }[];
  if (columns.some(({ hidden }) => hidden !== 0)) throw new Refusal(notAnki);
}

type Types = { integer: number; text: string; blob: Buffer };
type Columns = Readonly<Record<string, keyof Types>>;
export type AnkiRow<C extends Columns> = { readonly [Name in keyof C]: Types[C[Name]] };

/** A column of SQLite can hold any type, so each value is cast. */
function select<C extends Columns>(
  db: AnkiDatabase,
  table: string,
  columns: C,
  rest: string,
): Sqlite.Statement<number[], AnkiRow<C>> {
  checkTable(db, table);
  const values = Object.entries(columns).map(([name, type]) => `CAST(ifnull("${name}", '') AS ${type}) AS "${name}"`);
  return db.prepare(`SELECT ${values.join()} FROM ${table} ${rest}`);
}

export const rowsOf = <C extends Columns>(
  db: AnkiDatabase,
  table: string,
  columns: C,
  order = '1',
): Iterable<AnkiRow<C>> => select(db, table, columns, `ORDER BY ${order}`).iterate();

/** Finds rows by their `rowid`, which needs no index. */
export function rowFinder<C extends Columns>(
  db: AnkiDatabase,
  table: string,
  columns: C,
): (rowid: number) => AnkiRow<C> {
  const statement = select(db, table, columns, 'WHERE rowid = ?');
  return (rowid) => statement.get(rowid)!;
}

export function hasMoreRows(db: AnkiDatabase, table: string, maxRows: number): boolean {
  checkTable(db, table);
  return db.prepare(`SELECT 1 FROM ${table} LIMIT 1 OFFSET ${maxRows}`).get() !== undefined;
}
