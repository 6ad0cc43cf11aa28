// Gives a user a row in every table that refers to users, so that a test also covers tables that are added later.
import Sqlite from 'better-sqlite3';

type Column = { readonly name: string; readonly type: string };
type Reference = { readonly table: string; readonly from: string };

const anyValue = ({ name, type }: Column): string | number | Buffer => {
  if (type === 'BLOB') return Buffer.from('bytes');
  if (type === 'DATETIME') return '2026-11-23T18:00:00.000+00:00';
  if (type !== 'TEXT') return 1;
  return name === 'kind' ? 'grade' : '[]';
};

/** Skips tables in which the user already has a row. Returns the names of the tables that it filled. */
export function fillTables(file: string, userId: string, except: readonly string[] = []): readonly string[] {
  const db = new Sqlite(file, { timeout: 5_000 });
  try {
    const tables = db.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all() as string[];
    return tables.filter((table) => {
      const references = db.pragma(`foreign_key_list("${table}")`) as Reference[];
      const owner = references.find((reference) => reference.table === 'User')?.from;
      if (!owner || except.includes(table)) return false;
      if (db.prepare(`SELECT 1 FROM "${table}" WHERE "${owner}" = ?`).get(userId)) return false;
      const columns = db.pragma(`table_info("${table}")`) as Column[];
      const row = columns.map((column) => (column.name === owner ? userId : anyValue(column)));
      db.prepare(`INSERT INTO "${table}" VALUES (${row.map(() => '?').join(', ')})`).run(row);
      return true;
    });
  } finally {
    db.close();
  }
}
