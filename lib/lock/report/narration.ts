// Describes a run in words, with one row for each step: as text instead of the picture, for screen readers, and under
// the picture. It uses only moves and events, never the state of a node.
import { answerOf } from '../client/program-state.ts';
import { takesTwoLocks } from '../client/two-locks.ts';
import { optionsOf } from '../model/options.ts';
import { isMessage } from '../model/pending.ts';
import { FOREVER } from '../model/time.ts';
import { capitalized, outcomeWords, PLAIN, pendingWords, tokenWords } from '../model/words.ts';
import type {
  Cut,
  Fault,
  Fence,
  LockEvent,
  Ms,
  NodeId,
  Pending,
  PropertyId,
  Rate,
  System,
  Trace,
  TraceStep,
  Wording,
  World,
} from '../types/index.ts';
import { retell } from './retell.ts';

export type NarrationRow = {
  /** The number of steps so far, including this one; 0 is the start. */
  readonly position: number;
  readonly at: Ms;
  /** The node that acts; null at the start and for faults of the network. */
  readonly who: NodeId | null;
  readonly what: string;
  /** The same without lines and messages, except requests to the store, since they name the client. */
  readonly gist: string;
  readonly token: Fence | null;
  readonly broken: readonly { readonly property: PropertyId; readonly words: string }[];
};

/** `values`: what the store holds after each access that it accepts, if that is not the engine's counter. */
export function rowsOf(
  run: Trace,
  system: System,
  wording = PLAIN,
  values: readonly string[] = [],
): readonly NarrationRow[] {
  const trace = retell(system, run, wording);
  const accepted = trace.steps.flatMap(({ events }) => events.filter((one) => one.kind === 'accessed' && one.accepted));
  const telling: Telling = { ...system, wording, values: new Map(accepted.map((event, at) => [event, values[at]])) };
  const first: NarrationRow = {
    position: 0,
    at: trace.start.now.$at,
    who: null,
    what: 'Start',
    gist: 'Start',
    token: null,
    broken: [],
  };
  return [
    first,
    ...trace.steps.map((step, index) => {
      const before = index === 0 ? trace.start : (trace.steps[index - 1] as TraceStep).world;
      const broken = trace.violations.filter((violation) => violation.step === index);
      return { position: index + 1, at: step.at.$at, ...tell(step, before, telling), broken };
    }),
  ];
}

/** Says where the tokens come from if the lock has none, so that readers do not think that Redis has them. */
export function tokenNote(rows: readonly NarrationRow[], { scenario, backend }: System): string | null {
  const counter = backend.ownCounter?.(optionsOf(scenario, backend)) ?? null;
  if (counter === null || rows.every(({ token }) => token === null)) return null;
  return `This lock has no token of its own. The demo adds one with ${counter}.`;
}

/** One row as one sentence. */
export function sentence(row: NarrationRow): string {
  const said = row.who === null ? `${row.what}.` : `${row.who} ${row.what}.`;
  return [said, ...row.broken.map(({ words }) => `Broken: ${words}`)].join(' ');
}

type Telling = System & { readonly wording: Wording; readonly values: ReadonlyMap<LockEvent, string | undefined> };
type Clause = { readonly subject: NodeId | null; readonly words: string; readonly isDetail?: boolean };

function tell(step: TraceStep, before: World, telling: Telling): Pick<NarrationRow, 'who' | 'what' | 'gist' | 'token'> {
  const { scenario, wording } = telling;
  const { move, world, events } = step;
  const taken = move.kind === 'take' ? before.pending.find(({ id }) => id === move.id) : undefined;
  const fault = move.kind === 'fault' ? move.fault : null;
  const who = taken?.to ?? (fault && struckBy(fault));
  const isAtStore = events.some(({ kind }) => kind === 'accessed');
  const isRoutine = taken?.input.kind === 'message' || (taken?.input.kind === 'line' && !isQuestion(taken, wording));
  const clauses: Clause[] = taken
    ? [{ subject: who, words: takenWords(taken, before, world, wording), isDetail: isRoutine && !isAtStore }]
    : [];
  for (const event of events) clauses.push(...eventClauses(event, { ...telling, taken, fault, world }));
  for (const message of vanished(before, step)) {
    clauses.push({ subject: null, words: `${quoted({ ...message, from: message.input.from }, wording)} is lost too` });
  }
  const heard = taken !== undefined && isMessage(taken) ? taken.input.from : null;
  for (const message of world.pending) {
    if (message.id < before.nextId || !isMessage(message) || fault?.kind === 'duplicate') continue;
    const { from } = message.input;
    // A client does not "answer" a server; its message is the next request.
    const verb = from === who && message.to === heard && !(from in scenario.clients) ? 'answers' : 'sends';
    clauses.push({ subject: from, words: `${verb} “${message.name}” to ${wording.name(message.to)}`, isDetail: true });
  }
  const what = joined(who, clauses, wording) || move.label;
  const main = clauses.filter(({ isDetail }) => !isDetail);
  const fence = tokenOf(events);
  return {
    who: who && wording.name(who),
    what,
    gist: joined(who, main, wording) || what,
    token: fence && wording.token(fence),
  };
}

function struckBy(fault: Fault): NodeId | null {
  if (fault.kind === 'break') return fault.nodes[0] ?? null;
  return 'node' in fault ? fault.node : null;
}

/** Joins the clauses. `who` is already in the column beside the text, so only other nodes are named. */
function joined(who: NodeId | null, clauses: readonly Clause[], { name }: Wording): string {
  let last = who;
  const said = clauses.map(({ subject, words }) => {
    const named = subject !== null && subject !== last ? `${name(subject)} ${words}` : words;
    last = subject ?? last;
    return named;
  });
  const text = said.join('; ');
  return who === null ? capitalized(text) : text;
}

function isQuestion(line: Pending, wording: Wording): boolean {
  return pendingWords(line, wording).endsWith('?');
}

function takenWords(taken: Pending, before: World, world: World, wording: Wording): string {
  const what = pendingWords(taken, wording);
  switch (taken.input.kind) {
    case 'message':
      return `gets “${taken.name}” from ${wording.name(taken.input.from)}`;
    case 'timer':
      return `wakes up: ${what}`;
    case 'closed':
      return `learns that its connection to ${wording.name(taken.input.from)} is gone`;
    case 'failover':
      return 'takes over';
    case 'start':
      return 'starts';
    case 'remove':
      return 'loses its locks';
    case 'line':
      return isQuestion(taken, wording) ? `asks: ${what} ${answerOf(before, world, taken.to)}` : `runs: ${what}`;
  }
}

/** Messages that were lost because their receiver went down. There is no event for them. */
function vanished(
  before: World,
  { move, world, events }: TraceStep,
): readonly (Pending & { input: { from: NodeId } })[] {
  const lost = events.filter((event) => event.kind === 'lost');
  return before.pending.filter(isMessage).filter((message) => {
    if (move.kind === 'take' && move.id === message.id) return false;
    if (world.pending.some(({ id }) => id === message.id)) return false;
    const { name, to } = message;
    return !lost.some((event) => event.from === message.input.from && event.to === to && event.name === name);
  });
}

function quoted(message: { name: string; from: NodeId; to: NodeId }, { name }: Wording): string {
  return `“${message.name}” from ${name(message.from)} to ${name(message.to)}`;
}

type StepContext = Telling & {
  readonly taken: Pending | undefined;
  readonly fault: Fault | null;
  readonly world: World;
};

function eventClauses(event: LockEvent, context: StepContext): Clause[] {
  const words = eventWords(event, context);
  return words === null ? [] : [{ subject: subjectOf(event, context), words, isDetail: event.kind === 'finished' }];
}

/** The node that acts in an event; null if there is none or if the words name it. */
function subjectOf(event: LockEvent, { taken, fault }: StepContext): NodeId | null {
  switch (event.kind) {
    case 'granted':
    case 'freed':
    case 'committed':
      return event.server;
    case 'accessed':
      return taken?.to ?? (fault && struckBy(fault));
    case 'healed':
    case 'delayed':
    case 'duplicated':
    case 'lost':
      return null;
    default:
      return event.who;
  }
}

const ABOUT_LOCKS: readonly LockEvent['kind'][] = ['asked', 'answered', 'left', 'granted', 'freed'];

/** Null if another clause has already said it. */
function eventWords(event: LockEvent, context: StepContext): string | null {
  const { wording, fault } = context;
  const { name, time, hold } = wording;
  if (hold === null && ABOUT_LOCKS.includes(event.kind)) return null;
  switch (event.kind) {
    case 'asked':
      return context.taken?.input.kind === 'line' ? null : `begins to ${event.op} the lock`;
    case 'answered':
      return answeredWords(event, wording);
    case 'left':
      return 'stops believing that it holds the lock';
    case 'granted':
      if (event.until.$at >= FOREVER) return `gives ${lockName(event.key, context)} to ${name(event.who)}`;
      if (context.backend.timedByClients) return `records ${name(event.who)} as the holder and does not time the lease`;
      return `${hold === 'lease' ? `leases ${lockName(event.key, context)} to` : `keeps ${lockName(event.key, context)} for`} ${name(event.who)} until ${time(event.until.$at)}${isOff(context.world, event.server) ? ' on its own clock' : ''}`;
    case 'removed':
      return event.how === 'evict' ? 'runs out of memory' : 'gets an operator’s order to break the lock';
    case 'freed':
      if (fault?.kind === 'evict') return `evicts ${name(event.whose)}’s lock`;
      if (fault?.kind === 'break') return `drops ${name(event.whose)}’s lock`;
      if (event.by === null && context.backend.timedByClients)
        return `lets ${name(event.whose)}’s record be replaced, because it has not changed while the next client waited`;
      if (event.by === null) return `finds that ${name(event.whose)}’s ${endedWords(context)}`;
      return event.rightful
        ? `deletes ${name(event.whose)}’s lock`
        : `deletes ${name(event.whose)}’s lock at ${name(event.by)}’s request`;
    case 'accessed':
      return accessWords(event, context);
    case 'committed':
      return `commits ${name(event.who)}’s transaction at timestamp ${event.timestamp.$at}`;
    case 'finished':
      return `ends: ${outcomeWords(context.scenario, event.outcome, wording)}`;
    case 'paused':
      return `is paused until ${time(event.until.$at)} and does not notice`;
    case 'crashed':
      return 'crashes';
    case 'restarted':
      return fault?.kind === 'wipe' ? 'restarts with an empty disk' : 'restarts';
    case 'failedOver': {
      const successor = (fault?.kind === 'failover' && fault.to) || (context.failover[event.who] ?? event.who);
      return successor === event.who ? 'elects a new leader' : `fails over to ${name(successor)}`;
    }
    case 'disconnected':
      return 'loses its connection';
    case 'cut':
      return cutWords(event.who, event.cuts, wording);
    case 'healed':
      return 'the network recovers';
    case 'jumped':
      return `has its clock set ${event.by < 0 ? 'back' : 'forward'} ${time(Math.abs(event.by))}`;
    case 'drifted':
      return `has a clock that ${rateWords(event.rate, wording)} from now on`;
    case 'delayed':
      return `${quoted(event, wording)} ${event.resent ? 'loses a packet, and TCP sends it again' : 'is delayed'}: it arrives by ${time(event.until.$at)}`;
    case 'duplicated':
      return `${quoted(event, wording)} is duplicated`;
    case 'lost':
      return `${quoted(event, wording)} is lost`;
  }
}

/** With two locks, the reader needs to know which one is meant. */
function lockName(key: string, { scenario }: StepContext): string {
  return Object.values(scenario.clients).some(takesTwoLocks) ? `the lock “${key}”` : 'the lock';
}

function endedWords({ scenario, backend, wording }: StepContext): string {
  const what = backend.endsWith?.(optionsOf(scenario, backend)) ?? 'lease';
  return what === 'lease' ? `${wording.hold} has expired` : `${what} has ended`;
}

/** Does the node's clock show a wrong time? */
function isOff({ nodes }: World, id: NodeId): boolean {
  const node = nodes[id];
  return node !== undefined && (node.wallOffset !== 0 || node.drift !== null);
}

function answeredWords({ op, result }: Extract<LockEvent, { kind: 'answered' }>, wording: Wording): string {
  if (op === 'release') {
    if (result.ok) return 'has released the lock';
    if (result.why === 'timeout') return 'times out and cannot tell whether the lock was released';
    return 'learns that it no longer held the lock';
  }
  if (result.ok) {
    const token = result.fence === 0 ? '' : ` with ${tokenWords(result.fence, wording)}`;
    return op === 'extend' ? `has its ${wording.hold} extended` : `believes that it holds the lock${token}`;
  }
  if (result.why === 'timeout') return 'times out and cannot tell whether the request succeeded';
  if (result.why === 'taken') return 'learns that the job is done';
  if (result.why === 'deadlock') return 'learns that it was aborted to end a deadlock';
  return result.why === 'held' ? 'learns that the lock is already held' : 'learns that it has lost the lock';
}

function accessWords(event: Extract<LockEvent, { kind: 'accessed' }>, { taken, wording, values }: StepContext): string {
  const { name, token } = wording;
  const thing = event.what === 'read' ? 'read' : 'write';
  const sender = taken !== undefined && isMessage(taken) ? taken.input.from : null;
  // After one client's request, a server may continue with another client that has waited.
  const whose = sender === null || sender === event.who ? '' : ` for ${name(event.who)}`;
  if (!event.accepted && event.fence < event.seen) {
    return `refuses the ${thing}${whose}: ${tokenWords(event.fence, wording)} is lower than ${token(event.seen)}`;
  }
  if (!event.accepted) return `refuses the ${thing}${whose}${reasonIn(taken)}`;
  const value = values.get(event);
  return `${thing}s ${value === undefined ? event.value : `“${value}”`}${whose}`;
}

/** A conditional write is refused only because the value has changed. */
function reasonIn(taken: Pending | undefined): string {
  const body = taken?.input.kind === 'message' ? (taken.input.body as { readonly what?: string } | null) : null;
  return body?.what === 'compareAndWrite' ? ': the value has changed' : '';
}

function cutWords(who: NodeId, cuts: readonly Cut[], { name, time }: Wording): string {
  const deaf = cuts.filter(({ to }) => to === who).map(({ from }) => name(from));
  const mute = cuts.filter(({ from }) => from === who).map(({ to }) => name(to));
  const until = Math.max(...cuts.map((cut) => cut.until.$at));
  const long = until >= FOREVER ? 'until the network is healed' : `until ${time(until)}`;
  if (mute.length === 0) return `hears nothing from ${deaf.join(', ')} ${long}`;
  if (deaf.length === 0) return `cannot reach ${mute.join(', ')} ${long}`;
  return `is cut off from ${[...new Set([...deaf, ...mute])].join(', ')} ${long}`;
}

function rateWords([ticks, per]: Rate, { time }: Wording): string {
  return `ticks ${time(ticks)} in ${time(per)}`;
}

function tokenOf(events: readonly LockEvent[]): Fence | null {
  for (const event of events) {
    if ((event.kind === 'granted' || event.kind === 'accessed') && event.fence > 0) return event.fence;
    if (event.kind === 'answered' && event.result.ok && event.result.fence > 0) return event.result.fence;
  }
  return null;
}
