// A process whose program is code. Each of its clients calls `withLock` until that has done its work, and believes that
// it holds the lock while it is inside `work`. What the code does becomes messages and timers.
// The process has one connection and sends a command when the one before has been answered. So its commands keep their
// order, and a fault can strike between any two.
import { RESOURCE, type StoreReply, storeRequest } from '../model/resource.ts';
import { FOREVER } from '../model/time.ts';
import type { RedisReply } from '../servers/redis/replies.ts';
import type { Actor, Command, Input, Instant, LocalClock, Ms, NodeId, TimeWindow, World } from '../types/index.ts';
import {
  type CallAnswer,
  type CodeClock,
  type CodeHistory,
  type CodeRequest,
  type CodeTimer,
  callOf,
  codeError,
  type Histories,
  TIMED_OUT,
} from './history.ts';
import { refuseWaitForMessage } from './messages.ts';
import { type Envelope, messageOf, nameOf, withEnvelope } from './requests.ts';
import { isSpinning, ticksOfTimer, type WaitSettings } from './waits.ts';

/** Lengths are in ticks. */
export type ClientSettings = WaitSettings & {
  /** The date at which the run starts. Null keeps the time out of the state, for code that reads no clock. */
  readonly epoch: number | null;
  /** The clock starts at `epoch` with a call, and only a call that has left something behind keeps it running. */
  readonly isStopwatch?: boolean;
  /** A client calls no more after this time, if it has a clock. Its states would differ without end. */
  readonly lastCall?: Ms;
  /** Its variables start again after each call without success, as if it were restarted. That makes fewer states. */
  readonly isForgetful?: boolean;
  /** Of a client's calls without success, so many leave their state. Default: 1. */
  readonly keptCalls?: number;
  /** A run is not followed if a command fails after more than so many commands and timers of one work. */
  readonly lossyActions?: number;
  readonly hold: Ms;
  /** The work ends with an error. */
  readonly workFails?: boolean;
  /** Each client with the time of its first call. */
  readonly starts: { readonly [client: NodeId]: TimeWindow };
  /** When a client calls again after a call without success. */
  readonly retry: TimeWindow;
  readonly network: TimeWindow;
  /** A client that waits for longer is stuck. */
  readonly within: Ms;
  /** Can a fault matter between two calls? */
  readonly isStruckWhenIdle: boolean;
  /** Can a message be lost? Then a command without a reply times out. */
  readonly isLossy: boolean;
};

/** A run is followed no further than so many answers in one history, which ends loops that never do. */
const MAX_TURNS = 1200;
const MAX_WORKS = 2;

const CALL = 'call withLock';
const WORKED = 'work is ready to write';
const TIMEOUT = 'the command times out';

type Job = {
  readonly by: NodeId;
  readonly number: number;
  readonly line: number | null;
  readonly fence: number;
  readonly value: number | null;
};
type Caller = { readonly wants: boolean; readonly works: number };
export type CodeMemory = {
  /** Tells the faults that there is nothing to strike. */
  readonly over: boolean;
  readonly history: number;
  readonly callers: { readonly [client: NodeId]: Caller };
  readonly jobs: readonly Job[];
  readonly started: Instant | null;
};

type Process = ClientSettings & { readonly self: NodeId; readonly histories: Histories };
type Draft = { state: CodeMemory; readonly commands: Command[]; readonly clock: CodeClock | null };

export function codeProcess(self: NodeId, histories: Histories, settings: ClientSettings): Actor<CodeMemory> {
  const process: Process = { ...settings, self, histories };
  return {
    on(known, input, clock) {
      if (known === null) {
        const starts = Object.entries(settings.starts);
        const callers = Object.fromEntries(starts.map(([by]) => [by, { wants: false, works: 0 }]));
        const started = settings.epoch === null || settings.isStopwatch ? null : clock.monotonic;
        return {
          state: { over: !settings.isStruckWhenIdle, history: 0, callers, jobs: [], started },
          commands: starts.map(([by, after]) => ({ do: 'setTimer', key: callKey(process, by), after })),
        };
      }
      const state =
        settings.isStopwatch && known.started === null && input.kind === 'timer'
          ? { ...known, started: clock.monotonic }
          : known;
      const draft: Draft = { state, commands: [], clock: clockOf(process, state, clock) };
      react(process, draft, input);
      return { state: draft.state, commands: draft.commands };
    },
  };
}

function clockOf({ epoch, msPerTick }: Process, { started }: CodeMemory, clock: LocalClock): CodeClock | null {
  if (epoch === null || started === null) return null;
  const since = (instant: Instant): number => (instant.$at - started.$at) * msPerTick;
  return { wall: epoch + since(clock.wall), monotonic: since(clock.monotonic) };
}

function react(process: Process, draft: Draft, input: Input): void {
  const [request] = process.histories.at(draft.state.history).requests;
  if (input.kind === 'line' && request) send(process, draft, request);
  else if (input.kind === 'timer') onTimer(process, draft, input.key);
  else if (input.kind === 'message' && input.from === RESOURCE) onStoreReply(process, draft, input.body as StoreReply);
  else if (input.kind === 'message' && request) {
    const { reply, number = request.number } = input.body as Envelope & { readonly reply: RedisReply };
    if (number !== request.number) return;
    if (typeof reply === 'object' && reply && 'unsupported' in reply) throw codeError(reply.unsupported, request.line);
    if (process.isLossy) draft.commands.push({ do: 'cancelTimer', key: TIMEOUT });
    play(process, draft, { number, value: reply });
  }
}

function onTimer(process: Process, draft: Draft, key: string): void {
  const { requests, timers } = process.histories.at(draft.state.history);
  const by = Object.keys(process.starts).find((one) => callKey(process, one) === key);
  const job = draft.state.jobs.find((one) => workedKey(one) === key);
  const timer = timers.find((one) => timerKey(one) === key);
  if (by !== undefined) {
    if (!draft.state.callers[by]?.wants)
      draft.commands.push({ do: 'note', event: { kind: 'asked', who: by, op: 'acquire' } });
    change(draft, by, { wants: true });
    draft.state = { ...draft.state, over: false };
    play(process, draft, { call: by });
  } else if (job) sendAs(process, draft, job.by, storeRequest('write', job.value ?? 0, job.fence, job.number, null));
  else if (timer) play(process, draft, { number: timer.number, value: null });
  else if (key === TIMEOUT && requests[0]) onTimeout(process, draft, requests[0]);
}

function onTimeout(process: Process, draft: Draft, { number }: CodeRequest): void {
  const { lossyActions = FOREVER, self } = process;
  if (draft.state.jobs.every((job) => number - job.number <= lossyActions)) {
    play(process, draft, { number, value: { error: TIMED_OUT } });
    return;
  }
  draft.state = { ...draft.state, history: 0, jobs: [] };
  draft.commands.push({ do: 'note', event: { kind: 'disconnected', who: self } });
}

/** The work is a read, some time, and a write. It ends also if the store refuses. */
function onStoreReply(process: Process, draft: Draft, { life, value, why }: StoreReply): void {
  const { jobs } = draft.state;
  const job = jobs.find(({ number }) => number === life);
  if (!job) return;
  if (job.value === null && why === null) {
    draft.state = { ...draft.state, jobs: jobs.map((one) => (one === job ? { ...job, value } : one)) };
    draft.commands.push({ do: 'setTimer', key: workedKey(job), after: [process.hold, process.hold] });
    return;
  }
  draft.state = { ...draft.state, jobs: jobs.filter((one) => one !== job) };
  if (!draft.state.jobs.some(({ by }) => by === job.by))
    draft.commands.push({ do: 'note', event: { kind: 'left', who: job.by } });
  play(process, draft, { number: job.number, value: process.workFails ? 'The work has failed.' : null });
}

function play(process: Process, draft: Draft, answer: CallAnswer): void {
  const { histories, network, minBackOff, self } = process;
  const before = histories.at(draft.state.history);
  if (before.turns.length >= MAX_TURNS) {
    draft.commands.push({ do: 'note', event: { kind: 'disconnected', who: self } });
    return;
  }
  const history = histories.after(before, answer, draft.clock);
  refuseWaitForMessage(history, (process.within * process.msPerTick) / 2);
  draft.state = { ...draft.state, history: history.id };
  const [request] = history.requests;
  if (request && (request !== before.requests[0] || history.actions.includes(request))) {
    const wait = network[0] === 0 && isSpinning(history, request) ? minBackOff : 0;
    // A pause can begin between a look at the clock and the command that relies on it.
    if (history.readsClock || wait > 0)
      draft.commands.push({ do: 'nextLine', name: nameOf(request), after: [wait, wait] });
    else send(process, draft, request);
  }
  for (const timer of before.timers) {
    if (!history.timers.includes(timer)) draft.commands.push({ do: 'cancelTimer', key: timerKey(timer) });
  }
  for (const action of history.actions) {
    if (action.do === 'timer' && history.timers.includes(action)) {
      const ticks = ticksOfTimer(process, history, action);
      draft.commands.push({ do: 'setTimer', key: timerKey(action), after: [ticks, ticks] });
    } else if (action.do === 'work') {
      const { by, number, line, token } = action;
      beginWork(process, draft, { by, number, line, fence: token, value: null });
    } else if (action.do === 'return')
      onReturn(process, draft, action.by, callOf(history, action.by).hasWorked && action.value !== false);
  }
  if (history.hasReturned) forgetIfIdle(process, draft, history);
}

function send(process: Process, draft: Draft, request: CodeRequest): void {
  const { isLossy, network } = process;
  const message = messageOf(request);
  sendAs(process, draft, request.by, isLossy ? withEnvelope(message, { number: request.number }) : message);
  const timeout = 2 * network[1] + 1;
  if (isLossy) draft.commands.push({ do: 'setTimer', key: TIMEOUT, after: [timeout, timeout] });
}

function sendAs({ self }: Process, draft: Draft, by: NodeId, message: Command): void {
  draft.commands.push(by === self ? message : withEnvelope(message, { by }));
}

function beginWork(process: Process, draft: Draft, job: Job): void {
  const { jobs, callers } = draft.state;
  const { by, fence } = job;
  if (jobs.filter((one) => one.by === by).length >= MAX_WORKS)
    throw codeError('The code starts its work again and again.', job.line);
  draft.state = { ...draft.state, jobs: [...jobs, job] };
  change(draft, by, { wants: false, works: Math.min((callers[by]?.works ?? 0) + 1, MAX_WORKS) });
  const result = { ok: true, fence, validUntil: null } as const;
  draft.commands.push({ do: 'note', event: { kind: 'answered', who: by, op: 'acquire', result } });
  sendAs(process, draft, by, storeRequest('read', 0, fence, job.number, null));
}

function onReturn(process: Process, draft: Draft, by: NodeId, hasSucceeded: boolean): void {
  if (!hasSucceeded && draft.state.callers[by]?.works !== MAX_WORKS) {
    const isOver = (draft.clock?.monotonic ?? 0) > (process.lastCall ?? FOREVER) * process.msPerTick;
    if (!isOver) draft.commands.push({ do: 'setTimer', key: callKey(process, by), after: process.retry });
    return;
  }
  change(draft, by, { works: MAX_WORKS });
  draft.commands.push({ do: 'note', event: { kind: 'finished', who: by, outcome: 'done' } });
}

/** After a call that has left nothing behind, the process is as it was before, however the call went. */
function forgetIfIdle(
  { histories, isStruckWhenIdle, isStopwatch, isForgetful, keptCalls = 1 }: Process,
  draft: Draft,
  history: CodeHistory,
): void {
  const { jobs, callers, started } = draft.state;
  const isDone = Object.values(callers).every(({ works }) => works === MAX_WORKS);
  // Such as the timer that has lost a `Promise.race`.
  const isIdle = ({ number }: CodeTimer): boolean =>
    histories.after(history, { number, value: null }, draft.clock).actions.length === 0;
  if (jobs.length > 0 || history.requests.length > 0 || !history.timers.every(isIdle)) return;
  const kept =
    isDone || isForgetful || !histories.keepsState
      ? histories.at(0)
      : (beforeLateFailure(history, keptCalls) ?? history);
  for (const timer of kept === history ? [] : history.timers)
    draft.commands.push({ do: 'cancelTimer', key: timerKey(timer) });
  draft.state = {
    ...draft.state,
    over: isDone || !isStruckWhenIdle,
    history: kept.id,
    started: isDone || (isStopwatch && kept.id === 0) ? null : started,
  };
}

/** A client's later calls without success are undone, or there would be no end to its states. */
function beforeLateFailure(history: CodeHistory, keptCalls: number): CodeHistory | null {
  let first = history;
  while (first.before && !first.before.hasReturned) first = first.before;
  const { before, turns } = first;
  const answer = turns.at(-1)?.answer;
  if (!before || !answer || !('call' in answer) || before.timers.length > 0) return null;
  if (turns.filter((turn) => 'call' in turn.answer).length <= keptCalls) return null;
  const isSame = (by: NodeId): boolean => before.calls[by]?.hasWorked === history.calls[by]?.hasWorked;
  return !callOf(history, answer.call).hasWorked && Object.keys(history.calls).every(isSame) ? before : null;
}

function change(draft: Draft, by: NodeId, changes: Partial<Caller>): void {
  const { callers } = draft.state;
  draft.state = { ...draft.state, callers: { ...callers, [by]: { ...(callers[by] as Caller), ...changes } } };
}

const callKey = ({ self }: Process, by: NodeId): string => (by === self ? CALL : `${CALL} for ${by}`);
const timerKey = ({ number, line }: CodeTimer): string => `timer ${number}${line === null ? '' : ` of line ${line}`}`;
const workedKey = ({ number }: Job): string => `${WORKED} (${number})`;

/** Null if the client has crashed. */
export function codeMemory(world: World, id: NodeId): CodeMemory | null {
  return (world.nodes[id]?.memory ?? null) as CodeMemory | null;
}
