// The rules by which a learner's log is folded: their personal weights, and since when this database follows each rule of the scheduler.
import 'server-only';
import type { Rules } from '#lib/cards/schedule/fold.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import { inMs, type Read } from '../statements.ts';

/** A migration stores these times once, so a process reads them once. */
let since: ReadonlyMap<string, number> | undefined;

export function weightsOf(read: Read, userId: string): Weights {
  const [fit] = read<[string]>('SELECT weights FROM Fit WHERE userId = :userId', { userId });
  return fit ? (JSON.parse(fit[0]) as readonly number[]) : null;
}

export function rulesOf(read: Read, userId: string): Rules {
  since ??= new Map(read<[string, number]>(`SELECT name, ${inMs('since')} FROM RuleChange`, {}));
  return {
    elapsedDaysSince: since.get('elapsed-days') ?? 0,
    sameDaySince: since.get('same-day') ?? 0,
    weights: weightsOf(read, userId),
  };
}
