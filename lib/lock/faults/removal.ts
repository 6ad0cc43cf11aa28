// Faults that take a lock from its holder at the server: a full cache evicts the key, or an operator breaks a lock that
// looks stuck. The backend says which servers can lose a lock in which way (`Backend.removals`), and the server does
// the rest.
import { localClock } from '../model/time.ts';
import type { Input, NodeId, Removal, World } from '../types/index.ts';
import { type FaultMaker, isPaused, nodeOf, type Struckable, wrongMaker } from './fault.ts';

const inputOf = (how: Removal): Input => ({ kind: 'remove', how });

/** Would this server lose a lock? Only the server knows, so this asks it and drops its reaction. */
function losesLock({ actors }: Struckable, world: World, id: NodeId, how: Removal): boolean {
  const node = nodeOf(world, id);
  if (!node.up || isPaused(node, world.now)) return false;
  const commands = actors[id]?.on(node.memory, inputOf(how), localClock(node, world.now)).commands ?? [];
  return commands.some((command) => command.do === 'note' && command.event.kind === 'freed');
}

// Both are offered only for now: nothing reads the lock before the next move.

export const evict: FaultMaker = {
  offers: ({ targets }, system, world, [now]) =>
    targets
      .filter((node) => losesLock(system, world, node, 'evict'))
      .map((node) => ({ fault: { kind: 'evict', node }, label: `${node} evicts the lock`, window: [now, now] })),
  strike(_world, fault) {
    if (fault.kind !== 'evict') return wrongMaker(fault);
    const { node } = fault;
    return { events: [{ kind: 'removed', who: node, how: 'evict' }], told: [{ to: node, input: inputOf('evict') }] };
  },
};

/** An operator breaks the lock on all servers that have it, and cannot tell a dead holder from a slow one. */
export const breakLock: FaultMaker = {
  offers({ targets }, system, world, [now]) {
    const nodes = targets.filter((node) => losesLock(system, world, node, 'break'));
    return nodes.length === 0
      ? []
      : [{ fault: { kind: 'break', nodes }, label: 'break the lock by hand', window: [now, now] }];
  },
  strike(_world, fault) {
    if (fault.kind !== 'break') return wrongMaker(fault);
    return {
      events: fault.nodes.map((who) => ({ kind: 'removed', who, how: 'break' })),
      told: fault.nodes.map((to) => ({ to, input: inputOf('break') })),
    };
  },
};
