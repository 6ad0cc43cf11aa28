// The part of a lock client that is the same for every lock: send a request, wait for the answer, time out, back off,
// try again, and renew the lease meanwhile. It handles answers that come too late, timeouts after which it is unclear
// whether the server did the work, and renewals that are in flight while the lock is released. The rest is the
// backend's `Recipe` (recipe.ts). With the option `session`, the session and its heartbeats outlive a lock. So an
// acquire or release that got no answer can leave a lock behind that never expires, unless the client cleans up
// (`guaranteedDelete`).
// Left out: more than one operation at a time (two-locks.ts has two conversations). Libraries clean up in the
// background; here the program waits for it.
import { keepsSession } from '../model/options.ts';
import { deadline, FOREVER, isOver, later } from '../model/time.ts';
import type {
  BackendOptions,
  Command,
  DataOp,
  Input,
  Json,
  LocalClock,
  LockClient,
  LockOp,
  LockReaction,
  LockResult,
  Ms,
  NodeId,
  Reaction,
} from '../types/index.ts';
import type { Call, ClientState, Own } from './conversation-state.ts';
import type { Acquire, Ask, Next, Recipe, RecipeContext, RenewalUpdate, Update } from './recipe.ts';

export type * from './recipe.ts';

/** The usual ways for an operation to fail. */
export const HELD = { ok: false, why: 'held', definite: true } as const;
export const LOST = { ok: false, why: 'lost', definite: true } as const;
/** No answer came, so the client cannot know whether the server did what it was asked. */
export const IN_DOUBT = { ok: false, why: 'timeout', definite: false } as const;

/**
 * Tags repeat after eight requests, so that a client that keeps asking a dead server reaches only finitely many states.
 */
const TAGS = 8;

const ANSWER = 'no answer';
export const AGAIN = 'ask again';
const PATIENCE = 'patience is over';
const RENEW = 'renew';
const ALARM = 'alarm';

type Envelope = { readonly tag: string | null; readonly [key: string]: Json };
/** The parts of a lock client that stay the same during a run. */
type Client = {
  readonly recipe: Recipe<Own>;
  readonly options: BackendOptions;
  readonly hasTimeout: boolean;
  /** The session outlives its locks. */
  readonly keepsSession: boolean;
  /** After an operation with an unknown result, the client releases until it gets an answer. */
  readonly cleansUp: boolean;
};
type Reply = LockReaction<Json>;

/** Makes a lock client from a recipe. */
export function conversation<S extends Json, B extends Json>(
  recipe: Recipe<S, B>,
  options: BackendOptions,
): LockClient {
  const client: Client = {
    recipe: recipe as Recipe<Json> as Recipe<Own>,
    options,
    hasTimeout: options.timeout < FOREVER,
    keepsSession: recipe.endSession !== undefined && keepsSession(options),
    cleansUp: recipe.endSession !== undefined && options.guaranteedDelete,
  };
  const callBeside = (first: Json, op: Acquire, clock: LocalClock, unique: string): Reply =>
    acquire(client, carriedOver(client, first as ClientState, op), null, op, clock, unique);
  return {
    ...(client.keepsSession ? { finish: (state, holds) => finish(client, state as ClientState | null, holds) } : {}),
    ...(recipe.keeps ? { keeps: true } : {}),
    ...(client.keepsSession || recipe.sharesConnection ? { callBeside } : {}),
    call: (state, op, clock, unique) => begin(client, state as ClientState | null, op, clock, unique),
    on: (state, input, clock) => onInput(client, state as ClientState | null, input, clock),
  };
}

// ---- calls from the program

function begin(client: Client, before: ClientState | null, op: Call['op'], clock: LocalClock, unique: string): Reply {
  if (op.op === 'acquire') {
    const earlier = client.keepsSession ? before : null;
    return acquire(client, carriedOver(client, earlier, op), earlier, op, clock, unique);
  }
  const call = callOf(op, clock);
  const commands: Command[] = [];
  // With a solution that needs no lock, the client reads and writes without an acquisition.
  let state: ClientState = before ?? { own: null, unique, call, late: 0, ttl: 0, renewing: null, renewal: null };
  // Renewals stop before the release, so that no renewal takes the lock again.
  if (op.op === 'release') state = giveUpLock(client, state, commands);
  if (op.op === 'extend') state = { ...state, ttl: op.ttl };
  return proceed(client, state, call, client.recipe.begin(state.own, contextOf(state, call, clock)), clock, commands);
}

/** `own` is what the acquisition knows of a session; `earlier` is the conversation that goes on with it. */
function acquire(
  client: Client,
  own: Own | null,
  earlier: ClientState | null,
  op: Acquire,
  clock: LocalClock,
  unique: string,
): Reply {
  const call = callOf(op, clock);
  const fresh: ClientState = { own, unique, call, late: 0, ttl: op.ttl, renewing: null, renewal: null };
  const state: ClientState = earlier ? { ...earlier, own, unique, call } : fresh;
  const commands = client.recipe.onPatienceOver && op.patience < FOREVER ? [timer(PATIENCE, op.patience)] : [];
  return proceed(client, state, call, client.recipe.begin(own, contextOf(state, call, clock)), clock, commands);
}

function carriedOver({ recipe }: Client, state: ClientState | null, op: Acquire): Own | null {
  return state?.own ? (recipe.carryOver?.(state.own, op) ?? null) : null;
}

/**
 * The process lives on, and so does its session. That matters only if the session may still have a lock. Otherwise the
 * session ends here, so that the run ends too.
 */
function finish(client: Client, state: ClientState | null, holds: boolean): Reaction {
  if (state === null || state.own === null) return { state: null, commands: [] };
  if (state.unsure && !holds && state.renewing !== null) return { state, commands: [] };
  // Other threads may still need a shared session, and a session without heartbeats expires.
  const ends = client.options.session === 'per-client' && state.renewing !== null;
  const commands = (ends ? (client.recipe.endSession?.(state.own) ?? []) : []).map((ask) => send(ask, null));
  stopRenewing(client, state, commands);
  return { state: null, commands };
}

// ---- messages, closed connections and timers

function onInput(client: Client, state: ClientState | null, input: Input, clock: LocalClock): Reply {
  if (state === null) return { state, commands: [] };
  if (input.kind === 'message') return onMessage(client, state, input.from, input.body as Envelope, clock);
  if (input.kind === 'closed') return onClosed(client, state, input.from, clock);
  if (input.kind === 'timer') return onTimer(client, state, input.key, clock);
  return { state, commands: [] };
}

/** The tag says whether a message answers the last request, the last renewal or no request. Any other is too late. */
function onMessage(client: Client, state: ClientState, from: NodeId, envelope: Envelope, clock: LocalClock): Reply {
  const { recipe } = client;
  const { call, own, renewal } = state;
  const { tag, ...body } = envelope;
  if (own === null) return { state, commands: [] };
  const context = call && contextOf(state, call, clock);
  if (call && context && tag === call.tag) {
    return proceed(client, state, call, recipe.onAnswer(own, body, from, context), clock, []);
  }
  if (renewal && tag === renewal.tag && renewal.from.includes(from) && recipe.onRenewalAnswer) {
    const awaited = renewal.from.filter((id) => id !== from);
    const answered: ClientState = { ...state, renewal: awaited.length === 0 ? null : { ...renewal, from: awaited } };
    const next = recipe.onRenewalAnswer(own, body, from, { sentAt: renewal.sentAt, ttl: state.ttl, clock }, context);
    return 'do' in next ? proceedOrUpdate(client, answered, next, clock) : onRenewed(client, answered, next, clock);
  }
  if (tag !== null || !recipe.onMessage) return { state, commands: [] };
  return proceedOrUpdate(client, state, recipe.onMessage(own, body, from, context), clock);
}

function onClosed(client: Client, state: ClientState, from: NodeId, clock: LocalClock): Reply {
  if (state.own === null || !client.recipe.onClosed) return { state, commands: [] };
  const next = client.recipe.onClosed(state.own, from, state.call && contextOf(state, state.call, clock));
  const asksAgain = 'do' in next && (next.do === 'ask' || next.do === 'again');
  return proceedOrUpdate(client, asksAgain ? { ...state, late: (state.late + 1) % TAGS } : state, next, clock);
}

function onTimer(client: Client, state: ClientState, key: string, clock: LocalClock): Reply {
  if (key === RENEW) return renew(client, state, clock);
  const { recipe } = client;
  const { call, own } = state;
  const context = call && contextOf(state, call, clock);
  if (key === ALARM && recipe.onAlarm && own !== null) {
    return proceedOrUpdate(client, state, recipe.onAlarm(own, context), clock);
  }
  if (!call || !context) return { state, commands: [] };
  if (key === AGAIN) return proceed(client, state, call, recipe.begin(own, context), clock, []);
  if (key === PATIENCE && recipe.onPatienceOver && own !== null) {
    return proceed(client, state, call, recipe.onPatienceOver(own, context), clock, []);
  }
  return key === ANSWER && own !== null ? onTimeout(client, state, own, call, clock) : { state, commands: [] };
}

/** The server may or may not have got the request, so the operation is in doubt. */
function onTimeout(client: Client, before: ClientState, own: Own, unanswered: Call, clock: LocalClock): Reply {
  const call: Call = { ...unanswered, inDoubt: true };
  const state: ClientState = { ...markUnsure(client, before), late: (before.late + 1) % TAGS, call };
  const next = client.recipe.onNoAnswer?.(own, contextOf(state, call, clock)) ?? inDoubt(own, call.op);
  return proceed(client, state, call, next, clock, []);
}

// ---- do what the recipe says

function proceedOrUpdate(client: Client, state: ClientState, next: Next<Own> | Update<Own>, clock: LocalClock): Reply {
  if (!('do' in next)) return applyUpdate(client, state, next);
  if (state.call === null) throw new Error('a recipe went on with an operation that never began');
  return proceed(client, state, state.call, next, clock, []);
}

function applyUpdate(client: Client, before: ClientState, { own, news, alarm }: Update<Own>): Reply {
  const commands: Command[] = [];
  if (alarm !== undefined) commands.push(alarmIn(alarm));
  const updated: ClientState = { ...before, own };
  const state = news?.kind === 'lost' ? stopRenewing(client, updated, commands) : updated;
  return news ? { state, commands, news } : { state, commands };
}

function proceed(
  client: Client,
  before: ClientState,
  call: Call,
  next: Next<Own>,
  clock: LocalClock,
  commands: Command[],
): Reply {
  const { hasTimeout, options } = client;
  for (const ask of next.tell ?? []) commands.push(send(ask, null));
  let state: ClientState = { ...before, own: next.own };
  if (next.newSession && before.renewal) state = { ...state, renewal: null, late: (before.late + 1) % TAGS };
  if (next.keepAlive) state = startRenewing(state, call.op, commands);
  if (next.alarm !== undefined) commands.push(alarmIn(next.alarm));
  switch (next.do) {
    case 'ask': {
      const tag = `${before.unique} ${next.step ?? call.op.op}${before.late === 0 ? '' : ` ${before.late}`}`;
      // The client counts a lease from here: it may begin as soon as the request is sent. If it counted from the
      // answer, a slow answer would make it believe in the lock for longer than the server does.
      const asked: Call = { ...call, tag, sentAt: clock.monotonic };
      commands.push(...next.asks.map((ask) => send(call.inDoubt ? { ...ask, repeats: true } : ask, tag)));
      if (hasTimeout && next.queued) commands.push({ do: 'cancelTimer', key: ANSWER });
      if (hasTimeout && !next.queued) commands.push(timer(ANSWER, options.timeout + (next.longer ?? 0)));
      return { state: { ...state, call: asked }, commands };
    }
    case 'await-answers':
      return { state: { ...state, call }, commands };
    case 'await-message':
      if (hasTimeout) commands.push({ do: 'cancelTimer', key: ANSWER });
      return { state: { ...state, call }, commands };
    case 'again': {
      if (hasTimeout) commands.push({ do: 'cancelTimer', key: ANSWER });
      if (isOver(call.patientUntil, clock.monotonic)) {
        for (const ask of next.farewell ?? []) commands.push(send(ask, null));
        return endCall(client, state, call, next.refused ?? HELD, clock, commands);
      }
      const after =
        typeof next.after === 'number' ? ([next.after, next.after] as const) : (next.after ?? options.retry);
      commands.push({ do: 'setTimer', key: AGAIN, after });
      return { state: { ...state, call }, commands };
    }
    case 'end': {
      const reply = endCall(client, state, call, next.result, clock, commands);
      return next.endsBoth ? { ...reply, endsBoth: true } : reply;
    }
    case 'answer':
      if (hasTimeout) commands.push({ do: 'cancelTimer', key: ANSWER });
      return { state: { ...state, call: null }, commands, data: next.data };
  }
}

function endCall(
  client: Client,
  before: ClientState,
  call: Call,
  result: LockResult,
  clock: LocalClock,
  commands: Command[],
): Reply {
  const { op } = call;
  if (client.hasTimeout) commands.push({ do: 'cancelTimer', key: ANSWER });
  if (op.op === 'acquire' && client.recipe.onPatienceOver && op.patience < FOREVER) {
    // Patience may run out between two attempts.
    commands.push({ do: 'cancelTimer', key: PATIENCE }, { do: 'cancelTimer', key: AGAIN });
  }
  const isUnknown = !result.ok && !result.definite && op.op !== 'extend';
  if (isUnknown && client.cleansUp) {
    const release: Call = { ...call, op: { op: 'release' }, ...(op.op === 'acquire' ? { failed: result } : {}) };
    const next = client.recipe.begin(before.own, contextOf(before, release, clock));
    return proceed(client, before, release, next, clock, commands);
  }
  let state: ClientState = { ...(isUnknown ? markUnsure(client, before) : before), call: null };
  if (op.op === 'acquire' && result.ok) state = startRenewing(state, op, commands);
  if (call.failed || (op.op === 'acquire' && !result.ok)) state = giveUpLock(client, state, commands);
  return { state, commands, result: call.failed ?? result };
}

function markUnsure(client: Client, state: ClientState): ClientState {
  return client.keepsSession ? { ...state, unsure: true } : state;
}

// ---- renewals

function startRenewing(state: ClientState, op: LockOp | DataOp, commands: Command[]): ClientState {
  if (op.op !== 'acquire' || op.renew === undefined || state.renewing !== null) return state;
  commands.push(timer(RENEW, op.renew));
  return { ...state, renewing: op.renew };
}

function renew({ recipe, options }: Client, state: ClientState, clock: LocalClock): Reply {
  if (state.renewing === null || state.own === null || !recipe.renewalRequests) return { state, commands: [] };
  const next = timer(RENEW, state.renewing);
  const waitsUntil = recipe.renewsInTurn && state.renewal && deadline(later(state.renewal.sentAt, options.timeout));
  if (waitsUntil && !isOver(waitsUntil, clock.monotonic)) return { state, commands: [next] };
  const { own, alarm } = recipe.onRenewalStart?.(state.own) ?? { own: state.own };
  const asks = recipe.renewalRequests(own, state.ttl, state.unique, clock);
  const commands: Command[] = [];
  const renewing = sendRenewal({ ...state, own }, asks, clock, commands);
  return { state: renewing, commands: [...commands, next, ...(alarm === undefined ? [] : [alarmIn(alarm)])] };
}

function onRenewed(client: Client, before: ClientState, update: RenewalUpdate<Own>, clock: LocalClock): Reply {
  const { asks, renewIn } = update;
  const reply = applyUpdate(client, before, update);
  const commands = [...reply.commands];
  let state = reply.state as ClientState;
  if (asks) state = sendRenewal(state, asks, clock, commands);
  if (renewIn === null) state = stopRenewing(client, state, commands);
  else if (renewIn !== undefined) commands.push(timer(RENEW, renewIn));
  return { ...reply, state, commands };
}

function sendRenewal(state: ClientState, asks: readonly Ask[], clock: LocalClock, commands: Command[]): ClientState {
  const late = state.renewal === null ? state.late : (state.late + 1) % TAGS;
  const tag = `${state.unique}+${late === 0 ? '' : ` ${late}`}`;
  commands.push(...asks.map((ask) => send(ask, tag)));
  const renewal = { tag, sentAt: clock.monotonic, from: asks.map(({ to }) => to) };
  return { ...state, late, renewal: asks.length === 0 ? null : renewal };
}

function stopRenewing({ recipe }: Client, state: ClientState, commands: Command[]): ClientState {
  if (recipe.onAlarm) commands.push({ do: 'cancelTimer', key: ALARM });
  if (state.renewing === null) return state;
  commands.push({ do: 'cancelTimer', key: RENEW });
  return { ...state, renewing: null, renewal: null };
}

/** The client no longer wants the lock. A session that is kept goes on. */
function giveUpLock(client: Client, state: ClientState, commands: Command[]): ClientState {
  if (!client.keepsSession) return stopRenewing(client, state, commands);
  if (client.recipe.onAlarm) commands.push({ do: 'cancelTimer', key: ALARM });
  return state;
}

// ---- contexts and commands

function contextOf(
  { unique }: ClientState,
  { op, sentAt, patientUntil, inDoubt }: Call,
  clock: LocalClock,
): RecipeContext {
  return { op, clock, unique, sentAt, patientUntil, inDoubt };
}

function callOf(op: LockOp | DataOp, { monotonic: now }: LocalClock): Call {
  const patientUntil = deadline(op.op === 'acquire' ? later(now, op.patience) : now);
  return { op, tag: '', sentAt: now, patientUntil, inDoubt: false };
}

function inDoubt<S>(own: S, op: LockOp | DataOp): Next<S> {
  if (op.op === 'read' || op.op === 'write' || op.op === 'compareAndWrite') {
    return { do: 'answer', own, data: { ok: false, why: 'timeout' } };
  }
  return { do: 'end', own, result: IN_DOUBT };
}

function alarmIn(after: Ms | null): Command {
  return after === null ? { do: 'cancelTimer', key: ALARM } : timer(ALARM, after);
}

function timer(key: string, after: Ms): Command {
  return { do: 'setTimer', key, after: [after, after] };
}

function send(ask: Ask, tag: string | null): Command {
  return { ...ask, do: 'send', body: { ...ask.body, tag } };
}
