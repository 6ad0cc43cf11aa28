// Finds code that counts or times its refused calls, and acts otherwise after several. The usual searches keep the
// state of only one, so one search follows as many as this run has needed.
import type { Ms } from '#lib/lock/index.ts';
import type { Sandbox } from '../sandbox/interpreter.ts';
import { aside } from './runner.ts';
import { trial } from './trial.ts';

/** A client that calls again after `retry` does something new after so many `calls`. */
export type LateChange = { readonly calls: number; readonly retry: Ms; readonly hold: Ms };

const maxRefusals = 100;

export function lateChangeOf(sandbox: Sandbox, ttl: Ms, lockKey: string | null, lease: Ms): LateChange | null {
  const hold = Math.floor(0.9 * lease);
  const retry = Math.floor(hold / (1.2 * maxRefusals));
  const plan = { lockKey, second: 1, msPerTick: 1, hold, retry, isOnTime: true, keptCalls: 2 * maxRefusals };
  const { actions } = aside(sandbox, ttl, (runner) =>
    trial(runner, { ...plan, until: hold, maxSteps: 5 * maxRefusals }),
  );
  const seen = new Set<string>();
  let calls = 0;
  for (const action of actions) {
    if (action.do === 'cancel' || action.by !== 'B') continue;
    const what = `${action.do} ${action.line} ${action.do === 'redis' && action.calls.map((call) => [call[0], call.length])}`;
    if (action.do === 'return') calls += 1;
    else if (calls > 1 && !seen.has(what)) return { calls, retry, hold };
    else if (action.do === 'work') break;
    seen.add(what);
  }
  return null;
}
