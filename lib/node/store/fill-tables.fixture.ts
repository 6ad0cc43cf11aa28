// Gives a user a row in every table that refers to users, so that a test also covers tables that are added later.
// No site would write these values. They serve tests of whether a row is kept, moved or deleted, not of what it means.
import Sqlite from 'better-sqlite3';
import { transact } from './database.ts';
import { insertRows } from './sql.ts';
import { readMigrations } from './sqlite/apply-migrations.ts';

type Column = { readonly name: string; readonly type: string };
type Reference = { readonly table: string; readonly from: string };

const anyValue = ({ name, type }: Column): string | number | Buffer => {
  if (type === 'BLOB') return Buffer.from('bytes');
  if (type === 'DATETIME') return '2026-11-23T18:00:00.000+00:00';
  if (type !== 'TEXT') return 1;
  return name === 'kind' ? 'grade' : '[]';
};

/** A row of this user for each table of the database that refers to users. */
function sampleRows(db: Sqlite.Database, userId: string) {
  const tables = db.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all() as string[];
  return tables.flatMap((table) => {
    const references = db.pragma(`foreign_key_list("${table}")`) as Reference[];
    const owner = references.find((reference) => reference.table === 'User')?.from;
    const columns = db.pragma(`table_info("${table}")`) as Column[];
    const row = Object.fromEntries(columns.map((one) => [one.name, one.name === owner ? userId : anyValue(one)]));
    return owner ? { table, owner, row } : [];
  });
}

/** For a file that no site has open, of any format. Returns the number of tables. */
export function fillFile(db: Sqlite.Database, userId: string): number {
  const samples = sampleRows(db, userId);
  for (const { table, row } of samples) {
    db.prepare(`INSERT INTO "${table}" VALUES (${Object.keys(row).map(() => '?')})`).run(Object.values(row));
  }
  return samples.length;
}

/** Skips tables in which the user already has a row. Returns the names of the tables that it filled. */
export function fillTables(userId: string, except: readonly string[] = []): Promise<readonly string[]> {
  const model = new Sqlite(':memory:');
  for (const { sql } of readMigrations()) model.exec(sql);
  // The transaction itself writes to LastWrite.
  const samples = sampleRows(model, userId).filter(({ table }) => ![...except, 'LastWrite'].includes(table));
  model.close();
  return transact(userId, async (tx) => {
    const filled: string[] = [];
    for (const { table, owner, row } of samples) {
      if ((await tx.query(`SELECT 1 FROM ${table} WHERE ${owner} = ?`, [userId])).length > 0) continue;
      await insertRows(tx, table, [row]);
      filled.push(table);
    }
    return filled;
  });
}
