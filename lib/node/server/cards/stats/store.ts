// Changes a learner's weights together with the states of all their cards. The slow part, folding, holds no lock. One transaction then
// stores everything and folds again only the cards whose version has changed meanwhile, so a crash leaves the old states or the new.
import 'server-only';
import { fold, type Rules } from '#lib/cards/schedule/fold.ts';
import type { Memory } from '#lib/cards/schedule/schedule.ts';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { type Database, database, statementsIn, type Transaction } from '../../db.ts';
import { logOf, logsOf } from '../card-log.ts';
import { columnsOf } from '../card-rows.ts';
import { rulesOf } from '../rule-change.ts';
import { cardRanges } from './log.ts';

type Folds = ReadonlyMap<string, { readonly version: number; readonly memory: Memory | null }>;
type CardMemory = readonly [cardId: string, memory: Memory];

const cardsPerStatement = 80;

export async function fitOf(db: Database, userId: string): Promise<Fit | null> {
  const row = await db.fit.findUnique({ where: { userId }, omit: { userId: true } });
  return row && { ...row, weights: JSON.parse(row.weights) as readonly number[], at: row.at.getTime() };
}

async function foldAll(db: Database, userId: string, rules: Rules): Promise<Folds> {
  const folds = new Map<string, { version: number; memory: Memory | null }>();
  for await (const range of cardRanges(db, userId, 500)) {
    for (const [cardId, log] of await logsOf(db, userId, range)) {
      folds.set(cardId, { version: log.length, memory: fold(cardId, log, rules) });
    }
  }
  return folds;
}

async function upToDate(db: Transaction, userId: string, folds: Folds, rules: Rules): Promise<readonly CardMemory[]> {
  const { read } = statementsIn(db);
  const cards: CardMemory[] = [];
  const states = await db.cardState.findMany({ where: { userId }, select: { cardId: true, version: true } });
  for (const { cardId, version } of states) {
    const known = folds.get(cardId);
    const memory = known?.version === version ? known.memory : fold(cardId, logOf(read, { userId, cardId }), rules);
    if (memory) cards.push([cardId, memory]);
  }
  return cards;
}

/** The columns that depend on the weights. Counts and learning steps follow from the grades alone. */
function valuesOf([cardId, memory]: CardMemory): readonly unknown[] {
  const { due, stability, difficulty, scheduledDays, decay } = columnsOf(memory);
  return [cardId, due, stability, difficulty, scheduledDays, decay];
}

async function storeMemories(db: Transaction, userId: string, cards: readonly CardMemory[]): Promise<void> {
  for (let from = 0; from < cards.length; from += cardsPerStatement) {
    const rows = cards.slice(from, from + cardsPerStatement).map(valuesOf);
    await db.$executeRawUnsafe(
      `UPDATE CardState SET (due, stability, difficulty, scheduledDays, decay) = (column2, column3, column4, column5, column6)
       FROM (VALUES ${rows.map(() => '(?, ?, ?, ?, ?, ?)').join()}) WHERE cardId = column1 AND userId = ?`,
      ...rows.flat(),
      userId,
    );
  }
}

/** Null goes back to the standard weights. */
export async function storeFit(userId: string, fit: Fit | null): Promise<void> {
  const db = await database();
  const rules = { ...rulesOf(db.direct.read, userId), weights: fit?.weights ?? null };
  const folds = await foldAll(db, userId, rules);
  await db.$transaction(async (transaction) => {
    const cards = await upToDate(transaction, userId, folds, rules);
    await storeMemories(transaction, userId, cards);
    await transaction.fit.deleteMany({ where: { userId } });
    // No cards are left if the learner was deleted or moved to an account meanwhile.
    if (!fit || cards.length === 0) return;
    await transaction.fit.create({
      data: { ...fit, userId, weights: JSON.stringify(fit.weights), at: new Date(fit.at) },
    });
  });
}
