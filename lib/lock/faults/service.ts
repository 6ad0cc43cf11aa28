// The failover of a lock service. If one actor stands for a whole cluster, it elects a new leader. If the replicas are
// separate nodes, the primary crashes and a replica is promoted.
import { type FaultMaker, nodeOf, wrongMaker } from './fault.ts';
import { crash } from './process.ts';

export const failover: FaultMaker = {
  offers: (rule, { failover: successors, standbys }, world, window) =>
    rule.targets.flatMap((node) => {
      const usual = successors[node];
      if (usual === undefined || !nodeOf(world, node).up || world.pending.length === 0) return [];
      return [usual, ...standbys]
        .filter((to) => nodeOf(world, to).up)
        .map((to) => ({
          fault: { kind: 'failover' as const, node, ...(to === usual ? {} : { to }) },
          label: to === node ? `${node} elects a new leader` : `${node} fails over to ${to}`,
          window,
        }));
    }),
  strike(world, fault, now, system) {
    if (fault.kind !== 'failover') return wrongMaker(fault);
    const successor = fault.to ?? system.failover[fault.node] ?? fault.node;
    const told = [{ to: successor, input: { kind: 'failover' as const } }];
    if (successor === fault.node) return { events: [{ kind: 'failedOver', who: fault.node }], told };
    const dead = crash.strike(world, fault, now, system);
    return { ...dead, events: [...dead.events, { kind: 'failedOver', who: fault.node }], told };
  },
};
