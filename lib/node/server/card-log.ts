// Reads the logs of cards and stores their folds. A state is always the fold of its log.
import 'server-only';
import { withoutCopies } from '#lib/node/anki/read/merge.ts';
import { type CardEvent, fold, isAside, type Rules } from '#lib/study/fold.ts';
import type { Memory } from '#lib/study/schedule.ts';
import { columnsOf, eventOf, rowOf } from './card-rows.ts';
import type { Transaction } from './db.ts';
import { rulesOf, weightsOf } from './rule-change.ts';

export type CardKey = { readonly userId: string; readonly cardId: string };
export type CardRange = { readonly gte: string; readonly lte: string };
export type CardNow = { readonly version: number; readonly memory: Memory | null; readonly aside?: true };

export async function logOf(db: Transaction, key: CardKey): Promise<readonly CardEvent[]> {
  return (await db.reviewLog.findMany({ where: key })).map(eventOf);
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

/** Adds new events to the stored `log` of a card, and stores the fold of both. */
export async function storeEvents(
  db: Transaction,
  key: CardKey,
  log: readonly CardEvent[],
  added: readonly CardEvent[],
  rules: Rules,
): Promise<CardNow> {
  const events = [...log, ...added];
  const [memory, aside, version] = [fold(key.cardId, events, rules), isAside(events), events.length];
  if (!memory) return { version, memory };
  const data = added.map((event, at) => ({ ...key, ...rowOf(event, log.length + at + 1) }));
  if (data.length > 0) await db.reviewLog.createMany({ data });
  const state = { version, ...columnsOf(memory), aside };
  await db.cardState.upsert({ where: { userId_cardId: key }, create: { ...key, ...state }, update: state });
  return { version, memory, ...(aside ? { aside } : {}) };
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
  const rules = await rulesOf(db, accountId);
  if (!rules.weights && !(await weightsOf(db, guestId))) await moveUnsharedCards(db, guestId, accountId);
  const logs = await logsOf(db, guestId);
  await db.reviewLog.deleteMany({ where: { userId: guestId } });
  for (const [cardId, events] of logs) {
    const key = { userId: accountId, cardId };
    const log = await logOf(db, key);
    await storeEvents(db, key, log, withoutCopies(events, log), rules);
  }
}
