// Writes a learner with a history straight into a site's database, where studying for weeks would take too long.

import { randomUUID } from 'node:crypto';
import Sqlite from 'better-sqlite3';
import { encode } from 'next-auth/jwt';
import pg from 'pg';
import { type CardEvent, fold } from '#lib/cards/schedule/fold.ts';
import { columnsOf } from '#lib/node/store/rows.fixture.ts';

export const siteSecret = 'a secret for this test alone, and no other';
export const sessionCookie = 'next-auth.session-token';

type LearnerRow = Readonly<Record<string, string | number | Date | null>>;
/** Rows by table, without their `userId`. */
export type Tables = Readonly<Record<string, readonly LearnerRow[]>>;
export type StoredLearner = { readonly userId: string; readonly token: string };

/** The rows of these logs, and of the states that they fold to. */
export function cardTables(logs: readonly (readonly [cardId: string, events: readonly CardEvent[]])[]): Tables {
  return {
    ReviewLog: logs.flatMap(([cardId, events]) =>
      events.map((event, index) => {
        const grade = event.kind === 'grade' ? event.grade : null;
        return { cardId, version: index + 1, kind: event.kind, grade, at: new Date(event.at) };
      }),
    ),
    CardState: logs.map(([cardId, events]) => ({
      cardId,
      version: events.length,
      ...columnsOf(fold(cardId, events, null)!),
    })),
  };
}

const asStored = (value: LearnerRow[string]): unknown =>
  value instanceof Date ? value.toISOString().replace('Z', '+00:00') : value;

function storeInSqlite(file: string, tables: Tables): void {
  const db = new Sqlite(file);
  db.transaction(() => {
    for (const [table, rows] of Object.entries(tables)) {
      const names = Object.keys(rows[0]!);
      const statement = db.prepare(`INSERT INTO ${table} (${names}) VALUES (${names.map(() => '?')})`);
      for (const row of rows) statement.run(Object.values(row).map(asStored));
    }
  })();
  db.close();
}

async function storeInPostgres(url: string, tables: Tables): Promise<void> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    for (const [table, rows] of Object.entries(tables)) {
      const names = Object.keys(rows[0]!).map((name) => `"${name}"`);
      const given = `SELECT ${names} FROM json_populate_recordset(NULL::"${table}", $1)`;
      await client.query(`INSERT INTO "${table}" (${names}) ${given}`, [JSON.stringify(rows)]);
    }
  } finally {
    await client.end();
  }
}

/** `database` is a SQLite file or the address of a PostgreSQL. */
export async function storeLearner(database: string, tables: Tables): Promise<StoredLearner> {
  const userId = randomUUID();
  const owned = Object.entries(tables).flatMap(([table, rows]) => {
    const hasId = table === 'ReviewLog' || table === 'Attempt';
    return rows[0] ? [[table, rows.map((row) => ({ ...row, userId, ...(hasId && { id: randomUUID() }) }))]] : [];
  });
  const store = database.startsWith('postgres://') ? storeInPostgres : storeInSqlite;
  await store(database, { User: [{ id: userId, createdAt: new Date() }], ...Object.fromEntries(owned) });
  return { userId, token: await encode({ token: { sub: userId }, secret: siteSecret }) };
}
