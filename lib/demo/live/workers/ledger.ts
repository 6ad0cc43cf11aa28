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
  const failed = workers.filter(
    (who) =>
      accesses.some((one) => one.who === who && !one.accepted) ||
      (stops.some((one) => one.who === who && one.step <= step) && !events.messages.some((one) => isWriteOf(who, one))),
  );
  return { writers, kept, failed, harm: trace.violations.find((one) => one.step <= step)?.property };
}
