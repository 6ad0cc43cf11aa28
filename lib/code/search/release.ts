// Whether a program means to release its lock after the work, and whether that succeeds.

import { type CodeRequest, MAX_RELEASE_TICKS } from '#lib/lock/index.ts';
import type { CodeFault } from '../question.ts';
import { type CodeTrial, requestsOf } from './trial.ts';

export type ReleaseHabit = {
  /** False for a lock that is left to expire, or is kept for a while on purpose. */
  readonly mustRelease: boolean;
  readonly failedRelease: CodeFault | null;
};

export function releaseOf(alone: CodeTrial, lockKey: string | null, hasRelease: boolean): ReleaseHabit {
  const { actions, events } = alone;
  const isAttempt = ({ calls }: CodeRequest): boolean =>
    calls.some(([name = '', ...rest]) => /^(EVAL|DEL|UNLINK)/.test(name) || rest.includes(lockKey ?? ''));
  const attempts = requestsOf({ actions: actions.slice(actions.findIndex((one) => one.do === 'work')) }).filter(
    isAttempt,
  );
  const [belief] = events.beliefs;
  const lease = events.leases.at(-1);
  const [ending] = events.endings;
  if (!belief || !lease || !ending || !(hasRelease || attempts.length > 0))
    return { mustRelease: false, failedRelease: null };
  if (lease.ended === 'released')
    return { mustRelease: lease.until <= ending.at + MAX_RELEASE_TICKS, failedRelease: null };
  // A lease that is shorter than the work leaves nothing to release.
  if (lease.until <= (belief.until ?? 0)) return { mustRelease: true, failedRelease: null };
  const isChanged = writesAfter(alone, belief.untilStep ?? 0);
  if (isChanged) return { mustRelease: false, failedRelease: null };
  const words = 'The lock is not released, although the code tries. So the next client waits until the lease ends.';
  return { mustRelease: true, failedRelease: { line: attempts.at(-1)?.line ?? null, words } };
}

/** Some locks are released by a shorter expiry, by a value that says “free”, or by leaving a set of holders. */
function writesAfter({ trace }: CodeTrial, step: number): boolean {
  const [before, ...after] = trace.steps
    .slice(step)
    .map(({ world }) => world.nodes.redis?.memory as { readonly keys: object });
  const changed = after.flatMap(({ keys }) => Object.entries(keys));
  const old = new Map(Object.entries(before?.keys ?? {}));
  return changed.some(([key, entry]) => entry.lease !== null && JSON.stringify(entry) !== JSON.stringify(old.get(key)));
}
