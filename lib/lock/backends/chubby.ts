// Chubby. Source: Burrows, "The Chubby lock service" (OSDI 2006), sections 2.4 to 2.9. A session is a lease that
// KeepAlives renew. A lock belongs to a session, and its generation number is the fencing token (the paper calls it
// part of the sequencer). Real lengths: lease 12 s, grace period 45 s, elections 4 to 30 s.
// The client also times the lease, and subtracts `driftAllowance` in case the master's clock is fast. When its own
// lease runs out, the session is in jeopardy: the client stops using the lock and looks for a master for `grace`. A new
// master gives every session a whole lease again.
// If a session is lost, its locks stay blocked for `lockDelay`, which the client chooses, a minute at most. A release
// frees a lock at once, and also ends the session unless the client keeps it (the option `session`).
// Left out: a resource that checks a sequencer with Chubby (CheckSequencer), and so refuses an old holder before the
// next one's token arrives; here the resource compares with the highest token that it has seen. Also left out, because
// no claim depends on them: files, caches, shared locks, the order of waiting clients (they poll), KeepAlives that the
// master holds back (it answers at once), master epochs (requests to the old master wait for the new one), and the
// quorum (servers/replicated.ts).
import {
  type Ask,
  conversation,
  IN_DOUBT,
  LOST,
  type Next,
  type Recipe,
  type RecipeContext,
} from '../client/conversation.ts';
import { keepsSession } from '../model/options.ts';
import { deadline, instantOf, isOver, later } from '../model/time.ts';
import { replicated } from '../servers/replicated.ts';
import type {
  Actor,
  Backend,
  BackendOptions,
  Command,
  Deadline,
  Fence,
  Instant,
  LocalClock,
  LockResult,
  Ms,
  NodeId,
  Phrase,
  Reaction,
} from '../types/index.ts';

const CELL: NodeId = 'chubby';

export type ChubbyRequest = { readonly tag: string | null; readonly session: string } & (
  | { readonly call: 'CreateSession'; readonly lease: Ms }
  | { readonly call: 'KeepAlive' | 'EndSession' }
  | { readonly call: 'TryAcquire'; readonly key: string; readonly lockDelay: Ms }
  | { readonly call: 'Release'; readonly key: string }
);
export type ChubbyReply =
  | { readonly says: 'done' | 'held' | 'no such session' | 'not yours' }
  | { readonly says: 'acquired'; readonly generation: Fence };

// ---- the cell -------------------------------------------------------------------------------------------------------

/** `until` is a time on the master's monotonic clock. */
type Session = { readonly client: NodeId; readonly lease: Ms; readonly until: Deadline };
type Lock = {
  readonly session: string | null;
  readonly generation: Fence;
  readonly lockDelay: Ms;
  /** The end of the lock-delay, if the last holder's session was lost. */
  readonly freeFrom: Deadline | null;
};
type Cell = {
  readonly sessions: { readonly [id: string]: Session };
  readonly locks: { readonly [key: string]: Lock };
};

const NEW: Lock = { session: null, generation: 0, lockDelay: 0, freeFrom: null };

function cell(options: BackendOptions): Actor {
  const { sweep, election } = options;
  /** Gives a session and its locks a whole lease from now on. */
  const prolong = (state: Cell, id: string, session: Session, clock: LocalClock): Reaction<Cell> => {
    const { lease } = session;
    const living: Session = { ...session, until: deadline(later(clock.monotonic, lease)) };
    const after: Cell = { ...state, sessions: { ...state.sessions, [id]: living } };
    const held = keysOf(after, id).map((key) => granted(after, key, clock));
    return {
      state: after,
      commands: [{ do: 'setTimer', key: `session ${id}`, after: [lease, lease + sweep] }, ...held],
    };
  };

  const serve = (state: Cell, from: NodeId, request: ChubbyRequest, clock: LocalClock): Reaction<Cell> => {
    const { tag, session: id } = request;
    const session = state.sessions[id];
    const answer = (done: Reaction<Cell>, name: Phrase, body: ChubbyReply): Reaction<Cell> => {
      if (tag === null) return done;
      return {
        state: done.state,
        commands: [...done.commands, { do: 'send', to: from, name, body: { tag, ...body } }],
      };
    };
    const unchanged: Reaction<Cell> = { state, commands: [] };
    if (request.call === 'CreateSession') {
      const { lease } = request;
      const made = prolong(state, id, { client: from, lease, until: deadline(clock.monotonic) }, clock);
      return answer(made, `session ${id}`, { says: 'done' });
    }
    if (!session) return answer(unchanged, 'no such session', { says: 'no such session' });
    switch (request.call) {
      case 'KeepAlive':
        return answer(prolong(state, id, session, clock), `lease ${session.lease}`, { says: 'done' });
      case 'EndSession':
        return answer(expire(state, id, from, clock), 'ended', { says: 'done' });
      case 'TryAcquire': {
        const { key, lockDelay } = request;
        const lock = state.locks[key] ?? NEW;
        if (lock.session !== null && lock.session !== id) return answer(unchanged, 'held', { says: 'held' });
        if (lock.freeFrom !== null && !isOver(lock.freeFrom, clock.monotonic)) {
          return answer(unchanged, 'lock-delay', { says: 'held' });
        }
        const generation = lock.session === id ? lock.generation : lock.generation + 1;
        const mine: Lock = { session: id, generation, lockDelay, freeFrom: null };
        const after: Cell = { ...state, locks: { ...state.locks, [key]: mine } };
        const done = { state: after, commands: [granted(after, key, clock)] };
        return answer(done, (wording) => `acquired, generation ${wording.token(generation)}`, {
          says: 'acquired',
          generation,
        });
      }
      case 'Release': {
        const { key } = request;
        const lock = state.locks[key];
        if (lock?.session !== id) return answer(unchanged, 'not yours', { says: 'not yours' });
        const after: Cell = { ...state, locks: { ...state.locks, [key]: { ...lock, session: null } } };
        const ended = keepsSession(options) ? { state: after, commands: [] } : expire(after, id, from, clock);
        const commands: Command[] = [freed(state, key, from), ...ended.commands];
        return answer({ state: ended.state, commands }, 'released', { says: 'done' });
      }
    }
  };

  return replicated<Cell, ChubbyRequest>(
    {
      empty: { sessions: {}, locks: {} },
      serve,
      timer: (state, key, clock) => expire(state, key.replace('session ', ''), null, clock),
      timers: (state) => Object.keys(state.sessions).map((id) => `session ${id}`),
      lead(state, _why, clock) {
        let done: Reaction<Cell> = { state, commands: [] };
        for (const [id, session] of Object.entries(state.sessions)) {
          const next = prolong(done.state, id, session, clock);
          done = { state: next.state, commands: [...done.commands, ...next.commands] };
        }
        return done;
      },
    },
    election,
  );
}

/** Ends a session. Its client may still be at work, so its locks are free only after the lock-delay. */
function expire(state: Cell, id: string, by: NodeId | null, clock: LocalClock): Reaction<Cell> {
  const { [id]: _gone, ...sessions } = state.sessions;
  const commands: Command[] = [{ do: 'cancelTimer', key: `session ${id}` }];
  let { locks } = state;
  for (const key of keysOf(state, id)) {
    const lock = locks[key] as Lock;
    const freeFrom = lock.lockDelay > 0 ? deadline(later(clock.monotonic, lock.lockDelay)) : null;
    locks = { ...locks, [key]: { ...lock, session: null, freeFrom } };
    commands.push(freed(state, key, by));
  }
  return { state: { sessions, locks }, commands };
}

function keysOf(state: Cell, id: string): readonly string[] {
  return Object.keys(state.locks).filter((key) => state.locks[key]?.session === id);
}

function granted(state: Cell, key: string, { monotonic, wall }: LocalClock): Command {
  const { session, generation: fence } = state.locks[key] as Lock;
  const { client: who, until } = state.sessions[session as string] as Session;
  const byWall = later(instantOf(until), wall.$at - monotonic.$at);
  return { do: 'note', event: { kind: 'granted', server: CELL, key, who, fence, until: byWall } };
}

function freed(state: Cell, key: string, by: NodeId | null): Command {
  const { session, generation: fence } = state.locks[key] as Lock;
  const { client: whose } = state.sessions[session as string] as Session;
  const rightful = by === null || by === whose;
  return { do: 'note', event: { kind: 'freed', server: CELL, key, whose, fence, by, rightful } };
}

// ---- the client library ---------------------------------------------------------------------------------------------

type Own = {
  readonly key: string;
  readonly renews: boolean;
  /** The client's session; null if it must create one. */
  readonly session: string | null;
  /** The number of sessions that the client has created. */
  readonly made: number;
  readonly lease: Ms;
  /** The end of the lease by the client's clock. */
  readonly until: Deadline;
  readonly holds: boolean;
  readonly jeopardy: boolean;
};

function recipe(options: BackendOptions): Recipe<Own, ChubbyReply> {
  const { lockDelay, grace, driftAllowance, onTimeout } = options;
  const isKept = keepsSession(options);
  const create = (own: Own, { unique }: RecipeContext): Next<Own> => {
    const made = own.made + 1;
    const session = made === 1 ? unique : `${unique}:${made}`;
    const body = { call: 'CreateSession', session, lease: own.lease };
    const asks = [{ to: CELL, name: `CreateSession lease ${own.lease}`, body }];
    return { do: 'ask', own: { ...own, session, made }, step: `session ${made}`, asks, newSession: true };
  };
  const acquire = (own: Own): Next<Own> => {
    const body = { call: 'TryAcquire', key: own.key, session: own.session, lockDelay };
    return {
      do: 'ask',
      own,
      step: 'acquire',
      asks: [{ to: CELL, name: `TryAcquire ${own.key} by ${own.session}`, body }],
    };
  };
  const alive = (own: Own, sentAt: Instant): Own => {
    const counted = Math.max(0, own.lease - driftAllowance);
    return { ...own, until: deadline(later(sentAt, counted)), jeopardy: false };
  };
  /**
   * When a client that sends KeepAlives enters jeopardy. A client that sends none simply stops when its lease is over.
   */
  const doubtAt = ({ renews, until }: Own, clock: LocalClock): { readonly alarm?: Ms } =>
    renews ? { alarm: Math.max(0, instantOf(until).$at - clock.monotonic.$at) } : {};

  return {
    begin(own, context) {
      const { op, clock } = context;
      if (op.op === 'acquire') {
        const { key, ttl: lease, renew } = op;
        const none = { session: null, made: 0, until: deadline(clock.monotonic), holds: false, jeopardy: false };
        if (own === null) return create({ key, renews: renew !== undefined, lease, ...none }, context);
        if (own.session === null) return create(own, context);
        // Without KeepAlives the session may be almost over, so renew it before the next attempt.
        if (own.renews) return isKept ? { ...acquire(own), keepAlive: true } : acquire(own);
        return { do: 'ask', own, step: 'keep alive', asks: [call('KeepAlive', own)] };
      }
      if (own === null) throw new Error(`Chubby cannot ${op.op} before it is asked for a lock`);
      if (op.op === 'extend') return { do: 'ask', own, asks: [call('KeepAlive', own)] };
      const body = { call: 'Release', key: own.key, session: own.session };
      const asks = [{ to: CELL, name: `Release ${own.key} by ${own.session}`, body }];
      return { do: 'ask', own: isKept ? { ...own, holds: false } : own, asks };
    },

    carryOver: (own, { key, renew }) => ({ ...own, key, renews: renew !== undefined, holds: false, jeopardy: false }),

    endSession: (own) => (own.session === null ? [] : [call('EndSession', own)]),

    onAnswer(own, answer, _from, context) {
      const { op, sentAt, clock } = context;
      if (op.op === 'release') {
        const result: LockResult = answer.says === 'done' ? { ok: true, fence: 0, validUntil: null } : LOST;
        return { do: 'end', own, result };
      }
      if (op.op === 'extend') {
        if (answer.says !== 'done') return { do: 'end', own, result: LOST };
        const kept = alive(own, sentAt);
        const result: LockResult = { ok: true, fence: 0, validUntil: instantOf(kept.until) };
        return { do: 'end', own: kept, result, ...doubtAt(kept, clock) };
      }
      // Meanwhile the client has learned that its session has ended.
      if (own.session === null && answer.says !== 'held') return create(own, context);
      switch (answer.says) {
        case 'done':
          return { ...acquire(alive(own, sentAt)), keepAlive: true };
        case 'acquired': {
          const result: LockResult = { ok: true, fence: answer.generation, validUntil: instantOf(own.until) };
          return { do: 'end', own: { ...own, holds: true }, result, ...doubtAt(own, clock) };
        }
        case 'held':
          return { do: 'again', own, farewell: isKept ? [] : [call('EndSession', own)] };
        default:
          return create(own, context);
      }
    },

    onNoAnswer(own, { op }) {
      if (op.op !== 'acquire' || onTimeout === 'give-up') return { do: 'end', own, result: IN_DOUBT };
      return { do: 'again', after: 0, own, refused: IN_DOUBT };
    },

    renewalRequests: (own) => (own.session === null ? [] : [call('KeepAlive', own)]),

    onRenewalAnswer(own, answer, _from, { sentAt, clock }) {
      if (answer.says !== 'done') {
        return own.holds
          ? { own: { ...own, holds: false }, news: { kind: 'lost' } }
          : { own: { ...own, session: null } };
      }
      const kept = alive(own, sentAt);
      if (!own.holds) return { own: kept };
      // An answer that took longer than the lease says nothing about the present.
      if (isOver(kept.until, clock.monotonic)) return { own };
      return { own: kept, news: { kind: 'renewed', validUntil: instantOf(kept.until) }, ...doubtAt(kept, clock) };
    },

    onAlarm(own) {
      if (own.jeopardy || grace === 0) return { own: { ...own, holds: false }, news: { kind: 'lost' } };
      return { own: { ...own, jeopardy: true }, news: { kind: 'jeopardy' }, alarm: grace };
    },
  };
}

function call(name: 'KeepAlive' | 'EndSession', { session }: Own): Ask {
  return { to: CELL, name: `${name} ${session}`, body: { call: name, session } };
}

export const chubby: Backend = {
  id: 'chubby',
  title: 'Chubby',
  knobs: ['driftAllowance', 'election', 'grace', 'guaranteedDelete', 'lockDelay', 'session', 'sweep'],
  defaults: { lockDelay: 15, grace: 45, election: 6 },
  tokens: () => 'rising',
  expires: () => true,
  heartbeatsPerTtl: 3,
  endsWith: () => 'session',
  failover: () => ({ [CELL]: CELL }),
  problems: ({ release, session }) => [
    ...(release === 'delete' ? ['Chubby releases a lock for the session that holds it'] : []),
    ...(session === 'shared'
      ? ['the simulated Chubby has no threads that share a session; use session=per-client']
      : []),
  ],
  servers: (options) => ({ [CELL]: cell(options) }),
  client: (options) => conversation(recipe(options), options),
};
