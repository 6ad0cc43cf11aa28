import type { System, Trace } from '#lib/lock/index.ts';
import { moment, type Stepping } from '#lib/story/run.ts';
import { actOf, worldBefore } from './acts.ts';

/** A check that fails shows as the client's giving up. */
export function passedChecks(system: System, { start, steps }: Trace): Stepping['checks'] {
  return steps.flatMap((step, index) => {
    const act = actOf(system, worldBefore(start, steps, index), step);
    return act?.kind === 'check' && act.isStillHolder ? { who: act.who, at: moment(step.at.$at, index) } : [];
  });
}
