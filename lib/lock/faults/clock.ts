// Faults of clocks. An operator or NTP can set a wall clock, and any clock can run at the wrong speed. A monotonic
// clock never jumps, so a jump does not change timers.
import { drifted, later } from '../model/time.ts';
import { type FaultMaker, nodeOf, runningTargets, wrongMaker } from './fault.ts';

export const clockJump: FaultMaker = {
  // Offer it only for now: no node reads its clock before the next move, so a later instant would make no difference.
  offers: (rule, system, world, [now]) =>
    runningTargets(rule, system, world).flatMap((node) =>
      (rule.by ?? []).map((by) => ({
        fault: { kind: 'clockJump' as const, node, by },
        label: `set the clock of ${node} ${by < 0 ? `back ${-by}` : `forward ${by}`} ms`,
        window: [now, now] as const,
      })),
    ),
  strike(world, fault) {
    if (fault.kind !== 'clockJump') return wrongMaker(fault);
    const { node, by } = fault;
    const before = nodeOf(world, node);
    return {
      nodes: { ...world.nodes, [node]: { ...before, wallOffset: before.wallOffset + by } },
      events: [{ kind: 'jumped', who: node, by }],
    };
  },
};

/**
 * Changes the speed of a node's clocks, once for each node. Running timers use these clocks, so their end changes too.
 */
export const clockRate: FaultMaker = {
  offers: (rule, system, world, window) =>
    runningTargets(rule, system, world)
      .filter((node) => nodeOf(world, node).drift === null)
      .flatMap((node) =>
        (rule.rates ?? []).map((rate) => ({
          fault: { kind: 'clockRate' as const, node, rate },
          label: `the clock of ${node} ticks ${rate[0]} in ${rate[1]}`,
          window,
        })),
      ),
  strike(world, fault, now) {
    if (fault.kind !== 'clockRate') return wrongMaker(fault);
    const { node, rate } = fault;
    const drift = { since: now, rate };
    return {
      nodes: { ...world.nodes, [node]: { ...nodeOf(world, node), drift } },
      pending: world.pending.map((one) => {
        if (one.to !== node || one.input.kind !== 'timer') return one;
        const stretched = (end: { readonly $at: number }) => later(now, drifted(Math.max(0, end.$at - now.$at), drift));
        return { ...one, earliest: stretched(one.earliest), latest: stretched(one.latest) };
      }),
      events: [{ kind: 'drifted', who: node, rate }],
    };
  },
};
