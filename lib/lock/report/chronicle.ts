// Turns a run into what a picture shows: messages, leases, beliefs, pauses, accesses and faults. So no picture has to read
// the state of a world. Times are in milliseconds since the start. Everything also has its step, since several steps can
// happen in one millisecond.
import { backendOf } from '../model/loaded.ts';
import { optionsOf } from '../model/options.ts';
import { isMessage } from '../model/pending.ts';
import { drifted, FOREVER } from '../model/time.ts';
import type {
  Cut,
  Fence,
  Json,
  LockEvent,
  LockOp,
  LockResult,
  Ms,
  NodeId,
  NodeState,
  Outcome,
  Pending,
  Rate,
  Removal,
  Scenario,
  Step,
  Trace,
} from '../types/index.ts';

/** `sentIn` and `endedIn` are step numbers; null for "before the first step" and "not yet". */
export type Message = {
  readonly id: number | null;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly name: string;
  readonly sentAt: Ms;
  readonly sentIn: number | null;
  readonly deliveredAt: Ms | null;
  readonly lostAt: Ms | null;
  readonly endedIn: number | null;
  /** The steps in which a fault delayed the message. */
  readonly delayedIn: readonly number[];
  /** Is this the copy of a duplicated message? `sentIn` is then the step of the fault. */
  readonly copy: boolean;
};
/** A time in which a client believes that it holds the lock. `validUntil` is the end of its lease by its own clock. */
export type Belief = {
  readonly who: NodeId;
  readonly fence: Fence;
  readonly from: Ms;
  readonly fromStep: number;
  readonly until: Ms | null;
  readonly untilStep: number | null;
  readonly validUntil: Ms | null;
};
/** A new end of a lease, after a grant, an extension or a clock jump. */
type Term = { readonly at: Ms; readonly step: number; readonly until: Ms; readonly lasts: Ms };
/** A lease on a lock server. `until` is when it ended or will end; `ended` says why, and is null while it runs. */
export type Lease = {
  readonly server: NodeId;
  readonly key: string;
  readonly who: NodeId;
  readonly fence: Fence;
  /** How many servers must grant the lock. */
  readonly of: number;
  readonly from: Ms;
  readonly fromStep: number;
  readonly until: Ms;
  /** The step that ended the lease; null if it expired. */
  readonly untilStep: number | null;
  readonly terms: readonly Term[];
  readonly ended: 'expired' | 'released' | 'deleted by another' | 'forgotten' | 'removed' | null;
};
export type Pause = { readonly who: NodeId; readonly from: Ms; readonly until: Ms; readonly step: number };
export type Crash = {
  readonly who: NodeId;
  readonly at: Ms;
  readonly step: number;
  readonly restartedAt: Ms | null;
  readonly restartedIn: number | null;
  /** Was the disk empty after the restart? */
  readonly wiped: boolean;
};
export type Access = {
  readonly who: NodeId;
  /** The resource, or the lock server that holds the data. */
  readonly where: NodeId;
  readonly what: 'read' | 'write';
  readonly at: Ms;
  readonly step: number;
  readonly fence: Fence;
  readonly seen: Fence;
  readonly accepted: boolean;
  readonly value: number;
};
export type Ending = { readonly who: NodeId; readonly at: Ms; readonly step: number; readonly outcome: Outcome };
/** A failed operation of a client. */
export type Failure = {
  readonly who: NodeId;
  readonly at: Ms;
  readonly step: number;
  readonly op: LockOp['op'];
  readonly why: Extract<LockResult, { ok: false }>['why'];
};
/** `deaf` are the nodes that `who` cannot hear, `mute` those that it cannot reach. */
export type Partition = {
  readonly who: NodeId;
  readonly at: Ms;
  readonly step: number;
  readonly deaf: readonly NodeId[];
  readonly mute: readonly NodeId[];
  /** When the partition ends or was healed; FOREVER if neither. */
  readonly until: Ms;
  readonly healedIn: number | null;
};
/** A clock jump (`by`) or a change of speed (`rate`); the other one is null. */
type ClockFault = {
  readonly who: NodeId;
  readonly at: Ms;
  readonly step: number;
  readonly by: Ms | null;
  readonly rate: Rate | null;
};
/** `to` is the node that takes over. It equals `who` if a cluster elects a new leader. */
export type Failover = { readonly who: NodeId; readonly to: NodeId; readonly at: Ms; readonly step: number };
type Disconnection = { readonly who: NodeId; readonly at: Ms; readonly step: number };
type Removed = { readonly who: NodeId; readonly how: Removal; readonly at: Ms; readonly step: number };
export type Heal = { readonly at: Ms; readonly step: number };
export type Commit = {
  readonly server: NodeId;
  readonly who: NodeId;
  readonly at: Ms;
  readonly step: number;
  readonly timestamp: Ms;
};

export type Chronicle = {
  readonly endsAt: Ms;
  readonly messages: readonly Message[];
  readonly beliefs: readonly Belief[];
  readonly leases: readonly Lease[];
  readonly pauses: readonly Pause[];
  readonly crashes: readonly Crash[];
  readonly accesses: readonly Access[];
  readonly endings: readonly Ending[];
  readonly failures: readonly Failure[];
  readonly partitions: readonly Partition[];
  readonly heals: readonly Heal[];
  readonly clocks: readonly ClockFault[];
  readonly failovers: readonly Failover[];
  readonly disconnections: readonly Disconnection[];
  readonly removals: readonly Removed[];
  readonly commits: readonly Commit[];
};

type Draft<T> = { -readonly [K in keyof T]: T[K] };
/** `ends` is the end of the lease on the server's wall clock. */
type OpenLease = Draft<Lease> & { terms: Term[]; ends: Ms };

function expiresByWallClock(scenario: Scenario): boolean {
  const backend = backendOf(scenario);
  return backend.expiresByWallClock?.(optionsOf(scenario, backend)) ?? false;
}

/** Pass the scenario, so that a clock jump moves the end of a lease if the lock uses wall clocks. */
export function chronicle(trace: Trace, scenario?: Scenario): Chronicle {
  const byWall = scenario !== undefined && expiresByWallClock(scenario);
  const messages: (Draft<Message> & { delayedIn: number[] })[] = [];
  const beliefs: Draft<Belief>[] = [];
  const leases: OpenLease[] = [];
  const pauses: Pause[] = [];
  const crashes: Draft<Crash>[] = [];
  const accesses: Access[] = [];
  const endings: Ending[] = [];
  const failures: Failure[] = [];
  const partitions: Draft<Partition>[] = [];
  const heals: Heal[] = [];
  const clocks: ClockFault[] = [];
  const failovers: Failover[] = [];
  const disconnections: Disconnection[] = [];
  const removals: Removed[] = [];
  const commits: Commit[] = [];

  const sent = (pending: Pending, at: Ms, step: number | null, copy: boolean) => {
    if (!isMessage(pending)) return;
    const { id, to, name } = pending;
    const from = pending.input.from;
    messages.push({
      id,
      from,
      to,
      name,
      sentAt: at,
      sentIn: step,
      deliveredAt: null,
      lostAt: null,
      endedIn: null,
      delayedIn: [],
      copy,
    });
  };
  const closeBelief = (who: NodeId, at: Ms, step: number) => {
    for (const belief of beliefs) {
      if (belief.who !== who || belief.until !== null) continue;
      belief.until = at;
      belief.untilStep = step;
    }
  };
  const openLease = (server: NodeId, key: string, who: NodeId, fence: Fence) =>
    leases.find(
      (lease) =>
        lease.server === server &&
        lease.key === key &&
        lease.who === who &&
        lease.fence === fence &&
        lease.ended === null,
    );
  const endLease = (lease: OpenLease, ended: NonNullable<Lease['ended']>, until: Ms, step: number | null) => {
    lease.ended = ended;
    lease.until = until;
    lease.untilStep = step;
  };
  const takeUp = (lease: OpenLease, at: Ms, step: number, until: Ms) => {
    lease.until = until;
    lease.terms.push({ at, step, until, lasts: until - at });
  };

  const read = (event: LockEvent, index: number, step: Step) => {
    const { world, move } = step;
    const at = step.at.$at;
    switch (event.kind) {
      // The program line and the first message already show the request.
      case 'asked':
        return;
      case 'answered': {
        const { who, op, result } = event;
        if (!result.ok) failures.push({ who, at, step: index, op, why: result.why });
        if (!result.ok || op === 'release') return;
        const validUntil = result.validUntil?.$at ?? null;
        const open = beliefs.find((belief) => belief.who === who && belief.until === null);
        if (open) open.validUntil = validUntil;
        else {
          const { fence } = result;
          beliefs.push({ who, fence, from: at, fromStep: index, until: null, untilStep: null, validUntil });
        }
        return;
      }
      case 'left':
        closeBelief(event.who, at, index);
        return;
      case 'granted': {
        const { server, key, who, fence, of = 1 } = event;
        // The event has a time on the server's wall clock. The picture uses true time.
        const ends = event.until.$at;
        const until = trueTime(world.nodes[server], ends);
        const open = openLease(server, key, who, fence);
        if (open) {
          open.ends = ends;
          takeUp(open, at, index, until);
          return;
        }
        const terms = [{ at, step: index, until, lasts: until - at }];
        const since = { from: at, fromStep: index, until, untilStep: null };
        leases.push({ server, key, who, fence, of, ...since, terms, ended: null, ends });
        return;
      }
      case 'freed': {
        const open = openLease(event.server, event.key, event.whose, event.fence);
        if (!open) return;
        if (move.kind === 'fault' && (move.fault.kind === 'evict' || move.fault.kind === 'break')) {
          endLease(open, 'removed', at, index);
          return;
        }
        // A server may notice an expired lease only at the next access, but the lease ended when its time was up. If the
        // service ended it early, it ends now.
        if (event.by === null) endLease(open, 'expired', Math.min(open.until, at), open.until <= at ? null : index);
        else endLease(open, event.rightful ? 'released' : 'deleted by another', at, index);
        return;
      }
      case 'accessed': {
        const { who, what, fence, seen, accepted, value } = event;
        accesses.push({ who, where: placeOf(move), what, at, step: index, fence, seen, accepted, value });
        return;
      }
      case 'committed':
        commits.push({ server: event.server, who: event.who, at, step: index, timestamp: event.timestamp.$at });
        return;
      case 'finished':
        endings.push({ who: event.who, at, step: index, outcome: event.outcome });
        return;
      case 'paused':
        pauses.push({ who: event.who, from: at, until: event.until.$at, step: index });
        return;
      case 'crashed': {
        const { who } = event;
        crashes.push({ who, at, step: index, restartedAt: null, restartedIn: null, wiped: false });
        closeBelief(who, at, index);
        for (const lease of leases) {
          if (lease.server !== who || lease.ended !== null || lease.until <= at) continue;
          if (!isNamedIn(world.nodes[who]?.disk ?? null, lease)) endLease(lease, 'forgotten', at, index);
        }
        return;
      }
      case 'restarted': {
        const wiped = move.kind === 'fault' && move.fault.kind === 'wipe';
        for (const crash of crashes) {
          if (crash.who !== event.who || crash.restartedAt !== null) continue;
          crash.restartedAt = at;
          crash.restartedIn = index;
          crash.wiped = wiped;
        }
        if (!wiped) return;
        for (const lease of leases) {
          if (lease.server === event.who && lease.ended === null && lease.until > at) {
            endLease(lease, 'forgotten', at, index);
          }
        }
        return;
      }
      case 'failedOver': {
        const to = successorIn(move.label) ?? event.who;
        failovers.push({ who: event.who, to, at, step: index });
        if (to === event.who) return;
        // The new primary has the leases that were copied in time.
        const known = leases.filter((lease) => lease.server === event.who && wasOpen(lease, index, at));
        for (const { key, who, fence, of, ends } of known) {
          if (!isNamedIn(world.nodes[to]?.memory ?? null, { who, fence })) continue;
          const until = trueTime(world.nodes[to], ends);
          const terms = [{ at, step: index, until, lasts: until - at }];
          const since = { from: at, fromStep: index, until, untilStep: null };
          leases.push({ server: to, key, who, fence, of, ...since, terms, ended: null, ends });
        }
        return;
      }
      case 'removed':
        removals.push({ who: event.who, how: event.how, at, step: index });
        return;
      case 'disconnected':
        disconnections.push({ who: event.who, at, step: index });
        return;
      case 'cut': {
        const { who, cuts } = event;
        const until = Math.max(at, ...cuts.map((cut) => cut.until.$at));
        partitions.push({ who, at, step: index, ...sidesOf(who, cuts), until, healedIn: null });
        return;
      }
      case 'healed':
        heals.push({ at, step: index });
        for (const partition of partitions) {
          if (partition.until <= at) continue;
          partition.until = at;
          partition.healedIn = index;
        }
        return;
      case 'jumped':
      case 'drifted': {
        const { who } = event;
        const [by, rate] = event.kind === 'jumped' ? [event.by, null] : [null, event.rate];
        clocks.push({ who, at, step: index, by, rate });
        if (event.kind === 'jumped' && !byWall) return;
        for (const lease of leases) {
          if (lease.server !== who || lease.ended !== null || lease.until <= at || lease.until >= FOREVER) continue;
          const until = Math.max(at, trueTime(world.nodes[who], lease.ends));
          lease.terms.push({ at, step: index, until, lasts: lease.terms.at(-1)?.lasts ?? until - at });
          lease.until = until;
          if (until === at) endLease(lease, 'expired', at, index);
        }
        return;
      }
      case 'delayed': {
        const late = move.kind === 'fault' && move.fault.kind === 'delay' ? move.fault.id : null;
        for (const message of messages) if (message.id === late && late !== null) message.delayedIn.push(index);
        return;
      }
      // The copy is one of the new messages of this step.
      case 'duplicated':
        return;
      case 'lost': {
        // Messages that were in flight are already marked as lost. This one was lost when it was sent.
        const { from, to, name } = event;
        const vanished = (one: Message) => one.endedIn === index && one.lostAt !== null && one.id !== null;
        if (messages.some((one) => vanished(one) && one.from === from && one.to === to && one.name === name)) return;
        const gone = { deliveredAt: null, lostAt: at, endedIn: index, delayedIn: [], copy: false };
        messages.push({ id: null, from, to, name, sentAt: at, sentIn: index, ...gone });
        return;
      }
    }
  };

  let before = trace.start;
  const placeOf = (move: Step['move']): NodeId => {
    if (move.kind === 'take') return before.pending.find(({ id }) => id === move.id)?.to ?? '';
    return 'node' in move.fault ? move.fault.node : '';
  };
  for (const pending of trace.start.pending) sent(pending, trace.start.now.$at, null, false);
  trace.steps.forEach((step, index) => {
    const at = step.at.$at;
    const still = new Set(step.world.pending.map((pending) => pending.id));
    for (const message of messages) {
      if (message.id === null || message.endedIn !== null || still.has(message.id)) continue;
      message.endedIn = index;
      if (step.move.kind === 'take' && step.move.id === message.id) message.deliveredAt = at;
      else message.lostAt = at;
    }
    const doubles = step.move.kind === 'fault' && step.move.fault.kind === 'duplicate';
    for (const pending of step.world.pending) {
      if (pending.id >= before.nextId) sent(pending, at, index, doubles && pending.id === before.nextId);
    }
    for (const event of step.events) read(event, index, step);
    before = step.world;
  });

  const endsAt = before.now.$at;
  for (const lease of leases) if (lease.ended === null && lease.until <= endsAt) lease.ended = 'expired';
  const records = leases.map(({ ends: _ends, ...lease }) => lease);
  const nodes = { crashes, pauses, clocks, failovers, disconnections, removals, partitions, heals };
  return { endsAt, messages, beliefs, leases: records, accesses, endings, failures, commits, ...nodes };
}

/** The true time at which a node's wall clock shows `wall`. */
function trueTime(node: NodeState | undefined, wall: Ms): Ms {
  if (wall >= FOREVER || !node) return wall;
  const monotonic = wall - node.wallOffset;
  if (node.drift === null || monotonic <= node.drift.since.$at) return monotonic;
  return node.drift.since.$at + drifted(monotonic - node.drift.since.$at, node.drift);
}

function wasOpen({ ended, untilStep, until }: Lease, step: number, at: Ms): boolean {
  return ended === null ? until > at : ended === 'forgotten' && untilStep === step;
}

/** Does a server's state contain this lease? All servers here keep the client and the token in one object. */
function isNamedIn(state: Json, lease: Pick<Lease, 'who' | 'fence'>): boolean {
  if (typeof state !== 'object' || state === null) return false;
  const parts: readonly Json[] = Object.values(state);
  const named = parts.includes(lease.who) && (lease.fence === 0 || parts.includes(lease.fence));
  return named || parts.some((part) => isNamedIn(part, lease));
}

/** The new primary. The event names only the old one, so take it from the label of the move. */
function successorIn(label: string): NodeId | null {
  return /fails over to (\S+)/.exec(label)?.[1] ?? null;
}

function sidesOf(who: NodeId, cuts: readonly Cut[]): Pick<Partition, 'deaf' | 'mute'> {
  return {
    deaf: cuts.filter(({ to }) => to === who).map(({ from }) => from),
    mute: cuts.filter(({ from }) => from === who).map(({ to }) => to),
  };
}
