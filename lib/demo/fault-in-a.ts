// The playground's short way to a fault: it strikes the first client at the worst moment, when that is about to write.
import {
  type FaultKind,
  type Move,
  natural,
  run,
  type Scheduler,
  type System,
  scriptOf,
  type Trace,
  type World,
} from '#lib/lock/index.ts';
import { currentOp, senderOf, worldBefore } from './acts.ts';
import { continueNaturally } from './trace-of.ts';

export const faultsInA = ['pause', 'delay', 'crash'] as const satisfies readonly FaultKind[];
export type FaultInA = (typeof faultsInA)[number];

/** The first client writes long before this, unless it never does. */
const maxStepsToWrite = 1000;

const firstClientOf = ({ scenario }: System): string => Object.keys(scenario.clients)[0] ?? '';

function kindInA(system: System, move: Move, { pending }: World): FaultInA | undefined {
  if (move.kind !== 'fault') return undefined;
  const { fault } = move;
  const message = 'id' in fault ? pending.find(({ id }) => id === fault.id) : undefined;
  const struck = 'node' in fault ? fault.node : message && senderOf(message);
  return struck === firstClientOf(system) ? faultsInA.find((kind) => kind === fault.kind) : undefined;
}

/** Null if the run has another fault, or several. */
export function faultInAOf(system: System, { start, steps }: Trace): FaultInA | 'none' | null {
  const kinds = steps.flatMap(({ move }, at) =>
    move.kind === 'fault' ? [kindInA(system, move, worldBefore(start, steps, at)) ?? null] : [],
  );
  return kinds.length === 0 ? 'none' : kinds.length === 1 ? kinds[0]! : null;
}

/** Null if the system does not allow the fault, or its first client never comes to write. */
export function runWithFaultInA(system: System, kind: FaultInA | 'none'): Trace | null {
  if (kind === 'none') return continueNaturally(system, []);
  const quiet = natural();
  let hasStruck = false;
  const pick: Scheduler['pick'] = (offered, world) => {
    if (hasStruck) return null;
    const isWriting = currentOp(system, world, firstClientOf(system)) === 'write';
    const move = isWriting ? offered.find((one) => kindInA(system, one, world) === kind) : undefined;
    hasStruck = move !== undefined;
    return move ? { move, at: move.window[0] } : quiet.pick(offered, world);
  };
  const untilFault = run(system, { pick }, maxStepsToWrite);
  return hasStruck ? continueNaturally(system, scriptOf(untilFault)) : null;
}
