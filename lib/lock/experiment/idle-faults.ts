// Finds faults that can never happen, such as a restart without a crash, or a lost message where no messages pass. A
// search would say "holds" and mean nothing. The standard experiment refuses such faults; a scenario may have them.
import { RESOURCE } from '../model/resource.ts';
import type { Backend, BackendOptions, FaultRule, NodeId } from '../types/index.ts';
import { broughtDown, isReturn } from './experiment-faults.ts';

/** Why one of these faults can never happen; null if all of them can. */
export function idleFault(
  rules: readonly FaultRule[],
  backend: Backend,
  options: BackendOptions,
  clients: readonly NodeId[],
): string | null {
  const servers = Object.keys(backend.servers(options));
  const dataInside = backend.holdsData?.(options) ?? false;
  const nodes = [...clients, ...servers, ...(dataInside ? [] : [RESOURCE])];
  const down = broughtDown(rules, backend.failover?.(options) ?? {});

  const talk = (one: NodeId, other: NodeId): boolean => {
    if (one === other) return false;
    if (one === RESOURCE || other === RESOURCE) return clients.includes(one) || clients.includes(other);
    return servers.includes(one) || servers.includes(other);
  };
  const meets = ({ targets, from }: FaultRule) =>
    targets.some((target) => (from ?? nodes).some((other) => talk(target, other)));

  for (const rule of rules) {
    const { kind, targets } = rule;
    if (kind === 'heal' && !rules.some((other) => other.kind === 'partition')) {
      return 'a heal needs a partition to heal; add one, as in partition:1';
    }
    if (isReturn(rule) && !targets.some((id) => down.includes(id))) {
      const which = targets.length === 1 ? `@${targets[0]}` : '';
      return `a ${kind} needs a node that is down; add a crash, as in crash:1${which}`;
    }
    if (!(kind === 'loss' || kind === 'duplicate' || kind === 'partition' || kind === 'delay') || meets(rule)) continue;
    if (targets.includes(RESOURCE)) {
      return `a ${kind} cannot affect messages to the store, because the simulated clients do not handle unanswered writes; use a delay`;
    }
    return servers.length === 0
      ? `'${backend.id}' has no server, so there is no message that a ${kind} could affect`
      : `that target has no messages that a ${kind} could affect`;
  }
  return null;
}
