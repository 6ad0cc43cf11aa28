// The table RuleChange: since when this database follows each rule of the scheduler.
import type { Rules } from '#lib/cards/schedule/fold.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { connect, type Owner } from './database.ts';
import { findWeights } from './fits.ts';
import { inMs } from './sql.ts';

/** A migration stores these times once, so a process reads them once. */
let since: ReadonlyMap<string, number> | undefined;

/** The rules by which this learner's logs are folded. A caller that has read their `weights` saves a query. */
export async function findRules(owner: Owner, weights?: Weights): Promise<Rules> {
  const { query } = await connect(owner);
  since ??= new Map(await query<[string, number]>(`SELECT name, ${inMs('since')} FROM RuleChange`, {}));
  return {
    elapsedDaysSince: since.get('elapsed-days') ?? 0,
    sameDaySince: since.get('same-day') ?? 0,
    weights: weights === undefined ? await findWeights(owner) : weights,
  };
}
