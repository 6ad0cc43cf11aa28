// The part of a lock client that is the same for every lock: send a request, wait for the answer, time out, back off, try again,
// and renew the lease meanwhile. It handles answers that come too late, timeouts after which it is unclear whether the server did
// the work, and renewals that are in flight while the lock is released. The rest is the backend's `Recipe` (recipe.ts).
// With the option `session`, the session and its heartbeats outlive a lock. So an acquire or release that got no answer can leave a
// lock behind that never expires, unless the client cleans up (`guaranteedDelete`).
// Left out: more than one operation at a time (two-locks.ts has two conversations). Libraries clean up in the background; here the program waits for it.
import { keepsSession } from '../model/options.ts';
import { deadline, FOREVER, isOver, later } from '../model/time.ts';
import type {
  BackendOptions,
  Command,
  DataOp,
  Deadline,
  Instant,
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
import type { Acquire, Ask, Context, Next, Recipe, Update } from './recipe.ts';

export type * from './recipe.ts';

/** The usual ways for an operation to fail. */
export const HELD = { ok: false, why: 'held', definite: true } as const;
export const LOST = { ok: false, why: 'lost', definite: true } as const;
/** No answer came, so the client cannot know whether the server did what it was asked. */
export const IN_DOUBT = { ok: false, why: 'timeout', definite: false } as const;

/** Tags repeat after eight requests, so that a client that keeps asking a dead server reaches only finitely many states. */
const TAGS = 8;

const ANSWER = 'no answer';
const AGAIN = 'ask again';
const PATIENCE = 'patience is over';
const RENEW = 'renew';
const ALARM = 'alarm';

type Call = {
  readonly op: LockOp | DataOp;
  readonly tag: string;
  readonly sentAt: Instant;
  readonly patientUntil: Deadline;
  readonly inDoubt: boolean;
  /** Set while a release cleans up after an acquisition that has failed with this result. */
  readonly failed?: LockResult;
};
type Talk<S> = {
  readonly own: S | null;
  readonly unique: string;
  readonly call: Call | null;
  /**
   * How many requests had no answer when the client stopped waiting for one. Only these can be answered too late, so only they
   * need a new tag. Counting every request would give equal worlds different states.
   */
  readonly late: number;
  readonly ttl: Ms;
  /** The period of the renewals; null if there are none. */
  readonly renewing: Ms | null;
  /** The last renewal and the servers that have not answered it. Answers to older renewals are ignored. */
  readonly renewal: { readonly tag: string; readonly sentAt: Instant; readonly from: readonly NodeId[] } | null;
  /** A request of this session got no answer, so the server may have a lock that the client does not know of. */
  readonly unsure?: true;
};

type Envelope = { readonly tag: string | null };

/** Makes a lock client from a recipe. */
export function conversation<S extends Json, B extends Json>(
  recipe: Recipe<S, B>,
  options: BackendOptions,
): LockClient {
  const timed = options.timeout < FOREVER;
  const kept = recipe.endSession !== undefined && keepsSession(options);
  const cleansUp = recipe.endSession !== undefined && options.guaranteedDelete;

  const contextOf = (talk: Talk<S>, call: Call, clock: LocalClock): Context => {
    const { op, sentAt, patientUntil, inDoubt } = call;
    return { op, clock, unique: talk.unique, sentAt, patientUntil, inDoubt };
  };

  const send = (ask: Ask, tag: string | null): Command => ({ ...ask, do: 'send', body: { ...ask.body, tag } });

  const proceed = (talk: Talk<S>, call: Call, next: Next<S>, clock: LocalClock, commands: Command[]): Reply => {
    for (const ask of next.tell ?? []) commands.push(send(ask, null));
    let state: Talk<S> = { ...talk, own: next.own };
    if (next.newSession && talk.renewal) state = { ...state, renewal: null, late: (talk.late + 1) % TAGS };
    if (next.keepAlive) state = keepAlive(state, call.op, commands);
    if (next.alarm !== undefined) commands.push(alarmIn(next.alarm));
    switch (next.do) {
      case 'ask': {
        const tag = `${talk.unique} ${next.step ?? call.op.op}${talk.late === 0 ? '' : ` ${talk.late}`}`;
        // The client counts a lease from here: it may begin as soon as the request is sent. If it counted from the answer, a slow
        // answer would make it believe in the lock for longer than the server does.
        const asked: Call = { ...call, tag, sentAt: clock.monotonic };
        commands.push(...next.asks.map((ask) => send(ask, tag)));
        if (timed && next.queued) commands.push({ do: 'cancelTimer', key: ANSWER });
        if (timed && !next.queued) commands.push(timer(ANSWER, options.timeout + (next.longer ?? 0)));
        return { state: { ...state, call: asked }, commands };
      }
      case 'await-answers':
        return { state: { ...state, call }, commands };
      case 'await-message':
        if (timed) commands.push({ do: 'cancelTimer', key: ANSWER });
        return { state: { ...state, call }, commands };
      case 'again': {
        if (timed) commands.push({ do: 'cancelTimer', key: ANSWER });
        if (isOver(call.patientUntil, clock.monotonic)) {
          for (const ask of next.farewell ?? []) commands.push(send(ask, null));
          return end(state, next.refused ?? HELD, call, clock, commands);
        }
        const after = next.after === undefined ? options.retry : ([next.after, next.after] as const);
        commands.push({ do: 'setTimer', key: AGAIN, after });
        return { state: { ...state, call }, commands };
      }
      case 'end':
        return { ...end(state, next.result, call, clock, commands), ...(next.endsBoth ? { endsBoth: true } : {}) };
      case 'answer':
        if (timed) commands.push({ do: 'cancelTimer', key: ANSWER });
        return { state: { ...state, call: null }, commands, data: next.data };
    }
  };

  const end = (talk: Talk<S>, result: LockResult, call: Call, clock: LocalClock, commands: Command[]): Reply => {
    const { op } = call;
    if (timed) commands.push({ do: 'cancelTimer', key: ANSWER });
    if (op.op === 'acquire' && recipe.onPatienceOver && op.patience < FOREVER) {
      // Patience may run out between two attempts.
      commands.push({ do: 'cancelTimer', key: PATIENCE }, { do: 'cancelTimer', key: AGAIN });
    }
    const isUnknown = !result.ok && !result.definite && op.op !== 'extend';
    if (isUnknown && cleansUp) {
      const release: Call = { ...call, op: { op: 'release' }, ...(op.op === 'acquire' ? { failed: result } : {}) };
      return proceed(talk, release, recipe.begin(talk.own, contextOf(talk, release, clock)), clock, commands);
    }
    let state: Talk<S> = { ...(isUnknown ? unsure(talk) : talk), call: null };
    if (op.op === 'acquire' && result.ok) state = keepAlive(state, op, commands);
    if (call.failed || (op.op === 'acquire' && !result.ok)) state = letGo(state, commands);
    return { state, commands, result: call.failed ?? result };
  };

  const unsure = (talk: Talk<S>): Talk<S> => (kept ? { ...talk, unsure: true } : talk);

  /** The client no longer wants the lock. A session that is kept goes on. */
  const letGo = (talk: Talk<S>, commands: Command[]): Talk<S> => {
    if (!kept) return stopRenewing(talk, commands);
    if (recipe.onAlarm) commands.push({ do: 'cancelTimer', key: ALARM });
    return talk;
  };

  /**
   * The process lives on, and so does its session. That matters only if the session may still have a lock. Otherwise the session
   * ends here, so that the run ends too.
   */
  const finish = (state: Json, holds: boolean): Reaction => {
    const talk = state as Talk<S> | null;
    if (talk === null || talk.own === null) return { state: null, commands: [] };
    if (talk.unsure && !holds && talk.renewing !== null) return { state: talk, commands: [] };
    // Other threads may still need a shared session, and a session without heartbeats expires.
    const ends = options.session === 'per-client' && talk.renewing !== null;
    const commands = (ends ? (recipe.endSession?.(talk.own) ?? []) : []).map((ask) => send(ask, null));
    stopRenewing(talk, commands);
    return { state: null, commands };
  };

  const keepAlive = (talk: Talk<S>, op: LockOp | DataOp, commands: Command[]): Talk<S> => {
    if (op.op !== 'acquire' || op.renew === undefined || talk.renewing !== null) return talk;
    commands.push(timer(RENEW, op.renew));
    return { ...talk, renewing: op.renew };
  };

  const stopRenewing = (talk: Talk<S>, commands: Command[]): Talk<S> => {
    if (recipe.onAlarm) commands.push({ do: 'cancelTimer', key: ALARM });
    if (talk.renewing === null) return talk;
    commands.push({ do: 'cancelTimer', key: RENEW });
    return { ...talk, renewing: null, renewal: null };
  };

  const renew = (talk: Talk<S>, clock: LocalClock): Reply => {
    if (talk.renewing === null || talk.own === null || !recipe.renewalRequests) return { state: talk, commands: [] };
    const late = talk.renewal === null ? talk.late : (talk.late + 1) % TAGS;
    const tag = `${talk.unique}+${late === 0 ? '' : ` ${late}`}`;
    const asks = recipe.renewalRequests(talk.own, talk.ttl, talk.unique, clock);
    const commands = [...asks.map((ask) => send(ask, tag)), timer(RENEW, talk.renewing)];
    const renewal = { tag, sentAt: clock.monotonic, from: asks.map(({ to }) => to) };
    return { state: { ...talk, late, renewal: asks.length === 0 ? null : renewal }, commands };
  };

  const learn = (talk: Talk<S>, said: Update<S>): Reply => {
    const commands: Command[] = [];
    if (said.alarm !== undefined) commands.push(alarmIn(said.alarm));
    const known: Talk<S> = { ...talk, own: said.own };
    const state = said.news?.kind === 'lost' ? stopRenewing(known, commands) : known;
    return said.news ? { state, commands, news: said.news } : { state, commands };
  };

  const handleUnsolicited = (talk: Talk<S>, clock: LocalClock, said: Next<S> | Update<S>): Reply => {
    if (!('do' in said)) return learn(talk, said);
    if (talk.call === null) throw new Error('a recipe went on with an operation that never began');
    return proceed(talk, talk.call, said, clock, []);
  };

  /** `own` is what the acquisition knows of a session; `earlier` is the conversation that goes on with it. */
  const acquire = (own: S | null, earlier: Talk<S> | null, op: Acquire, clock: LocalClock, unique: string): Reply => {
    const call = callOf(op, clock);
    const fresh: Talk<S> = { own, unique, call, late: 0, ttl: op.ttl, renewing: null, renewal: null };
    const talk: Talk<S> = earlier ? { ...earlier, own, unique, call } : fresh;
    const commands = recipe.onPatienceOver && op.patience < FOREVER ? [timer(PATIENCE, op.patience)] : [];
    return proceed(talk, call, recipe.begin(own, contextOf(talk, call, clock)), clock, commands);
  };

  const carriedOver = (talk: Talk<S> | null, op: Acquire): S | null =>
    talk?.own ? (recipe.carryOver?.(talk.own, op) ?? null) : null;

  const callBeside = (first: Json, op: Acquire, clock: LocalClock, unique: string): Reply =>
    acquire(carriedOver(first as Talk<S>, op), null, op, clock, unique);

  return {
    ...(kept ? { finish } : {}),
    ...(recipe.keeps ? { keeps: true } : {}),
    ...(kept || recipe.sharesConnection ? { callBeside } : {}),

    call(state, op, clock, unique) {
      const before = state as Talk<S> | null;
      if (op.op === 'acquire') {
        const earlier = kept ? before : null;
        return acquire(carriedOver(earlier, op), earlier, op, clock, unique);
      }
      const call = callOf(op, clock);
      const commands: Command[] = [];
      // With a solution that needs no lock, the client reads and writes without an acquisition.
      const known: Talk<S> = before ?? { own: null, unique, call, late: 0, ttl: 0, renewing: null, renewal: null };
      // Renewals stop before the release, so that no renewal takes the lock again.
      const talk = op.op === 'release' ? letGo(known, commands) : known;
      const ready = op.op === 'extend' ? { ...talk, ttl: op.ttl } : talk;
      return proceed(ready, call, recipe.begin(talk.own, contextOf(ready, call, clock)), clock, commands);
    },

    on(state, input, clock) {
      const talk = state as Talk<S> | null;
      if (talk === null) return { state: talk, commands: [] };
      const { call, own } = talk;
      const context = call && contextOf(talk, call, clock);
      const unchanged: Reply = { state: talk, commands: [] };
      switch (input.kind) {
        case 'message': {
          const { tag, ...body } = input.body as Envelope & { readonly [key: string]: Json };
          const message = body as Json as B;
          if (own === null) return unchanged;
          if (call && context && tag === call.tag) {
            return proceed(talk, call, recipe.onAnswer(own, message, input.from, context), clock, []);
          }
          if (
            talk.renewal &&
            tag === talk.renewal.tag &&
            talk.renewal.from.includes(input.from) &&
            recipe.onRenewalAnswer
          ) {
            const from = talk.renewal.from.filter((id) => id !== input.from);
            const settled: Talk<S> = { ...talk, renewal: from.length === 0 ? null : { ...talk.renewal, from } };
            const renewal = { sentAt: talk.renewal.sentAt, ttl: talk.ttl, clock };
            return handleUnsolicited(
              settled,
              clock,
              recipe.onRenewalAnswer(own, message, input.from, renewal, context),
            );
          }
          if (tag === null && recipe.onMessage)
            return handleUnsolicited(talk, clock, recipe.onMessage(own, message, input.from, context));
          return unchanged;
        }
        case 'closed': {
          if (own === null || !recipe.onClosed) return unchanged;
          const next = recipe.onClosed(own, input.from, context);
          const asksAgain = 'do' in next && (next.do === 'ask' || next.do === 'again');
          return handleUnsolicited(asksAgain ? { ...talk, late: (talk.late + 1) % TAGS } : talk, clock, next);
        }
        case 'timer':
          break;
        default:
          return unchanged;
      }
      if (input.key === RENEW) return renew(talk, clock);
      if (input.key === ALARM && recipe.onAlarm && own !== null)
        return handleUnsolicited(talk, clock, recipe.onAlarm(own, context));
      if (!call || !context) return unchanged;
      if (input.key === AGAIN) return proceed(talk, call, recipe.begin(own, context), clock, []);
      if (input.key === PATIENCE && recipe.onPatienceOver && own !== null) {
        return proceed(talk, call, recipe.onPatienceOver(own, context), clock, []);
      }
      if (input.key !== ANSWER || own === null) return unchanged;
      // The server may or may not have got the request, so the operation is in doubt.
      const doubtful: Call = { ...call, inDoubt: true };
      const late: Talk<S> = { ...unsure(talk), late: (talk.late + 1) % TAGS, call: doubtful };
      const next: Next<S> = recipe.onNoAnswer?.(own, contextOf(late, doubtful, clock)) ?? inDoubt(own, call.op);
      return proceed(late, doubtful, next, clock, []);
    },
  };
}

type Reply = LockReaction<Json>;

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
