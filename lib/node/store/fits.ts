// The table Fit: a learner's personal parameters of the scheduler.
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import type { Fit } from '#lib/cards/stats/fit.ts';
import { connect, type Owner, type Transaction } from './database.ts';

export async function findFit(owner: Owner): Promise<Fit | null> {
  const { prisma, userId } = await connect(owner);
  const row = await prisma.fit.findFirst({ where: { userId }, omit: { userId: true } });
  return row && { ...row, weights: JSON.parse(row.weights) as readonly number[], at: row.at.getTime() };
}

/** Raw SQL, since each grade waits for it. */
export async function findWeights(owner: Owner): Promise<Weights> {
  const { query, userId } = await connect(owner);
  const [row] = await query<[string]>('SELECT weights FROM Fit WHERE userId = :userId', { userId });
  return row ? JSON.parse(row[0]) : null;
}

/** Null goes back to the standard parameters. */
export async function saveFit({ prisma, userId }: Transaction, fit: Fit | null): Promise<void> {
  await prisma.fit.deleteMany({ where: { userId } });
  if (fit)
    await prisma.fit.create({ data: { ...fit, userId, weights: JSON.stringify(fit.weights), at: new Date(fit.at) } });
}
