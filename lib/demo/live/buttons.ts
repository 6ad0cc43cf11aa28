// What the buttons of a live demo are to the engine: faults, or moves that are made early.
import type { FaultRule, Move, System, World } from '#lib/lock/index.ts';
import type { LiveButton } from './live-demo.ts';

function rulesOf(button: LiveButton, { servers, failover }: System, maxPauses: number): readonly FaultRule[] {
  if (button.kind === 'start') return [];
  if (button.kind === 'failover') {
    const kind = Object.keys(failover).length > 0 ? 'failover' : 'crash';
    return [{ kind, targets: servers.slice(0, 1), atMost: 1 }];
  }
  const rule = { kind: button.kind, targets: [button.node], atMost: 1 };
  if (button.kind === 'pause') return [{ ...rule, atMost: maxPauses, lasts: [button.wakeBy - button.usualAt] }];
  if (button.kind === 'clockJump') return [{ ...rule, by: [button.by] }];
  if (button.kind === 'loss') return [{ ...rule, from: button.from, oneWay: 'in' }];
  return button.restartsAfter ? [rule, { ...rule, kind: 'restart' }] : [rule];
}

/** Allows the fault of each button. Only a pause can come more than once. */
export function withButtons(system: System, buttons: readonly LiveButton[], maxPauses: number): System {
  const faults = buttons.flatMap((button) => rulesOf(button, system, maxPauses));
  return { ...system, scenario: { ...system.scenario, faults } };
}

export function isMoveOf(button: LiveButton, move: Move, { servers }: System, { pending }: World): boolean {
  if (move.kind === 'fault') {
    const { fault } = move;
    if (!('node' in fault)) return button.kind === fault.kind;
    if (button.kind === 'failover') return servers.includes(fault.node);
    return button.kind === fault.kind && button.node === fault.node;
  }
  if (button.kind !== 'start') return false;
  const taken = pending.find(({ id }) => id === move.id);
  return (
    taken?.to === button.node && taken.earliest.$at < taken.latest.$at && (button.timer ?? taken.name) === taken.name
  );
}
