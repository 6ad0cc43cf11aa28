// The rules of the engine: which moves are possible in a world (`moves`), and the world after one of them (`apply`). If
// you change a rule here, also change effects.ts, locals.ts and pauses.ts in search/: they restate some of the rules. A
// move has a window of instants. Something that must happen by its latest instant holds back everything that can only
// happen later. So leases and delays are searched exactly, and no clock runs anywhere.
import { isPaused, postpone } from '../faults/fault.ts';
import { faultMakers, offers } from '../faults/index.ts';
import { acrossCut } from '../faults/tcp.ts';
import { labelOf } from '../model/pending.ts';
import { drifted, FOREVER, later, latest, localClock } from '../model/time.ts';
import { textOf } from '../model/words.ts';
import type {
  Command,
  Cut,
  Input,
  Instant,
  Json,
  LockEvent,
  Move,
  NodeId,
  NodeState,
  Pending,
  System,
  TimeWindow,
  TraceStep,
  World,
} from '../types/index.ts';

/** Nothing is in flight, no timer runs and no program has a line to run. */
export function ended(world: World): boolean {
  return world.pending.length === 0;
}

/** All possible moves: pending things in order of id, then faults in the order of the scenario. */
export function moves(system: System, world: World): readonly Move[] {
  const horizon = horizonOf(world);
  const list: Move[] = [];
  for (const pending of world.pending) {
    if (pending.earliest.$at > horizon.$at) continue;
    const window = [latest(pending.earliest, world.now), horizon] as const;
    list.push({ kind: 'take', id: pending.id, label: unused(labelOf(pending), list), window });
  }
  for (const { fault, label, window } of offers(system, world, horizon)) {
    list.push({ kind: 'fault', fault, label: unused(label, list), window });
  }
  return list;
}

/** The world after one move. `move` must come from `moves`, and `at` must lie in its window. */
export function apply(system: System, world: World, move: Move, at: Instant): TraceStep {
  if (at.$at < move.window[0].$at || at.$at > move.window[1].$at) {
    throw new Error(`'${move.label}' cannot happen at ${at.$at}`);
  }
  const draft = draftOf(world, at);
  if (move.kind === 'fault') {
    const { kind } = move.fault;
    const struck = faultMakers[kind].strike(world, move.fault, at, system);
    draft.nodes = struck.nodes ?? world.nodes;
    draft.pending = struck.pending ?? world.pending;
    draft.cuts = struck.cuts ?? world.cuts;
    draft.events.push(...struck.events);
    draft.faultsLeft = { ...world.faultsLeft, [kind]: (world.faultsLeft[kind] ?? 0) - 1 };
    // A duplicated message has taken an id.
    draft.nextId = Math.max(world.nextId, ...draft.pending.map(({ id }) => id + 1));
    for (const { to, from, after } of struck.closed ?? []) close(system, draft, to, from, after);
    for (const { to, input } of struck.told ?? []) react(system, draft, to, input);
  } else {
    const taken = world.pending.find((pending) => pending.id === move.id);
    if (!taken)
      throw new Error(`nothing with id ${move.id} is pending, so '${move.label}' is not a move of this world`);
    draft.pending = world.pending.filter((pending) => pending !== taken);
    react(system, draft, taken.to, taken.input);
  }
  return { move, at, world: finish(system, world, draft), events: draft.events };
}

/** The world before the first move: every actor has started, at time zero and in a fixed order. */
export function begin(system: System, world: World): World {
  const draft = draftOf(world, world.now);
  for (const id of Object.keys(world.nodes)) react(system, draft, id, { kind: 'start', disk: nodeIn(draft, id).disk });
  return finish(system, world, draft);
}

// ---- inside -------------------------------------------------------------------------------------------------------

type Draft = {
  now: Instant;
  nextId: number;
  nodes: World['nodes'];
  pending: readonly Pending[];
  cuts: readonly Cut[];
  faultsLeft: World['faultsLeft'];
  readonly events: LockEvent[];
};

/** Field by field, because V8 is much slower with an object that was spread and then changed. */
function draftOf({ nextId, nodes, pending, cuts, faultsLeft }: World, now: Instant): Draft {
  return { now, nextId, nodes, pending, cuts, faultsLeft, events: [] };
}

function horizonOf(world: World): Instant {
  let horizon: Instant | null = null;
  for (const { latest } of world.pending) if (horizon === null || latest.$at < horizon.$at) horizon = latest;
  return horizon ?? world.now;
}

/** Makes a label unique, because two equal messages can be in flight and a script must be able to name either. */
function unused(label: string, taken: readonly Move[]): string {
  let free = label;
  for (let n = 2; taken.some((move) => move.label === free); n += 1) free = `${label} #${n}`;
  return free;
}

function nodeIn(draft: Draft, id: NodeId): NodeState {
  const node = draft.nodes[id];
  if (!node) throw new Error(`there is no node '${id}'`);
  return node;
}

/** Gives an input to an actor and carries out its commands. */
function react(system: System, draft: Draft, id: NodeId, input: Input): void {
  const actor = system.actors[id];
  const node = nodeIn(draft, id);
  if (!actor) throw new Error(`there is no actor for '${id}'`);
  const reaction = actor.on(node.memory, input, localClock(node, draft.now));
  let disk: Json = node.disk;
  for (const command of reaction.commands) {
    if (command.do === 'save') disk = command.disk;
    else obey(system, draft, id, command);
  }
  draft.nodes = { ...draft.nodes, [id]: { ...node, memory: reaction.state, disk } };
}

function obey(system: System, draft: Draft, id: NodeId, command: Command): void {
  switch (command.do) {
    case 'send':
      send(system, draft, id, command);
      return;
    case 'setTimer': {
      stopTimer(draft, id, command.key);
      const { drift } = nodeIn(draft, id);
      const [soon, late] = command.after;
      const after: TimeWindow = drift === null ? command.after : [drifted(soon, drift), drifted(late, drift)];
      schedule(draft, id, command.key, { kind: 'timer', key: command.key }, after);
      return;
    }
    case 'cancelTimer':
      stopTimer(draft, id, command.key);
      return;
    case 'nextLine':
      schedule(draft, id, command.name, { kind: 'line' }, command.after ?? system.scenario.linePace);
      return;
    case 'note':
      draft.events.push(command.event);
      return;
  }
}

function send(system: System, draft: Draft, id: NodeId, command: Command & { readonly do: 'send' }): void {
  const { to, body, after, anew, repeats } = command;
  const name = textOf(command.name, system.wording);
  const cut = cutBetween(draft, id, to);
  const takes = cut ? acrossCut(system, cut, draft.now) : (after ?? system.scenario.network);
  // After a timeout a client needs a new connection, and it cannot open one while either direction is cut.
  const outage = cut ?? cutBetween(draft, to, id);
  const failsIn = outage && system.backend.connections ? acrossCut(system, outage, draft.now) : null;
  if (failsIn === null && anew) draft.pending = draft.pending.filter((one) => !isEnd(one, id, to));
  if (failsIn !== null && repeats && !isBroken(draft, id, to)) {
    schedule(draft, id, `connection to ${to} is gone`, { kind: 'closed', from: to }, failsIn);
  }
  if (takes === null || !nodeIn(draft, to).up || isBroken(draft, id, to)) {
    draft.events.push({ kind: 'lost', from: id, to, name });
    return;
  }
  const window = system.backend.connections ? behindEnd(draft, id, to, takes) : takes;
  schedule(draft, to, name, { kind: 'message', from: id, body }, window);
}

function cutBetween({ cuts, now }: Draft, from: NodeId, to: NodeId): Cut | undefined {
  return cuts.find((cut) => cut.from === from && cut.to === to && cut.until.$at > now.$at);
}

function isEnd({ to: whose, input }: Pending, id: NodeId, to: NodeId): boolean {
  return whose === id && input.kind === 'closed' && input.from === to;
}

/** The connection has closed, but `id` has not noticed yet. What it sends is lost. */
function isBroken({ pending }: Draft, id: NodeId, to: NodeId): boolean {
  return pending.some((one) => isEnd(one, id, to));
}

/** After a restart, the new connection's messages arrive once the receiver notices that the old one has closed. */
function behindEnd({ pending, now }: Draft, from: NodeId, to: NodeId, [soon, late]: TimeWindow): TimeWindow {
  const end = pending.find((one) => isEnd(one, to, from));
  if (!end) return [soon, late];
  const behind = end.latest.$at + 1 - now.$at;
  return [Math.max(soon, behind), Math.max(late, behind)];
}

/** The end of a connection travels like a message: after the messages sent before it, and not over a cut link. */
function close(system: System, draft: Draft, to: NodeId, from: NodeId, after: Instant | null): void {
  if (!nodeIn(draft, to).up) return;
  const cuts = draft.cuts.filter((cut) => cut.from === from && cut.to === to).map(({ until }) => until.$at);
  const open = Math.max(after?.$at ?? draft.now.$at, ...cuts);
  if (open >= FOREVER) return;
  const [soon, late] = system.scenario.network;
  const behind = open - draft.now.$at;
  const window: TimeWindow = [Math.max(soon, behind), Math.max(late, behind)];
  schedule(draft, to, `connection to ${from} is gone`, { kind: 'closed', from }, window);
}

function schedule(draft: Draft, to: NodeId, name: string, input: Input, after: TimeWindow): void {
  const pending: Pending = {
    id: draft.nextId,
    to,
    name,
    input,
    earliest: later(draft.now, after[0]),
    latest: later(draft.now, after[1]),
  };
  draft.nextId += 1;
  // A paused process reads a message only when it runs again.
  const receiver = nodeIn(draft, to);
  const due = isPaused(receiver, draft.now) ? postpone(pending, receiver.resumesAt) : pending;
  draft.pending = [...draft.pending, due];
}

function stopTimer(draft: Draft, id: NodeId, key: string): void {
  draft.pending = draft.pending.filter(({ to, input }) => !(to === id && input.kind === 'timer' && input.key === key));
}

/** Updates the properties with the events and turns the draft into a world. */
function finish(system: System, before: World, draft: Draft): World {
  let observed = before.observed;
  if (draft.events.length > 0) {
    for (const property of system.properties) {
      const known = observed[property.id] ?? null;
      let state = known;
      for (const event of draft.events) state = property.observe(state, event, draft.now);
      if (state !== known) observed = { ...observed, [property.id]: state };
    }
  }
  const { now, nextId, nodes, pending, faultsLeft } = draft;
  // Drop cuts that are over, so that equal worlds have equal states.
  const cuts = draft.cuts.length === 0 ? draft.cuts : draft.cuts.filter(({ until }) => until.$at > now.$at);
  return { now, nextId, nodes, pending, cuts, faultsLeft, observed };
}
