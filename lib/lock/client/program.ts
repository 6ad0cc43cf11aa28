// A client: it runs a program line by line and uses a lock client for the lock. Its state is data with a line counter, so that a
// search can copy and compare it; a generator or an async function cannot be copied.
// Every line is a move of its own. Anything can happen between "still mine?" and the write, and much of the course is about
// that gap, so never join two lines.
import { RESOURCE, type StoreReply, storeRequest } from '../model/resource.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import type {
  Actor,
  Command,
  DataOp,
  DataResult,
  Deadline,
  Fence,
  Input,
  Json,
  Line,
  LocalClock,
  LockClient,
  LockOp,
  LockReaction,
  LockResult,
  Ms,
  News,
  NodeId,
  Outcome,
  Program,
  Reaction,
} from '../types/index.ts';

type Running = {
  readonly over: false;
  /** How often the client has been started. It ignores answers to requests from before a crash. */
  readonly life: number;
  /** The number of acquisitions, including those before a crash. It makes lock values unique. */
  readonly tries: number;
  readonly line: number;
  readonly waiting: LockOp['op'] | 'data' | 'store' | null;
  readonly lock: Json;
  /** Does the client believe that it holds the lock? */
  readonly believes: boolean;
  readonly fence: Fence;
  readonly validUntil: Deadline | null;
  readonly value: number | null;
  /** The outcome if the program ends now. A jump sets it; the lines after the jump still run. */
  readonly outcome: Outcome;
  /** Set while the lock is in jeopardy; the client runs no line then. `due`: a line is ready to run afterwards. */
  readonly jeopardy?: { readonly due: boolean };
  /** With a session that outlives its locks: the client has acquired a lock and not released it yet. */
  readonly holds?: boolean;
  /** With `minHold`: the lock stays taken until then. */
  readonly keepUntil?: Deadline;
};
/** `lock` is set while the process lives on with a session that still matters. */
type Over = { readonly over: true; readonly outcome: Outcome; readonly lock?: Json };
type ProgramMemory = Running | Over;
type Disk = { readonly life: number; readonly tries: number };

type Doing = { readonly state: ProgramMemory; readonly commands: Command[] };

/** The timer of a program with `stopBefore`. */
const STOP = 'stop before the lease ends';

/** These outcomes of a round no longer count when the next round gets the lock. */
const GAVE_UP: readonly Outcome[] = ['held', 'timeout', 'deadlock'];

export function lastsForever({ lines }: Program): boolean {
  return lines.some(({ run }) => run.op === 'acquire' && run.ttl >= FOREVER);
}

export function programIsOver(memory: Json): boolean {
  return typeof memory === 'object' && memory !== null && (memory as { over?: Json }).over === true;
}

/** `self` makes lock values unique for each client. */
export function programActor(
  program: Program,
  lock: LockClient,
  self: NodeId,
  dataInside = false,
): Actor<ProgramMemory> {
  const { lines, onLost = 'stop', stopBefore, minHold } = program;

  const proceed = (state: Running, line: number, commands: Command[]): Doing => {
    const next = lines[line];
    if (!next) return end(state, state.outcome, commands);
    commands.push({ do: 'nextLine', name: lineName(next.run), after: null });
    return { state: { ...state, line, waiting: null }, commands };
  };

  // Keep only the outcome, so that runs with the same result end in the same world.
  const end = (state: Running, outcome: Outcome, commands: Command[]): Doing => {
    leave(state, commands);
    commands.push({ do: 'note', event: { kind: 'finished', who: self, outcome } });
    const session = lock.finish?.(state.lock, state.holds === true);
    commands.push(...(session?.commands ?? []));
    return { state: session?.state ? { over: true, outcome, lock: session.state } : { over: true, outcome }, commands };
  };

  const liveOn = (state: Over, input: Input, clock: LocalClock): Doing => {
    const isForLock = input.kind === 'message' ? input.from !== RESOURCE : input.kind !== 'line';
    if (state.lock === undefined || !isForLock) return { state, commands: [] };
    const { state: after, commands } = lock.on(state.lock, input, clock);
    return { state: { ...state, lock: after }, commands: [...commands] };
  };

  const leave = (state: Running, commands: Command[]): Running => {
    if (!state.believes) return state;
    if (stopBefore !== undefined) commands.push({ do: 'cancelTimer', key: STOP });
    commands.push({ do: 'note', event: { kind: 'left', who: self } });
    return { ...state, believes: false };
  };

  const start = (disk: Disk | null): Doing => {
    const life = (disk?.life ?? 0) + 1;
    const tries = disk?.tries ?? 0;
    const state: Running = {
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
    return proceed(state, 0, [{ do: 'save', disk: { life, tries } }]);
  };

  const runLine = (state: Running, line: Line, clock: LocalClock): Doing => {
    const commands: Command[] = [];
    switch (line.op) {
      case 'acquire': {
        const tries = state.tries + 1;
        commands.push({ do: 'save', disk: { life: state.life, tries } });
        return ask({ ...state, tries }, line, clock, commands);
      }
      case 'extend':
        return ask(state, line, clock, commands);
      case 'release':
        return release(state, line, clock, commands);
      case 'stillMine': {
        const needed = line.atLeast ? later(clock.monotonic, line.atLeast) : clock.monotonic;
        const lapsed = state.validUntil !== null && isOver(state.validUntil, needed);
        if (!lapsed) return proceed(state, state.line + 1, commands);
        return proceed({ ...leave(state, commands), outcome: 'lost' }, line.else, commands);
      }
      case 'ifFree':
        return state.value === 0
          ? proceed(state, state.line + 1, commands)
          : proceed({ ...state, outcome: 'taken' }, line.else, commands);
      case 'read':
      case 'write':
      case 'compareAndWrite': {
        const known = state.value ?? 0;
        if (dataInside) return access(state, { op: line.op, known }, clock, commands);
        const expires = line.op === 'write' && line.within !== undefined ? later(clock.wall, line.within) : null;
        commands.push(storeRequest(line.op, known, state.fence, state.life, expires));
        return { state: { ...state, waiting: 'store' }, commands };
      }
      case 'work': {
        const next = lines[state.line + 1];
        if (!next) return end(state, state.outcome, commands);
        commands.push({ do: 'nextLine', name: lineName(next.run), after: line.takes });
        return { state: { ...state, line: state.line + 1 }, commands };
      }
      case 'goto':
        return proceed(state, line.line, commands);
    }
  };

  const release = (before: Running, line: LockOp, clock: LocalClock, commands: Command[]): Doing => {
    // The critical section ends here, before the message is sent.
    const { keepUntil, ...state } = leave(before, commands);
    const keep = keepUntil === undefined ? 0 : instantOf(keepUntil).$at - clock.monotonic.$at;
    if (keep <= 0) return ask(state, line, clock, commands);
    if (lock.keeps) return ask(state, { op: 'release', keep }, clock, commands);
    commands.push({ do: 'nextLine', name: lineName(line), after: [keep, keep] });
    return { state, commands };
  };

  // 'A1', but 'r1-1': without the dash, the 11th value of r1 would equal the first of r11.
  const uniqueValue = ({ tries }: Running) => (/\d$/.test(self) ? `${self}-${tries}` : `${self}${tries}`);

  const ask = (state: Running, op: LockOp, clock: LocalClock, commands: Command[]): Doing => {
    commands.push({ do: 'note', event: { kind: 'asked', who: self, op: op.op } });
    const reaction = lock.call(state.lock, op, clock, uniqueValue(state));
    return hear({ ...state, waiting: op.op }, reaction, clock, commands);
  };

  const access = (state: Running, op: DataOp, clock: LocalClock, commands: Command[]): Doing => {
    const reaction = lock.call(state.lock, op, clock, uniqueValue(state));
    return hear({ ...state, waiting: 'data' }, reaction, clock, commands);
  };

  /** Handles a reaction of the lock client: news, a result, or only commands. */
  const hear = (state: Running, reaction: LockReaction, clock: LocalClock, commands: Command[]): Doing => {
    commands.push(...reaction.commands);
    const heard: Running = { ...state, lock: reaction.state };
    const op = state.waiting;
    if (reaction.news) return learn(heard, reaction.news, clock, commands);
    if (op === 'data' && reaction.data) return accessed(heard, reaction.data, commands);
    if (!reaction.result || op === null || op === 'store' || op === 'data') return { state: heard, commands };
    return settle(heard, op, withoutEndlessLease(reaction.result), clock, commands);
  };

  const settle = (
    state: Running,
    op: LockOp['op'],
    result: LockResult,
    clock: LocalClock,
    commands: Command[],
  ): Doing => {
    commands.push({ do: 'note', event: { kind: 'answered', who: self, op, result } });
    const next = state.line + 1;
    // If the release fails, the lock had been lost earlier, but the work is done. If the release is a commit, a failure means
    // that nothing was done.
    if (op === 'release' && dataInside && !result.ok) return end(withoutLock(state), result.why, commands);
    if (op === 'release') return proceed(withoutLock(state), next, commands);
    if (!result.ok) {
      const line = lines[state.line]?.run;
      const instead = line?.op === 'acquire' ? line.else : undefined;
      if (instead === undefined) return end(state, result.why, commands);
      return proceed({ ...withoutLock(state), outcome: result.why }, instead, commands);
    }
    const fence = op === 'acquire' ? result.fence : state.fence;
    const validUntil = result.validUntil && deadline(result.validUntil);
    stopInTime(validUntil, clock, commands);
    const { jeopardy: _over, ...safe } = state;
    const outcome = GAVE_UP.includes(state.outcome) ? 'done' : state.outcome;
    const keeps = minHold && op === 'acquire' ? { keepUntil: deadline(later(clock.monotonic, minHold)) } : {};
    const holding: Running = { ...safe, believes: true, fence, validUntil, outcome, ...keeps };
    return proceed(lock.finish ? { ...holding, holds: true } : holding, next, commands);
  };

  const withoutLock = (state: Running): Running => {
    const session = lock.finish ? { holds: false } : { lock: null };
    return { ...state, ...session, fence: 0, validUntil: null };
  };

  const stopInTime = (validUntil: Deadline | null, clock: LocalClock, commands: Command[]): void => {
    if (stopBefore === undefined || validUntil === null) return;
    const left: Ms = Math.max(0, instantOf(validUntil).$at - clock.monotonic.$at - stopBefore);
    commands.push({ do: 'setTimer', key: STOP, after: [left, left] });
  };

  /** Ignores news about a lock that the client has stopped believing in. In jeopardy, the client runs no line. */
  const learn = (state: Running, news: News, clock: LocalClock, commands: Command[]): Doing => {
    if (!state.believes && !state.jeopardy) return { state, commands };
    if (news.kind === 'jeopardy') {
      const doubts = state.believes && onLost !== 'ignore';
      return { state: doubts ? { ...leave(state, commands), jeopardy: { due: false } } : state, commands };
    }
    if (news.kind === 'lost') {
      return onLost === 'ignore' ? { state, commands } : end(state, 'lost', commands);
    }
    const { jeopardy, ...safe } = state;
    const result: LockResult = { ok: true, fence: state.fence, validUntil: news.validUntil };
    commands.push({ do: 'note', event: { kind: 'answered', who: self, op: jeopardy ? 'acquire' : 'extend', result } });
    const validUntil = news.validUntil && deadline(news.validUntil);
    stopInTime(validUntil, clock, commands);
    const line = lines[state.line];
    if (jeopardy?.due && line) commands.push({ do: 'nextLine', name: lineName(line.run), after: null });
    return { state: { ...safe, believes: true, validUntil }, commands };
  };

  /** A failed access ends the program, except for a conflict in a `compareAndWrite` that says where to go on. */
  const accessed = (state: Running, result: DataResult, commands: Command[]): Doing => {
    if (result.ok) return proceed({ ...state, value: result.value }, state.line + 1, commands);
    const line = lines[state.line]?.run;
    const retry = line?.op === 'compareAndWrite' && result.why === 'conflict' ? line.else : undefined;
    return retry === undefined ? end(state, result.why, commands) : proceed(state, retry, commands);
  };

  const react = (state: Running, input: Input, clock: LocalClock): Doing => {
    switch (input.kind) {
      case 'line': {
        if (state.jeopardy) return { state: { ...state, jeopardy: { due: true } }, commands: [] };
        const line = lines[state.line];
        return line ? runLine(state, line.run, clock) : { state, commands: [] };
      }
      case 'message': {
        if (input.from !== RESOURCE) return hear(state, lock.on(state.lock, input, clock), clock, []);
        const reply = input.body as StoreReply;
        if (state.waiting !== 'store' || reply.life !== state.life) return { state, commands: [] };
        return accessed(
          state,
          reply.why === null ? { ok: true, value: reply.value } : { ok: false, why: reply.why },
          [],
        );
      }
      case 'timer':
        if (input.key === STOP) return state.believes ? end(state, 'lost', []) : { state, commands: [] };
        return hear(state, lock.on(state.lock, input, clock), clock, []);
      default:
        return hear(state, lock.on(state.lock, input, clock), clock, []);
    }
  };

  return {
    on(state, input, clock): Reaction<ProgramMemory> {
      if (input.kind === 'start') return start(input.disk as Disk | null);
      if (state === null) return { state: { over: true, outcome: 'lost' }, commands: [] };
      return state.over ? liveOn(state, input, clock) : react(state, input, clock);
    },
  };
}

function withoutEndlessLease(result: LockResult): LockResult {
  return result.ok && result.validUntil && result.validUntil.$at >= FOREVER ? { ...result, validUntil: null } : result;
}

function lineName(line: Line): string {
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
