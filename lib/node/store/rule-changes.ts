// The table RuleChange: since when this database follows each rule of the scheduler.
import type { Rules } from '#lib/cards/schedule/fold.ts';
import { connect, type Owner } from './database.ts';
import { findWeights } from './fits.ts';

/** The rules by which this learner's logs are folded. */
export async function findRules(owner: Owner): Promise<Rules> {
  const changes = await (await connect(owner)).prisma.ruleChange.findMany();
  const since = (rule: string): number => changes.find(({ name }) => name === rule)?.since.getTime() ?? 0;
  return {
    elapsedDaysSince: since('elapsed-days'),
    sameDaySince: since('same-day'),
    weights: await findWeights(owner),
  };
}
