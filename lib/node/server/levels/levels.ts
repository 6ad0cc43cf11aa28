// The campaign levels that a learner has won, and how well. The caller judges whether a level was won.
import 'server-only';
import { database, type Transaction } from '../db.ts';

type LevelBest = { readonly level: string; readonly best: number };

/** Saves a win. A better result replaces the number and keeps the date; any other changes nothing. */
export async function storeLevel(userId: string, level: string, best: number, now: number): Promise<void> {
  const db = await database();
  await db.$transaction((transaction) => keepIn(transaction, { userId, levelId: level, best, at: new Date(now) }));
}

export async function levelsWon(userId: string): Promise<readonly LevelBest[]> {
  const db = await database();
  const rows = await db.levelResult.findMany({ where: { userId }, orderBy: [{ at: 'asc' }, { levelId: 'asc' }] });
  return rows.map(({ levelId, best }) => ({ level: levelId, best }));
}

/** Moves a guest's wins to the account they sign in to. */
export async function carryLevels(transaction: Transaction, guestId: string, accountId: string): Promise<void> {
  const rows = await transaction.levelResult.findMany({ where: { userId: guestId } });
  for (const row of rows) await keepIn(transaction, { ...row, userId: accountId });
}

type Row = { readonly userId: string; readonly levelId: string; readonly best: number; readonly at: Date };

async function keepIn(transaction: Transaction, row: Row): Promise<void> {
  const { userId, levelId, best } = row;
  const improved = await transaction.levelResult.updateMany({
    where: { userId, levelId, best: { gt: best } },
    data: { best },
  });
  if (improved.count === 0) {
    await transaction.levelResult.upsert({
      where: { userId_levelId: { userId, levelId } },
      create: { userId, levelId, best, at: row.at },
      update: {},
    });
  }
}
