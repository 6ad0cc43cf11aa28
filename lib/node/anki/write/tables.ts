// Writes rows into an SQLite file with the tables of Anki's schema 11, which the current Anki and other programs all
// read.
import type Sqlite from 'better-sqlite3';

const columns = {
  col: 'id crt mod scm ver dty usn ls conf models decks dconf tags',
  notes: 'id guid mid mod usn tags flds sfld csum flags data',
  cards: 'id nid did ord mod usn type queue due ivl factor reps lapses left odue odid flags data',
  revlog: 'id cid usn ease ivl lastIvl factor time type',
  graves: 'usn oid type',
} as const;
const textColumns = new Set('conf models decks dconf tags guid flds sfld data'.split(' '));

type Table = keyof typeof columns;
type Words<Text> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text;
/** A column that is left out is 0, or an empty text. */
export type CollectionRow<Name extends Table> = {
  readonly [Column in Words<(typeof columns)[Name]>]?: string | number;
};
export type Tables = { readonly [Name in Table]?: readonly CollectionRow<Name>[] };

function declaration(column: string): string {
  return `"${column}" ${textColumns.has(column) ? 'text' : 'integer'} ${column === 'id' ? 'PRIMARY KEY' : 'NOT NULL'}`;
}

type Insert = (row: Record<string, string | number>) => void;

function addTable(db: Sqlite.Database, table: Table): Insert {
  const names = columns[table].split(' ');
  db.exec(`CREATE TABLE ${table} (${names.map(declaration).join(', ')})`);
  const insert = db.prepare(`INSERT INTO ${table} VALUES (${names.map(() => '?').join(', ')})`);
  // Not `??`: SQLite would keep -0 as a real number, and Anki expects an integer.
  return (row) => insert.run(names.map((name) => row[name] || (textColumns.has(name) ? '' : 0)));
}

/** Next would refer to the driver through a link in its build, and npm packs no links. */
const driver = (): typeof Sqlite =>
  process.getBuiltinModule('node:module').createRequire(`${process.cwd()}/`)('better-sqlite3');

type Collection = { add(tables: Tables): void; finish(): Uint8Array };

/** The rows wait on disk: without a name, SQLite makes a temporary file, and deletes it with the connection. */
export function newCollection(): Collection {
  const db = new (driver())('').exec('BEGIN');
  const inserts = (Object.keys(columns) as Table[]).map((table) => [table, addTable(db, table)] as const);
  // Building them at the end would be one long step.
  db.exec('CREATE INDEX ix_cards_nid ON cards (nid); CREATE INDEX ix_revlog_cid ON revlog (cid)');
  return {
    add(tables): void {
      for (const [table, insert] of inserts) for (const row of tables[table] ?? []) insert(row);
    },
    finish(): Uint8Array {
      const bytes = db.exec('COMMIT').serialize();
      db.close();
      return bytes;
    },
  };
}
