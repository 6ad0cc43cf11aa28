// The rules by which a learner's log is folded: their personal weights, and since when this database follows each rule of the scheduler.
import 'server-only';
import type { Rules } from '#lib/study/fold.ts';
import type { Weights } from '#lib/study/schedule.ts';
import type { Transaction } from './db.ts';
import { reader } from './reader.ts';

/** A migration stores these times once, so a process reads them once. */
let since: ReadonlyMap<string, number> | undefined;

export async function weightsOf(db: Transaction, userId: string): Promise<Weights> {
  const fit = await db.fit.findUnique({ where: { userId }, select: { weights: true } });
  return fit && (JSON.parse(fit.weights) as readonly number[]);
}

/** The same outside a transaction, and faster. */
export async function savedWeights(userId: string): Promise<Weights> {
  const [fit] = (await reader())<[string]>('SELECT weights FROM Fit WHERE userId = :userId', { userId });
  return fit ? (JSON.parse(fit[0]) as readonly number[]) : null;
}

export async function rulesOf(db: Transaction, userId: string): Promise<Rules> {
  since ??= new Map((await db.ruleChange.findMany()).map((row) => [row.name, row.since.getTime()]));
  return {
    elapsedDaysSince: since.get('elapsed-days') ?? 0,
    sameDaySince: since.get('same-day') ?? 0,
    weights: await weightsOf(db, userId),
  };
}
