// The events of a run as one list, each with the step in which it happened.
import type { LockEvent, Move, Ms, NodeId, Trace, World } from '../types/index.ts';

type EventKind = LockEvent['kind'];
/** `step` is the number of the step; `before` and `after` are the worlds around it. */
type Timing = {
  readonly at: Ms;
  readonly step: number;
  readonly move: Move;
  readonly before: World;
  readonly after: World;
};
/** Some kinds share one member of `LockEvent`. This type has a member for each kind, so that `kind` narrows it. */
export type TimedEvent<Kind extends EventKind = EventKind> = { [K in Kind]: LockEvent & Timing & { kind: K } }[Kind];

export function timedEvents({ start, steps }: Trace): readonly TimedEvent[] {
  return steps.flatMap(({ events, at, move, world: after }, step) => {
    const before = steps[step - 1]?.world ?? start;
    return events.map((event) => ({ at: at.$at, step, move, before, after, ...event }) as TimedEvent);
  });
}

export function ofKind<Kind extends EventKind>(events: readonly TimedEvent[], kind: Kind): TimedEvent<Kind>[] {
  return events.filter((event) => event.kind === kind) as TimedEvent<Kind>[];
}

/** The new primary. The event names only the old one, so take it from the label of the move. */
export function successorOf({ who, move }: TimedEvent<'failedOver'>): NodeId {
  return /fails over to (\S+)/.exec(move.label)?.[1] ?? who;
}

export function wipesDisk({ move }: TimedEvent<'restarted'>): boolean {
  return move.kind === 'fault' && move.fault.kind === 'wipe';
}
