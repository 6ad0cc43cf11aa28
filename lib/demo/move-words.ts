// A move as the text of a button. Its label is an id in links, and is not shown.
import { capitalized, type Fault, FOREVER, type Move, pendingWords, type System, type World } from '#lib/lock/index.ts';
import { senderOf, takenBy } from './acts.ts';
import { wordingOf } from './wording.ts';

/** `world` is the one before the move, in the run that `toldTrace` gives. */
export function moveWords(system: System, world: World, move: Move): string {
  if (move.kind === 'fault') return capitalized(faultMoveWords(system, world, move.fault));
  const wording = wordingOf(system.scenario);
  const taken = takenBy({ move }, world)!;
  const who = wording.name(taken.to);
  switch (taken.input.kind) {
    case 'message':
      return `Deliver ${messageWords(system, world, move.id)}`;
    case 'timer':
      return `Let ${who}’s timer fire: ${pendingWords(taken, wording)}`;
    case 'closed':
      return `Let ${who} notice that its connection to ${wording.name(taken.input.from)} is gone`;
    default:
      return `Let ${who} run: ${pendingWords(taken, wording)}`;
  }
}

function messageWords({ scenario }: System, world: World, id: number): string {
  const { name } = wordingOf(scenario);
  const message = world.pending.find((one) => one.id === id)!;
  return `“${message.name}” from ${name(senderOf(message)!)} to ${name(message.to)}`;
}

export function faultMoveWords(system: System, world: World, fault: Fault): string {
  const { name, time } = wordingOf(system.scenario);
  const node = 'node' in fault ? name(fault.node) : '';
  switch (fault.kind) {
    case 'pause':
      return `pause ${node} for ${time(fault.lasts)}`;
    case 'crash':
    case 'restart':
      return `${fault.kind} ${node}`;
    case 'wipe':
      return `restart ${node} with an empty disk`;
    case 'disconnect':
      return `break the connection of ${node}`;
    case 'evict':
      return `let ${node} evict the lock`;
    case 'break':
      return 'break the lock by hand';
    case 'failover': {
      const next = fault.to ?? system.failover[fault.node] ?? fault.node;
      return next === fault.node ? `let ${node} elect a new leader` : `fail over from ${node} to ${name(next)}`;
    }
    case 'partition': {
      const isOnly = (end: 'from' | 'to'): boolean => fault.cuts.every((cut) => cut[end] === fault.node);
      const way = isOnly('to') ? ' (inbound)' : isOnly('from') ? ' (outbound)' : '';
      // Until the fault strikes, `until` is its length.
      const lasts = fault.cuts[0]?.until.$at ?? FOREVER;
      return `cut off ${node}${way}${lasts < FOREVER ? ` for ${time(lasts)}` : ''}`;
    }
    case 'heal':
      return 'heal the network';
    case 'loss':
      return `lose ${messageWords(system, world, fault.id)}`;
    case 'duplicate':
      return `duplicate ${messageWords(system, world, fault.id)}`;
    case 'delay':
      return `delay ${messageWords(system, world, fault.id)} by ${time(fault.lasts)}`;
    case 'clockJump':
      return `set the clock of ${node} ${fault.by < 0 ? 'back' : 'forward'} ${time(Math.abs(fault.by))}`;
    case 'clockRate':
      return `let the clock of ${node} tick ${time(fault.rate[0])} in ${time(fault.rate[1])}`;
  }
}
