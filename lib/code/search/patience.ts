// Finds a waiter that gives up waiting and works anyway. The search's timers fire late, so it would not get there.
import type { Ms } from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import type { Runner } from './runner.ts';
import { type CodeTrial, trial } from './trial.ts';

/** After so many of the code's milliseconds, it works while the holder still does. */
export type LostPatience = { readonly after: Ms; readonly words: string; readonly run: CodeTrial };

export function lostPatienceOf(runner: Runner, lockKey: string | null, lease: Ms): LostPatience | null {
  const hold = Math.floor(0.9 * lease);
  const plan = { lockKey, second: 1, msPerTick: 1, hold, isOnTime: true, retry: 2 * lease, maxSteps: 2000 };
  const run = trial(runner, plan);
  const { events, actions } = run;
  const [holder, waiter] = events.beliefs;
  const own = actions.filter((one) => 'by' in one && one.by === 'B');
  const waits = own.slice(
    0,
    own.findIndex((one) => one.do === 'work'),
  );
  if (!holder || !waiter || waiter.from >= hold || waits.filter((one) => one.do === 'timer').length <= 2) return null;
  return {
    after: waiter.from,
    run,
    words: `After ${shortDuration((waiter.from - 1) / 1000)} of waiting, a client starts its work while the holder still works.`,
  };
}
