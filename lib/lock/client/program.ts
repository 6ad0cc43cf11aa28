// A client: it runs a program line by line and uses a lock client for the lock. Its state is data with a line counter,
// so that a search can copy and compare it; a generator or an async function cannot be copied.
// Every line is a move of its own. Anything can happen between "still mine?" and the write, and much of the course is
// about that gap, so never join two lines.
import { RESOURCE, type StoreReply, storeRequest } from '../model/resource.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import type {
  Actor,
  Command,
  DataOp,
  DataResult,
  Deadline,
  Input,
  Instruction,
  Json,
  LocalClock,
  LockClient,
  LockOp,
  LockReaction,
  LockResult,
  Ms,
  News,
  NodeId,
  OpOutcome,
  Program,
  Reaction,
} from '../types/index.ts';
import type { Disk, Over, ProgramMemory, RunningProgram } from './program-memory.ts';

/** The parts of a client that stay the same during a run. */
type Client = {
  readonly program: Program;
  readonly lock: LockClient;
  readonly self: NodeId;
  readonly name: string;
  /** The data is in the lock server, so reads and writes go through the lock client. */
  readonly dataInside: boolean;
};
type Grant = Extract<LockResult, { readonly ok: true }>;
type Reply = { readonly state: ProgramMemory; readonly commands: Command[] };

/** The timer of a program with `stopBefore`. */
const STOP = 'stop before the lease ends';

/** These outcomes of a round no longer count when the next round gets the lock. */
const GAVE_UP: readonly OpOutcome[] = ['held', 'timeout', 'deadlock'];

export function lastsForever({ lines }: Program): boolean {
  return lines.some(({ run }) => run.op === 'acquire' && run.ttl >= FOREVER);
}

export function programIsOver(memory: Json): boolean {
  return typeof memory === 'object' && memory !== null && (memory as { over?: Json }).over === true;
}

/** `name` makes lock values unique for each client. */
export function programActor(
  program: Program,
  lock: LockClient,
  self: NodeId,
  dataInside = false,
  name = self,
): Actor<ProgramMemory> {
  const client: Client = { program, lock, self, name, dataInside };
  return {
    on(state, input, clock): Reaction<ProgramMemory> {
      if (input.kind === 'start') return start(client, input.disk as Disk | null);
      if (state === null) return { state: { over: true, outcome: 'lost' }, commands: [] };
      return state.over ? onInputAfterEnd(client, state, input, clock) : onInput(client, state, input, clock);
    },
  };
}

// ---- inputs

function start(client: Client, disk: Disk | null): Reply {
  const life = (disk?.life ?? 0) + 1;
  const tries = disk?.tries ?? 0;
  const state: RunningProgram = {
    over: false,
    life,
    tries,
    line: 0,
    waiting: null,
    lock: null,
    believes: false,
    fence: 0,
    validUntil: null,
    value: null,
    outcome: 'done',
  };
  return goToLine(client, state, 0, [{ do: 'save', disk: { life, tries } }]);
}

function onInput(client: Client, state: RunningProgram, input: Input, clock: LocalClock): Reply {
  if (input.kind === 'line') {
    if (state.jeopardy) return { state: { ...state, jeopardy: { due: true } }, commands: [] };
    const line = client.program.lines[state.line];
    return line ? runLine(client, state, line.run, clock) : { state, commands: [] };
  }
  if (input.kind === 'message' && input.from === RESOURCE) return onStoreReply(client, state, input.body as StoreReply);
  if (input.kind === 'timer' && input.key === STOP) {
    return state.believes ? endProgram(client, state, 'lost', []) : { state, commands: [] };
  }
  return onReaction(client, state, client.lock.on(state.lock, input, clock), clock, []);
}

/** A session may outlive the program, so its lock client still gets messages and timers. */
function onInputAfterEnd({ lock }: Client, state: Over, input: Input, clock: LocalClock): Reply {
  const isForLock = input.kind === 'message' ? input.from !== RESOURCE : input.kind !== 'line';
  if (state.lock === undefined || !isForLock) return { state, commands: [] };
  const { state: after, commands } = lock.on(state.lock, input, clock);
  return { state: { ...state, lock: after }, commands: [...commands] };
}

// ---- run the lines

function runLine(client: Client, state: RunningProgram, line: Instruction, clock: LocalClock): Reply {
  const commands: Command[] = [];
  switch (line.op) {
    case 'acquire': {
      const tries = state.tries + 1;
      commands.push({ do: 'save', disk: { life: state.life, tries } });
      return callLock(client, { ...state, tries }, line, clock, commands);
    }
    case 'extend':
      return callLock(client, state, line, clock, commands);
    case 'release':
      return release(client, state, line, clock, commands);
    case 'stillMine': {
      const needed = line.atLeast ? later(clock.monotonic, line.atLeast) : clock.monotonic;
      const lapsed = state.validUntil !== null && isOver(state.validUntil, needed);
      if (!lapsed) return goToLine(client, state, state.line + 1, commands);
      return goToLine(client, { ...stopBelieving(client, state, commands), outcome: 'lost' }, line.else, commands);
    }
    case 'ifFree':
      return state.value === 0
        ? goToLine(client, state, state.line + 1, commands)
        : goToLine(client, { ...state, outcome: 'taken' }, line.else, commands);
    case 'read':
    case 'write':
    case 'compareAndWrite': {
      const known = state.value ?? 0;
      if (client.dataInside) return accessData(client, state, { op: line.op, known }, clock, commands);
      const expires = line.op === 'write' && line.within !== undefined ? later(clock.wall, line.within) : null;
      commands.push(storeRequest(line.op, known, state.fence, state.life, expires));
      return { state: { ...state, waiting: 'store' }, commands };
    }
    case 'work': {
      const next = client.program.lines[state.line + 1];
      if (!next) return endProgram(client, state, state.outcome, commands);
      commands.push({ do: 'nextLine', name: lineName(next.run), after: line.takes });
      return { state: { ...state, line: state.line + 1 }, commands };
    }
    case 'goto':
      return goToLine(client, state, line.line, commands);
  }
}

function goToLine(client: Client, state: RunningProgram, line: number, commands: Command[]): Reply {
  const next = client.program.lines[line];
  if (!next) return endProgram(client, state, state.outcome, commands);
  commands.push({ do: 'nextLine', name: lineName(next.run), after: null });
  return { state: { ...state, line, waiting: null }, commands };
}

/** Keeps only the outcome, so that runs with the same result end in the same world. */
function endProgram(client: Client, state: RunningProgram, outcome: OpOutcome, commands: Command[]): Reply {
  stopBelieving(client, state, commands);
  commands.push({ do: 'note', event: { kind: 'finished', who: client.self, outcome } });
  const session = client.lock.finish?.(state.lock, state.holds === true);
  commands.push(...(session?.commands ?? []));
  return { state: session?.state ? { over: true, outcome, lock: session.state } : { over: true, outcome }, commands };
}

function stopBelieving({ program, self }: Client, state: RunningProgram, commands: Command[]): RunningProgram {
  if (!state.believes) return state;
  if (program.stopBefore !== undefined) commands.push({ do: 'cancelTimer', key: STOP });
  commands.push({ do: 'note', event: { kind: 'left', who: self } });
  return { ...state, believes: false };
}

// ---- call the lock client

function release(client: Client, before: RunningProgram, line: LockOp, clock: LocalClock, commands: Command[]): Reply {
  // The critical section ends here, before the message is sent.
  const { keepUntil, ...state } = stopBelieving(client, before, commands);
  const keep = keepUntil === undefined ? 0 : instantOf(keepUntil).$at - clock.monotonic.$at;
  if (keep <= 0) return callLock(client, state, line, clock, commands);
  if (client.lock.keeps) return callLock(client, state, { op: 'release', keep }, clock, commands);
  commands.push({ do: 'nextLine', name: lineName(line), after: [keep, keep] });
  return { state, commands };
}

function callLock(client: Client, state: RunningProgram, op: LockOp, clock: LocalClock, commands: Command[]): Reply {
  commands.push({ do: 'note', event: { kind: 'asked', who: client.self, op: op.op } });
  const reaction = client.lock.call(state.lock, op, clock, uniqueValue(client, state));
  return onReaction(client, { ...state, waiting: op.op }, reaction, clock, commands);
}

function accessData(client: Client, state: RunningProgram, op: DataOp, clock: LocalClock, commands: Command[]): Reply {
  const reaction = client.lock.call(state.lock, op, clock, uniqueValue(client, state));
  return onReaction(client, { ...state, waiting: 'data' }, reaction, clock, commands);
}

/** 'A1', but 'r1-1': without the dash, the 11th value of r1 would equal the first of r11. */
function uniqueValue({ name }: Client, { tries }: RunningProgram): string {
  return /\d$/.test(name) ? `${name}-${tries}` : `${name}${tries}`;
}

// ---- handle results and news

/** Handles a reaction of the lock client: news, a result, or only commands. */
function onReaction(
  client: Client,
  before: RunningProgram,
  reaction: LockReaction,
  clock: LocalClock,
  commands: Command[],
): Reply {
  commands.push(...reaction.commands);
  const state: RunningProgram = { ...before, lock: reaction.state };
  const op = state.waiting;
  if (reaction.news) return onNews(client, state, reaction.news, clock, commands);
  if (op === 'data' && reaction.data) return onDataResult(client, state, reaction.data, commands);
  if (!reaction.result || op === null || op === 'store' || op === 'data') return { state, commands };
  const result = withoutEndlessLease(reaction.result);
  commands.push({ do: 'note', event: { kind: 'answered', who: client.self, op, result } });
  if (op === 'release') return onReleased(client, state, result, commands);
  return result.ok ? onGranted(client, state, result, clock, commands) : onFailed(client, state, result.why, commands);
}

/** An acquisition or an extension has succeeded. */
function onGranted(client: Client, state: RunningProgram, grant: Grant, clock: LocalClock, commands: Command[]): Reply {
  const { minHold } = client.program;
  const acquired = state.waiting === 'acquire';
  const fence = acquired ? grant.fence : state.fence;
  const validUntil = grant.validUntil && deadline(grant.validUntil);
  setStopTimer(client, validUntil, clock, commands);
  const { jeopardy: _over, ...safe } = state;
  const outcome = GAVE_UP.includes(state.outcome) ? 'done' : state.outcome;
  const keeps = minHold && acquired ? { keepUntil: deadline(later(clock.monotonic, minHold)) } : {};
  const holding: RunningProgram = { ...safe, believes: true, fence, validUntil, outcome, ...keeps };
  return goToLine(client, client.lock.finish ? { ...holding, holds: true } : holding, state.line + 1, commands);
}

/** A failed acquisition or extension ends the program, except for an `acquire` that says where to go on. */
function onFailed(client: Client, state: RunningProgram, outcome: OpOutcome, commands: Command[]): Reply {
  const line = client.program.lines[state.line]?.run;
  const instead = line?.op === 'acquire' ? line.else : undefined;
  if (instead === undefined) return endProgram(client, state, outcome, commands);
  return goToLine(client, { ...withoutLock(client, state), outcome }, instead, commands);
}

function onReleased(client: Client, state: RunningProgram, result: LockResult, commands: Command[]): Reply {
  // If the release fails, the lock had been lost earlier, but the work is done. If the release is a commit, a failure
  // means that nothing was done.
  if (client.dataInside && !result.ok) return endProgram(client, withoutLock(client, state), result.why, commands);
  return goToLine(client, withoutLock(client, state), state.line + 1, commands);
}

/** Ignores news about a lock that the client has stopped believing in. In jeopardy, the client runs no line. */
function onNews(client: Client, state: RunningProgram, news: News, clock: LocalClock, commands: Command[]): Reply {
  const { program, self } = client;
  if (!state.believes && !state.jeopardy) return { state, commands };
  if (news.kind === 'jeopardy') {
    if (!state.believes || program.onLost === 'ignore') return { state, commands };
    return { state: { ...stopBelieving(client, state, commands), jeopardy: { due: false } }, commands };
  }
  if (news.kind === 'lost') {
    return program.onLost === 'ignore' ? { state, commands } : endProgram(client, state, 'lost', commands);
  }
  const { jeopardy, ...safe } = state;
  const result: LockResult = { ok: true, fence: state.fence, validUntil: news.validUntil };
  commands.push({ do: 'note', event: { kind: 'answered', who: self, op: jeopardy ? 'acquire' : 'extend', result } });
  const validUntil = news.validUntil && deadline(news.validUntil);
  setStopTimer(client, validUntil, clock, commands);
  const line = program.lines[state.line];
  if (jeopardy?.due && line) commands.push({ do: 'nextLine', name: lineName(line.run), after: null });
  return { state: { ...safe, believes: true, validUntil }, commands };
}

function onStoreReply(client: Client, state: RunningProgram, { life, why, value }: StoreReply): Reply {
  if (state.waiting !== 'store' || life !== state.life) return { state, commands: [] };
  return onDataResult(client, state, why === null ? { ok: true, value } : { ok: false, why }, []);
}

/** A failed access ends the program, except for a conflict in a `compareAndWrite` that says where to go on. */
function onDataResult(client: Client, state: RunningProgram, result: DataResult, commands: Command[]): Reply {
  if (result.ok) return goToLine(client, { ...state, value: result.value }, state.line + 1, commands);
  const line = client.program.lines[state.line]?.run;
  const retry = line?.op === 'compareAndWrite' && result.why === 'conflict' ? line.else : undefined;
  if (retry === undefined) return endProgram(client, state, result.why, commands);
  return goToLine(client, state, retry, commands);
}

function setStopTimer({ program }: Client, validUntil: Deadline | null, clock: LocalClock, commands: Command[]): void {
  if (program.stopBefore === undefined || validUntil === null) return;
  const left: Ms = Math.max(0, instantOf(validUntil).$at - clock.monotonic.$at - program.stopBefore);
  commands.push({ do: 'setTimer', key: STOP, after: [left, left] });
}

function withoutLock({ lock }: Client, state: RunningProgram): RunningProgram {
  const session = lock.finish ? { holds: false } : { lock: null };
  return { ...state, ...session, fence: 0, validUntil: null };
}

function withoutEndlessLease(result: LockResult): LockResult {
  return result.ok && result.validUntil && result.validUntil.$at >= FOREVER ? { ...result, validUntil: null } : result;
}

function lineName(line: Instruction): string {
  switch (line.op) {
    case 'stillMine':
      return 'still mine?';
    case 'ifFree':
      return 'still free?';
    case 'compareAndWrite':
      return 'compare and write';
    default:
      return line.op;
  }
}
