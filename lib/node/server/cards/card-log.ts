// Reads the logs of cards and stores their folds. A state is always the fold of its log.
import 'server-only';
import { type CardEvent, fold, isAside, type Rules } from '#lib/cards/schedule/fold.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import { withoutCopies } from '#lib/node/anki/read/merge.ts';
import { statementsIn, type Transaction } from '../db.ts';
import { inMs, type Read, type Statements, storedTime, type Values } from '../statements.ts';
import { columnsOf, eventOf, rowOf } from './card-rows.ts';
import { rulesOf, weightsOf } from './rule-change.ts';

export type CardKey = { readonly userId: string; readonly cardId: string };
export type CardRange = { readonly gte: string; readonly lte: string };
export type CardNow = { readonly version: number; readonly memory: Memory | null; readonly aside?: true };

type Row = [string, number, string, number | null, string | null, string | null, number | null, number];

const selectLog = `SELECT id, version, kind, grade, undoes, memory, seen, ${inMs('at')} FROM ReviewLog
  WHERE userId = :userId AND cardId = :cardId`;

export function logOf(read: Read, key: CardKey): readonly CardEvent[] {
  return read<Row>(selectLog, key).map(([id, version, kind, grade, undoes, memory, seen, at]) =>
    eventOf({ id, version, kind, grade, undoes, memory, seen, at: new Date(at) }),
  );
}

/** The logs of a learner, by card: all, or those of some cards. */
export async function logsOf(
  db: Transaction,
  userId: string,
  among?: CardRange | { in: string[] },
): Promise<ReadonlyMap<string, readonly CardEvent[]>> {
  const logs = new Map<string, CardEvent[]>();
  for (const row of await db.reviewLog.findMany({ where: { userId, cardId: among ?? {} } })) {
    const log = logs.get(row.cardId) ?? [];
    log.push(eventOf(row));
    logs.set(row.cardId, log);
  }
  return logs;
}

function insert(
  { run }: Statements,
  table: string,
  row: Readonly<Record<string, Values[string] | Date>>,
  end = '',
): void {
  const names = Object.keys(row);
  const values = Object.entries(row).map(([name, value]) => [name, value instanceof Date ? storedTime(+value) : value]);
  run(`INSERT INTO ${table} (${names}) VALUES (${names.map((name) => `:${name}`)}) ${end}`, Object.fromEntries(values));
}

/** Adds events at the end of a log, and stores the state that they lead to. */
export function storeStep(sql: Statements, key: CardKey, added: readonly CardEvent[], after: CardNow): CardNow {
  const { version, memory, aside } = after;
  if (!memory) return after;
  for (const [at, event] of added.entries()) {
    insert(sql, 'ReviewLog', { ...key, ...rowOf(event, version - added.length + at + 1) });
  }
  const state = { version, ...columnsOf(memory), aside: aside ? 1 : 0 };
  const changes = Object.keys(state).map((name) => `${name} = :${name}`);
  insert(sql, 'CardState', { ...key, ...state }, `ON CONFLICT DO UPDATE SET ${changes}`);
  return after;
}

/** Adds new events to the stored `log` of a card, and stores the fold of both. */
export function storeEvents(
  sql: Statements,
  key: CardKey,
  log: readonly CardEvent[],
  added: readonly CardEvent[],
  rules: Rules,
): CardNow {
  const events = [...log, ...added];
  const after = { version: events.length, memory: fold(key.cardId, events, rules) };
  return storeStep(sql, key, added, isAside(events) ? { ...after, aside: true } : after);
}

/** Folding an imported deck card by card would hold the database for a minute. */
async function moveUnsharedCards(db: Transaction, guestId: string, accountId: string): Promise<void> {
  await db.$executeRaw`
    UPDATE ReviewLog SET userId = ${accountId}
    WHERE userId = ${guestId} AND cardId IN
      (SELECT cardId FROM CardState WHERE userId = ${guestId} EXCEPT SELECT cardId FROM ReviewLog WHERE userId = ${accountId})`;
  await db.$executeRaw`UPDATE OR IGNORE CardState SET userId = ${accountId} WHERE userId = ${guestId}`;
}

/** Joins a guest's logs with those of the account they sign in to. */
export async function carryLogs(db: Transaction, guestId: string, accountId: string): Promise<void> {
  const sql = statementsIn(db);
  const rules = rulesOf(sql.read, accountId);
  if (!rules.weights && !weightsOf(sql.read, guestId)) await moveUnsharedCards(db, guestId, accountId);
  const logs = await logsOf(db, guestId);
  await db.reviewLog.deleteMany({ where: { userId: guestId } });
  for (const [cardId, events] of logs) {
    const key = { userId: accountId, cardId };
    const log = logOf(sql.read, key);
    storeEvents(sql, key, log, withoutCopies(events, log), rules);
  }
}
