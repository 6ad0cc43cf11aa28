// Describes the faults of a puzzle: the budget, and what is left of it.
import type { FaultKind, FaultRule, Wording } from '#lib/lock/index.ts';

const names: { readonly [kind in FaultKind]: readonly [one: string, many: string] } = {
  pause: ['pause', 'pauses'],
  crash: ['crash', 'crashes'],
  restart: ['restart', 'restarts'],
  wipe: ['lost disk', 'lost disks'],
  partition: ['network partition', 'network partitions'],
  heal: ['network recovery', 'network recoveries'],
  loss: ['lost message', 'lost messages'],
  delay: ['late message', 'late messages'],
  duplicate: ['duplicate message', 'duplicate messages'],
  clockJump: ['clock jump', 'clock jumps'],
  clockRate: ['clock at the wrong speed', 'clocks at the wrong speed'],
  failover: ['failover', 'failovers'],
  disconnect: ['lost connection', 'lost connections'],
  evict: ['eviction', 'evictions'],
  break: ['forced unlock', 'forced unlocks'],
};

/** '2 pauses', 'one crash'. */
export function faultName(kind: FaultKind, n: number): string {
  const [one, many] = names[kind];
  return n === 1 ? `one ${one}` : `${n === 0 ? 'no' : n} ${n === 0 ? one : many}`;
}

/** The budget in words: 'one pause of 60 s', 'none (you control only the order and timing of events)'. */
export function budgetWords(faults: readonly FaultRule[], { time, name }: Wording): string {
  if (faults.length === 0) return 'none (you control only the order and timing of events)';
  const words = faults.map(({ kind, atMost, lasts, targets }) => {
    const length = lasts?.length === 1 && kind !== 'delay' ? ` of ${time(lasts[0]!)}` : '';
    const whom = targets.length === 1 ? ` (${name(targets[0]!)})` : '';
    return `${faultName(kind, atMost)}${length}${whom}`;
  });
  return words.join(', ');
}
