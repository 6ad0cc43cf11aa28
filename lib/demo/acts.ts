// The acts of a run: the few steps that a person would tell, such as “A reads the seat”. The messages and idle steps
// between them decide nothing.
import {
  answerOf,
  type Instruction,
  type NodeId,
  type Pending,
  programState,
  type System,
  type TraceStep,
  type World,
} from '#lib/lock/index.ts';

export type Act = { readonly who: NodeId } & (
  | { readonly kind: 'lock' /** Set if the lock takes several servers. */; readonly server: NodeId | null }
  | { readonly kind: 'read' | 'write'; readonly value: number; readonly isAccepted: boolean }
  | { readonly kind: 'check'; readonly isStillHolder: boolean }
  | { readonly kind: 'release' | 'give up' }
);

/** The message, timer or line that a step takes; undefined for a fault. */
export function takenBy({ move }: Pick<TraceStep, 'move'>, before: World): Pending | undefined {
  return move.kind === 'take' ? before.pending.find(({ id }) => id === move.id) : undefined;
}

export const senderOf = ({ input }: Pending): NodeId | null => (input.kind === 'message' ? input.from : null);

export function currentOp({ scenario }: System, world: World, client: NodeId): Instruction['op'] | undefined {
  return scenario.clients[client]?.lines[programState(world, client).line ?? -1]?.run.op;
}

export function actOf(system: System, before: World, step: TraceStep): Act | null {
  // Redis grants a lock with one command, and a fault can strike before its reply. Other services take several round
  // trips, so their act ends with the last reply.
  const isRedis = system.scenario.backend.startsWith('red');
  for (const event of step.events) {
    if (event.kind === 'accessed') {
      return { kind: event.what, who: event.who, value: event.value, isAccepted: event.accepted };
    }
    if (isRedis && event.kind === 'granted' && !isCopy(system, before, step)) {
      return { kind: 'lock', who: event.who, server: (event.of ?? 1) > 1 ? event.server : null };
    }
    if (!isRedis && event.kind === 'answered' && event.op === 'acquire' && event.result.ok) {
      return { kind: 'lock', who: event.who, server: null };
    }
    if (event.kind === 'finished' && event.outcome === 'held') return { kind: 'give up', who: event.who };
  }
  const taken = takenBy(step, before);
  if (!taken) return null;
  if (taken.input.kind === 'line' && currentOp(system, before, taken.to) === 'stillMine') {
    return { kind: 'check', who: taken.to, isStillHolder: answerOf(before, step.world, taken.to) === 'yes' };
  }
  const who = senderOf(taken);
  if (who === null || currentOp(system, before, who) !== 'release') return null;
  // A release that goes to several servers is one act.
  return step.world.pending.some((other) => senderOf(other) === who) ? null : { kind: 'release', who };
}

/** A replica records a grant again when its copy arrives. */
function isCopy({ servers }: System, before: World, step: TraceStep): boolean {
  const taken = takenBy(step, before);
  return taken !== undefined && servers.includes(senderOf(taken) ?? '');
}

/** The world before each step. */
export const worldBefore = (start: World, steps: readonly TraceStep[], index: number): World =>
  steps[index - 1]?.world ?? start;
