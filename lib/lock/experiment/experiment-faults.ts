// The usual details of each fault in an experiment: which nodes it hits, how hard and for how long. Details that would
// have no effect are refused, since the answer would look like one to another question.
import { listed } from '../model/words.ts';
import type { Backend, BackendOptions, FaultChoice, FaultKind, FaultRule, Ms, NodeId, Rate } from '../types/index.ts';

export type { FaultChoice } from '../types/index.ts';

/** 1.5 times the right speed, and two thirds of it: far more than real drift, so that a short run shows the effect. */
const RATES: readonly Rate[] = [
  [3, 2],
  [2, 3],
];

const ONE_WAY: readonly FaultKind[] = ['partition', 'loss', 'delay', 'duplicate'];
const LONG: readonly FaultKind[] = ['pause', 'delay', 'partition', 'clockJump'];

/** Why a detail of this fault would have no effect; null if each has one. */
export function idleDetail({ kind, atMost, target, lasts, rate, oneWay }: FaultChoice): string | null {
  if (atMost === 0) return `${aFault(kind)} with a count of 0 never happens; leave it out`;
  if (oneWay !== undefined && !ONE_WAY.includes(kind)) {
    return `${aFault(kind)} has no direction; only ${listed(ONE_WAY)} can be one-way`;
  }
  if (kind === 'clockRate' && lasts !== undefined) return 'a clockRate has a rate such as 3/2, and no length';
  if (lasts !== undefined && !LONG.includes(kind))
    return `${aFault(kind)} has no length; only ${listed(LONG)} have one`;
  if (rate !== undefined && kind !== 'clockRate') return `${aFault(kind)} has no rate; only clockRate has one`;
  if (kind === 'heal' && target !== undefined) return 'a heal applies to the whole network, so it takes no target';
  return null;
}

/** 'a pause', 'an evict'. */
export function aFault(kind: FaultKind): string {
  return `${/^[aeiou]/.test(kind) ? 'an' : 'a'} ${kind}`;
}

export function targetsOf({ target }: FaultChoice): readonly NodeId[] | null {
  return target === undefined ? null : typeof target === 'string' ? [target] : target;
}

export function usualFault(
  choice: FaultChoice,
  length: Ms,
  backend: Backend,
  options: BackendOptions,
  clients: readonly NodeId[],
): FaultRule {
  const { kind, atMost, oneWay } = choice;
  const servers = Object.keys(backend.servers(options));
  const lasts = [choice.lasts ?? length];
  const chosen = targetsOf(choice);
  const rule = (usual: readonly NodeId[]) => ({
    kind,
    atMost,
    targets: chosen ?? usual,
    ...(oneWay === undefined ? {} : { oneWay }),
  });
  const struckServers = (chosen ?? []).filter((id) => servers.includes(id));
  const struckOthers = (chosen ?? clients).some((id) => !servers.includes(id));
  /** The other end of each message between a client and the lock service. */
  const between = [...(struckOthers ? servers : []), ...(struckServers.length > 0 ? clients : [])];
  /** The nodes whose clocks count the lease. */
  const timing = backend.timedByClients
    ? [...servers, ...clients]
    : backend.expiresByClientClock?.(options)
      ? clients
      : servers;
  switch (kind) {
    case 'pause':
      return { ...rule(clients), lasts };
    case 'crash':
    case 'restart':
    case 'disconnect':
      return rule(clients);
    case 'wipe':
      return rule(servers);
    case 'evict':
    case 'break':
      return rule(backend.removals?.includes(kind) ? servers : []);
    case 'failover':
      return rule(Object.keys(backend.failover?.(options) ?? {}));
    // The client still reaches the resource. That is why it is dangerous to lose the lock service.
    case 'partition':
      return { ...rule(clients), lasts, ...(struckOthers ? { from: between } : {}) };
    case 'heal':
      return rule([]);
    // Only messages of the lock service: a client of this model cannot handle a write without an answer.
    case 'loss':
    case 'duplicate':
      return { ...rule(clients), ...(choice.losesWrites ? {} : { from: between }) };
    case 'delay':
      return { ...rule(clients), lasts };
    case 'clockJump':
      return { ...rule(timing), by: lasts };
    case 'clockRate':
      return { ...rule(timing), rates: choice.rate === undefined ? RATES : [choice.rate] };
  }
}

/** A restart or a wipe that names no node hits the nodes that another fault brings down. */
export function withRestartTargets(
  choices: readonly FaultChoice[],
  rules: readonly FaultRule[],
  failover: { readonly [node: NodeId]: NodeId },
): readonly FaultRule[] {
  const down = broughtDown(rules, failover);
  return rules.map((rule, index) => {
    const named = choices[index]?.target !== undefined;
    return !named && isReturn(rule) && down.length > 0 ? { ...rule, targets: down } : rule;
  });
}

export function isReturn({ kind }: Pick<FaultRule, 'kind'>): boolean {
  return kind === 'restart' || kind === 'wipe';
}

/** The nodes that these faults can bring down. */
export function broughtDown(
  rules: readonly FaultRule[],
  failover: { readonly [node: NodeId]: NodeId },
): readonly NodeId[] {
  const down = rules.flatMap(({ kind, targets }) =>
    kind === 'crash' ? targets : kind === 'failover' ? targets.filter((id) => failover[id] !== id) : [],
  );
  return [...new Set(down)];
}
