// The words of the scene: what a choice is called, and what has just happened. A choice never tells how it turns out.

import { type Act, actOf, currentOp, senderOf, worldBefore } from '#lib/demo/acts.ts';
import type { Fault, NodeId, Pending, System, TraceStep, World } from '#lib/lock/index.ts';

const serverNames: { readonly [id: NodeId]: string } = { redis: 'Redis', zookeeper: 'ZooKeeper', postgres: 'Postgres' };
const nameOf = (node: NodeId): string => serverNames[node] ?? node;

const sellsSeat = ({ scenario }: System): boolean => 'no-double-effect' in scenario.expect;

/** `steps` lead up to the act. */
export function actLabel(system: System, act: Act, steps: readonly TraceStep[]): string {
  const { who } = act;
  switch (act.kind) {
    case 'lock': {
      if (act.server) return `${who} locks ${act.server}`;
      const [former] = steps
        .flatMap(({ events }) => events)
        .flatMap((event) => (event.kind === 'freed' && event.by === null ? event.whose : []));
      // A lock that lasts as long as a connection does not expire.
      const hasExpired = former && former !== who && !system.backend.connections;
      return hasExpired ? `${former}’s lock expires, ${who} takes it` : `${who} takes the lock`;
    }
    case 'read':
      return `${who} reads the ${sellsSeat(system) ? 'seat' : 'counter'}`;
    case 'write':
      return sellsSeat(system) ? `${who} sells the seat` : `${who} writes`;
    case 'check':
      return `${who} checks its lease`;
    case 'release':
      return `${who} releases the lock`;
    case 'give up':
      return `${who} tries the lock`;
  }
}

function actOutcome(system: System, act: Act): string {
  const { who } = act;
  switch (act.kind) {
    case 'lock':
      return act.server ? `${who} has locked ${act.server}.` : `${who} has the lock.`;
    case 'read':
      if (!act.isAccepted) return `The store refused ${who}’s read.`;
      return sellsSeat(system)
        ? `${who} sees that the seat is ${act.value ? 'sold' : 'free'}.`
        : `${who} has read ${act.value}.`;
    case 'write':
      if (!act.isAccepted) return `The store refused ${who}’s write.`;
      return sellsSeat(system) ? `${who} has sold the seat.` : `${who} has written ${act.value}.`;
    case 'check':
      return act.isStillHolder
        ? `${who} sees time left on its lease.`
        : `${who} sees that its lease is over, and stops.`;
    case 'release':
      return `${who} has sent its release.`;
    case 'give up':
      return `The lock is taken, so ${who} gives up.`;
  }
}

/** A message by what its client is doing: “A’s write”, “the reply to A”. */
function messageName(system: System, world: World, message: Pending | undefined): string {
  const sender = message && senderOf(message);
  if (!message || !sender) return 'a message';
  if (message.to in system.scenario.clients) return `the reply to ${message.to}`;
  const op = currentOp(system, world, sender);
  return `${sender}’s ${op === 'read' || op === 'write' || op === 'release' ? op : 'request'}`;
}

/** A fault as a choice, and as a sentence afterwards. Null for the kinds that no puzzle allows. */
export function faultWordsOf(system: System, world: World, fault: Fault): { label: string; outcome: string } | null {
  const node = 'node' in fault ? nameOf(fault.node) : '';
  const message =
    'id' in fault
      ? messageName(
          system,
          world,
          world.pending.find(({ id }) => id === fault.id),
        )
      : '';
  switch (fault.kind) {
    case 'pause':
      return { label: `Freeze ${node}`, outcome: `${node} is frozen for ${fault.lasts} ms.` };
    case 'crash':
      return { label: `Crash ${node}`, outcome: `${node} has crashed.` };
    case 'restart':
      return { label: `Restart ${node}`, outcome: `${node} is running again.` };
    case 'failover':
      return { label: 'Crash the primary', outcome: 'The primary is down. The replica takes over.' };
    case 'partition':
      return { label: `Cut ${node} off`, outcome: `${node} cannot reach the lock service.` };
    case 'loss':
      return { label: `Lose ${message}`, outcome: `The network has lost ${message}.` };
    case 'delay':
      return { label: `Delay ${message}`, outcome: `The network holds ${message} for ${fault.lasts} ms.` };
    case 'clockJump':
      return { label: `Jump ${node}’s clock ahead`, outcome: `${node}’s clock has jumped ${fault.by} ms ahead.` };
    case 'clockRate': {
      const [verb, speed] = fault.rate[0] > fault.rate[1] ? ['Speed up', 'fast'] : ['Slow down', 'slow'];
      return { label: `${verb} ${node}’s clock`, outcome: `The clock of ${node} runs ${speed}.` };
    }
    default:
      return null;
  }
}

/** What the steps from index `from` on have done, in at most two sentences. Other acts go before a release. */
export function outcomeOf(system: System, start: World, steps: readonly TraceStep[], from: number): string {
  const told = steps.flatMap((step, index) => {
    if (index < from) return [];
    const before = worldBefore(start, steps, index);
    const act = actOf(system, before, step);
    const fault = step.move.kind === 'fault' ? faultWordsOf(system, before, step.move.fault) : null;
    const words = fault?.outcome ?? (act && actOutcome(system, act));
    return words ? { words, isRelease: act?.kind === 'release' } : [];
  });
  const others = told.filter(({ isRelease }) => !isRelease);
  return (others.length > 0 ? others : told)
    .slice(-2)
    .map(({ words }) => words)
    .join(' ');
}
