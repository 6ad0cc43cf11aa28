// What has happened to the data in a live run.
import type { NodeId } from '#lib/lock/index.ts';
import { isWriteOf, type Ledger, type WorkersRun, workers } from './workers-scene.ts';

/** After this step of the run. */
export function ledgerAt({ events, trace }: WorkersRun, step: number): Ledger {
  const accesses = events.accesses.filter((one) => one.step <= step);
  const read = new Map<NodeId, readonly NodeId[]>();
  const writers: NodeId[] = [];
  let kept: readonly NodeId[] = [];
  for (const { who, what } of accesses.filter(({ accepted }) => accepted)) {
    if (what === 'read') read.set(who, kept);
    else {
      writers.push(who);
      kept = [...(read.get(who) ?? kept), who];
    }
  }
  const stops = [...events.crashes, ...events.endings.filter(({ outcome }) => outcome !== 'done')];
  const failed = workers.filter((who) => {
    // A worker that retries starts afresh with its next lock.
    const since = events.beliefs.findLast((one) => one.who === who && one.fromStep <= step)?.fromStep ?? 0;
    const isOfTurn = (one: { who: NodeId; step: number }): boolean =>
      one.who === who && since <= one.step && one.step <= step;
    const hasSent = events.messages.some((one) => isWriteOf(who, one) && isOfTurn({ who, step: one.sentIn ?? 0 }));
    return accesses.some((one) => isOfTurn(one) && !one.accepted) || (stops.some(isOfTurn) && !hasSent);
  });
  return { writers, kept, failed, harm: trace.violations.find((one) => one.step <= step)?.property };
}
