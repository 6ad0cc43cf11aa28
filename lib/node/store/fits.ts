// The table Fit: a learner's personal parameters of the scheduler.
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { insertRows, storedTime } from './sql.ts';

export const selectWeights = 'SELECT weights FROM Fit WHERE userId = :userId';

export const weightsOf = (stored: string | null = null): Weights => (stored === null ? null : JSON.parse(stored));

export async function findWeights(owner: Owner): Promise<Weights> {
  const { query, userId } = await connect(owner);
  const [row] = await query<[string]>(selectWeights, { userId });
  return weightsOf(row?.[0]);
}

export async function findFit(owner: Owner): Promise<Fit | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.fit.findUnique({ where: { userId }, omit: { userId: true } });
  return row && { ...row, weights: JSON.parse(row.weights) as readonly number[], at: row.at.getTime() };
}

/** Null goes back to the standard parameters. */
export async function saveFit(tx: Transaction, fit: Fit | null): Promise<void> {
  const { query, userId } = tx;
  await query('DELETE FROM Fit WHERE userId = :userId', { userId });
  if (fit)
    await insertRows(tx, 'Fit', [{ ...fit, userId, weights: JSON.stringify(fit.weights), at: storedTime(fit.at) }]);
}
