// Writes a learner with a history straight into a site's database, where studying for weeks would take too long.
import { randomUUID } from 'node:crypto';
import Sqlite from 'better-sqlite3';
import { encode } from 'next-auth/jwt';
import { type CardEvent, fold, standardRules } from '#lib/cards/schedule/fold.ts';

export const siteSecret = 'a secret for this test alone, and no other';
export const sessionCookie = 'next-auth.session-token';

type Row = Readonly<Record<string, string | number | Date | null>>;
/** Rows by table, without their `userId`. */
export type Tables = Readonly<Record<string, readonly Row[]>>;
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
    CardState: logs.map(([cardId, events]) => {
      const { due, lastReview, ...memory } = fold(cardId, events, standardRules)!;
      const times = { due: new Date(due), lastReview: lastReview === null ? null : new Date(lastReview) };
      return { cardId, version: events.length, ...memory, ...times };
    }),
  };
}

const asStored = (value: Row[string]): unknown =>
  value instanceof Date ? value.toISOString().replace('Z', '+00:00') : value;

function insert(db: Sqlite.Database, table: string, rows: readonly Row[]): void {
  if (!rows[0]) return;
  const names = Object.keys(rows[0]);
  const statement = db.prepare(`INSERT INTO ${table} (${names}) VALUES (${names.map(() => '?')})`);
  for (const row of rows) statement.run(Object.values(row).map(asStored));
}

export async function storeLearner(file: string, tables: Tables): Promise<StoredLearner> {
  const [db, userId] = [new Sqlite(file), randomUUID()];
  db.transaction(() => {
    // The history is older than the database, but was folded by today's rules.
    db.prepare('UPDATE RuleChange SET since = ?').run(asStored(new Date(0)));
    insert(db, 'User', [{ id: userId, createdAt: new Date() }]);
    for (const [table, rows] of Object.entries(tables)) {
      const hasId = table === 'ReviewLog' || table === 'Attempt';
      insert(
        db,
        table,
        rows.map((row) => ({ ...row, userId, ...(hasId && { id: randomUUID() }) })),
      );
    }
  })();
  db.close();
  return { userId, token: await encode({ token: { sub: userId }, secret: siteSecret }) };
}
