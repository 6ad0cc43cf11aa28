// A Consul lock: a session with a TTL, and a key that names the session that holds it. Sources:
// agent/consul/session_ttl.go, kvs_endpoint.go, state/kvs.go and api/lock.go.
// When a session expires, its keys stay blocked for `lockDelay` (15 s by default in Consul). A release frees a key at
// once. Consul promises only that a session lives as long as its TTL, so a client counts on no more. The server ends it
// two TTLs after its last renewal, and here up to `sweep` later. The library renews after half a TTL. A new
// leader starts the timers again. Each server keeps the lock-delays in memory, so an election does not lose them, but a
// restart of all servers does. The token is the key's LockIndex. A client reads it with the acquisition or later; then
// it must also compare the session, or it may read the next holder's. Deleting the key would reset the LockIndex.
// The holder watches its key with a blocking query. Here that is one message: the key has changed. A holder that is cut
// off hears nothing, so it keeps believing; in reality an error of the query may tell it.
// A session that already has a key acquires it again. So two threads with one session (`session: 'shared'`) both get
// the lock. Left out, because no claim depends on them: health checks, Behavior=delete, blocking queries of waiting
// clients (they poll), and the quorum (servers/replicated.ts).
import {
  type Ask,
  conversation,
  IN_DOUBT,
  LOST,
  type Next,
  type Recipe,
  type RecipeContext,
} from '../client/conversation.ts';
import { keepsSession, SHARED_SESSION } from '../model/options.ts';
import { deadline, instantOf, isOver, later } from '../model/time.ts';
import { replicated } from '../servers/replicated.ts';
import type {
  Actor,
  Backend,
  BackendOptions,
  Command,
  Deadline,
  Fence,
  LocalClock,
  LockResult,
  Ms,
  NodeId,
  Phrase,
  Reaction,
} from '../types/index.ts';

const CONSUL: NodeId = 'consul';
/** SessionTTLMultiplier in Consul's source. */
const TTL_MULTIPLIER = 2;

export type ConsulRequest = { readonly tag: string | null; readonly session: string } & (
  | { readonly put: 'session/create'; readonly ttl: Ms; readonly lockDelay: Ms }
  | { readonly put: 'session/renew' | 'session/destroy' }
  | { readonly put: 'acquire' | 'release'; readonly key: string }
);
export type ConsulReply =
  | { readonly says: 'created' | 'renewed' | 'released' | 'false' | 'no such session' }
  | { readonly says: 'acquired'; readonly lockIndex: Fence }
  /** The result of the holder's blocking query. */
  | { readonly says: 'key changed'; readonly session: string };

// ---- the servers ----------------------------------------------------------------------------------------------------

/** `until` is the earliest time at which the session can expire, by the leader's monotonic clock. */
type Session = { readonly client: NodeId; readonly ttl: Ms; readonly lockDelay: Ms; readonly until: Deadline };
type Key = { readonly session: string | null; readonly lockIndex: Fence };
type Cluster = {
  readonly sessions: { readonly [id: string]: Session };
  readonly keys: { readonly [key: string]: Key };
  /** Keys that are blocked by a lock-delay, and until when. */
  readonly delays: { readonly [key: string]: Deadline };
};

const EMPTY: Cluster = { sessions: {}, keys: {}, delays: {} };

function cluster({ sweep, election }: BackendOptions): Actor {
  const timer = (id: string, life: Ms): Command => ({
    do: 'setTimer',
    key: `session ${id}`,
    after: [life, life + sweep],
  });

  /** Starts the TTL of a session again, and so the leases of its keys. */
  const refresh = (state: Cluster, id: string, session: Session, clock: LocalClock): Reaction<Cluster> => {
    const life = TTL_MULTIPLIER * session.ttl;
    const renewed: Session = { ...session, until: deadline(later(clock.monotonic, life)) };
    const after = { ...state, sessions: { ...state.sessions, [id]: renewed } };
    return {
      state: after,
      commands: [timer(id, life), ...keysOf(after, id).map((key) => granted(after, key, clock))],
    };
  };

  const serve = (state: Cluster, from: NodeId, request: ConsulRequest, clock: LocalClock): Reaction<Cluster> => {
    const { tag, session: id } = request;
    const session = state.sessions[id];
    const answer = (
      after: Cluster,
      name: Phrase,
      body: ConsulReply,
      before: readonly Command[] = [],
    ): Reaction<Cluster> => ({
      state: after,
      commands: tag === null ? before : [...before, { do: 'send', to: from, name, body: { tag, ...body } }],
    });
    switch (request.put) {
      case 'session/create': {
        const { ttl, lockDelay } = request;
        const made = refresh(state, id, { client: from, ttl, lockDelay, until: deadline(clock.monotonic) }, clock);
        return answer(made.state, `session ${id}`, { says: 'created' }, made.commands);
      }
      case 'session/renew': {
        if (!session) return answer(state, '404', { says: 'no such session' });
        const renewed = refresh(state, id, session, clock);
        return answer(renewed.state, '200', { says: 'renewed' }, renewed.commands);
      }
      case 'session/destroy': {
        const gone = invalidate(state, id, from, clock);
        return answer(gone.state, 'true', { says: 'released' }, gone.commands);
      }
      case 'acquire': {
        const { key } = request;
        const delay = state.delays[key];
        // The leader checks the delay first, by its own clock.
        if (delay && !isOver(delay, clock.monotonic)) return answer(state, 'false', { says: 'false' });
        if (!session) return answer(state, 'invalid session', { says: 'no such session' });
        const before = state.keys[key];
        if (before && before.session !== null && before.session !== id)
          return answer(state, 'false', { says: 'false' });
        // If the same session asks again, nothing changes, so a lost answer does no harm (F7).
        const lockIndex = before?.session === id ? before.lockIndex : (before?.lockIndex ?? 0) + 1;
        const { [key]: _over, ...delays } = state.delays;
        const after = { ...state, keys: { ...state.keys, [key]: { session: id, lockIndex } }, delays };
        const name: Phrase = (wording) => `true LockIndex ${wording.token(lockIndex)}`;
        return answer(after, name, { says: 'acquired', lockIndex }, [granted(after, key, clock)]);
      }
      case 'release': {
        const { key } = request;
        if (state.keys[key]?.session !== id) return answer(state, 'false', { says: 'false' });
        const after = { ...state, keys: { ...state.keys, [key]: { ...(state.keys[key] as Key), session: null } } };
        return answer(after, 'true', { says: 'released' }, [freed(state, key, from)]);
      }
    }
  };

  return replicated<Cluster, ConsulRequest>(
    {
      empty: EMPTY,
      serve,
      timer: (state, key, clock) => invalidate(state, key.replace('session ', ''), null, clock),
      // The operator destroys the holder's session, so the lock-delay applies.
      remove(state, clock) {
        let done: Reaction<Cluster> = { state, commands: [] };
        for (const { session } of Object.values(state.keys)) {
          const next = invalidate(done.state, session ?? '', null, clock);
          done = { state: next.state, commands: [...done.commands, ...next.commands] };
        }
        return done;
      },
      timers: (state) => Object.keys(state.sessions).map((id) => `session ${id}`),
      lead(state, why, clock) {
        let done: Reaction<Cluster> = { state: why === 'restarted' ? { ...state, delays: {} } : state, commands: [] };
        for (const [id, session] of Object.entries(state.sessions)) {
          const next = refresh(done.state, id, session, clock);
          done = { state: next.state, commands: [...done.commands, ...next.commands] };
        }
        return done;
      },
    },
    election,
  );
}

/** Ends a session. Its keys are free after the lock-delay. `by` is null if the session has expired. */
function invalidate(state: Cluster, id: string, by: NodeId | null, clock: LocalClock): Reaction<Cluster> {
  const session = state.sessions[id];
  if (!session) return { state, commands: [] };
  const held = keysOf(state, id);
  const { [id]: _gone, ...sessions } = state.sessions;
  let { keys, delays } = state;
  for (const key of held) {
    keys = { ...keys, [key]: { ...(keys[key] as Key), session: null } };
    if (session.lockDelay > 0) delays = { ...delays, [key]: deadline(later(clock.monotonic, session.lockDelay)) };
  }
  const body = { tag: null, says: 'key changed', session: id };
  return {
    state: { sessions, keys, delays },
    commands: [
      { do: 'cancelTimer', key: `session ${id}` },
      ...held.map((key) => freed(state, key, by)),
      // Tell the client, unless it ended the session itself.
      ...(by === null ? held : []).map(
        (key): Command => ({ do: 'send', to: session.client, name: `kv/${key} changed`, body }),
      ),
    ],
  };
}

function keysOf(state: Cluster, id: string): readonly string[] {
  return Object.keys(state.keys).filter((key) => state.keys[key]?.session === id);
}

function granted(state: Cluster, key: string, { monotonic, wall }: LocalClock): Command {
  const { session, lockIndex: fence } = state.keys[key] as Key;
  const { client: who, until } = state.sessions[session as string] as Session;
  const byWall = later(instantOf(until), wall.$at - monotonic.$at);
  return { do: 'note', event: { kind: 'granted', server: CONSUL, key, who, fence, until: byWall } };
}

function freed(state: Cluster, key: string, by: NodeId | null): Command {
  const { session, lockIndex: fence } = state.keys[key] as Key;
  const { client: whose } = state.sessions[session as string] as Session;
  const rightful = by === null || by === whose;
  return { do: 'note', event: { kind: 'freed', server: CONSUL, key, whose, fence, by, rightful } };
}

// ---- the client -----------------------------------------------------------------------------------------------------

type Own = {
  readonly key: string;
  readonly renews: boolean;
  /** The client's session; null if it must create one. */
  readonly session: string | null;
  /** The number of sessions that the client has created. */
  readonly made: number;
  readonly ttl: Ms;
  /** How long the client counts on its session, measured from the last request that renewed it. */
  readonly until: Deadline;
  readonly held: boolean;
};

function recipe(options: BackendOptions): Recipe<Own, ConsulReply> {
  const { lockDelay, onTimeout } = options;
  const kept = keepsSession(options);
  const farewellOf = (own: Own): readonly Ask[] => (kept ? [] : [putSession('destroy', own)]);
  const create = (own: Own, unique: string): Next<Own> => {
    const made = own.made + 1;
    const first = options.session === 'shared' ? SHARED_SESSION : unique;
    const session = made === 1 ? first : `${first}:${made}`;
    const body = { put: 'session/create', session, ttl: own.ttl, lockDelay };
    const name = `PUT session/create ttl ${own.ttl}`;
    const asks = [{ to: CONSUL, name, body }];
    return { do: 'ask', own: { ...own, session, made }, step: `create ${made}`, asks, newSession: true };
  };
  const acquire = (own: Own, rest: Partial<Next<Own>> = {}): Next<Own> =>
    ({ ...rest, do: 'ask', own, step: 'acquire', asks: [putKey('acquire', own)] }) as Next<Own>;
  const again = (own: Own): Next<Own> => ({ do: 'again', own, farewell: farewellOf(own) });
  const aliveSince = (own: Own, { sentAt }: Pick<RecipeContext, 'sentAt'>): Own => ({
    ...own,
    until: deadline(later(sentAt, own.ttl)),
  });

  return {
    begin(own, { op, unique, clock }) {
      if (op.op === 'acquire') {
        const { key, ttl, renew } = op;
        const until = deadline(clock.monotonic);
        if (own === null) {
          return create({ key, renews: renew !== undefined, session: null, made: 0, ttl, until, held: false }, unique);
        }
        if (own.session === null) return create(own, unique);
        // Without renewals the session may be almost over, so renew it before the next attempt.
        return own.renews
          ? acquire(own, kept ? { keepAlive: true } : {})
          : { do: 'ask', own, step: 'renew', asks: [putSession('renew', own)] };
      }
      if (own === null) throw new Error(`Consul cannot ${op.op} before it is asked for a lock`);
      if (op.op === 'release') {
        // A client that cleans up may have learned that its session has ended.
        if (own.session === null) return { do: 'end', own, result: LOST };
        return { do: 'ask', own: kept ? { ...own, held: false } : own, asks: [putKey('release', own)] };
      }
      return { do: 'ask', own, asks: [putSession('renew', own)] };
    },

    carryOver: (own, { key, renew }) => ({ ...own, key, renews: renew !== undefined, held: false }),

    endSession: (own) => (own.session === null ? [] : [putSession('destroy', own)]),

    onAnswer(own, answer, _from, context) {
      const { op, unique } = context;
      if (op.op === 'release') {
        const result: LockResult = answer.says === 'released' ? { ok: true, fence: 0, validUntil: null } : LOST;
        return { do: 'end', own, result, tell: farewellOf(own) };
      }
      if (op.op === 'extend') {
        if (answer.says !== 'renewed') return { do: 'end', own, result: LOST };
        const renewed = aliveSince(own, context);
        return { do: 'end', own: renewed, result: { ok: true, fence: 0, validUntil: instantOf(renewed.until) } };
      }
      // Meanwhile the client has learned that its session has ended.
      if (own.session === null && answer.says !== 'false') return create(own, unique);
      switch (answer.says) {
        case 'created':
          return acquire(aliveSince(own, context), { keepAlive: true });
        case 'renewed':
          return acquire(aliveSince(own, context));
        case 'acquired': {
          const result: LockResult = { ok: true, fence: answer.lockIndex, validUntil: instantOf(own.until) };
          return { do: 'end', own: { ...own, held: true }, result };
        }
        case 'no such session':
          return create(own, unique);
        default:
          return again(own);
      }
    },

    onNoAnswer(own, { op }) {
      if (op.op !== 'acquire') return { do: 'end', own, result: IN_DOUBT };
      const farewell = farewellOf(own);
      if (onTimeout === 'give-up') return { do: 'end', own, result: IN_DOUBT, tell: farewell };
      return { do: 'again', after: 0, own, farewell, refused: IN_DOUBT };
    },

    onMessage(own, answer) {
      if (answer.says !== 'key changed' || answer.session !== own.session || !own.held) return { own };
      return { own: { ...own, held: false }, news: { kind: 'lost' } };
    },

    renewalRequests: (own) => (own.session === null ? [] : [putSession('renew', own)]),

    onRenewalAnswer(own, answer, _from, { sentAt }) {
      if (answer.says !== 'renewed') {
        return own.held ? { own: { ...own, held: false }, news: { kind: 'lost' } } : { own: { ...own, session: null } };
      }
      const alive = aliveSince(own, { sentAt });
      return own.held ? { own: alive, news: { kind: 'renewed', validUntil: instantOf(alive.until) } } : { own: alive };
    },
  };
}

function putSession(what: 'renew' | 'destroy', { session }: Own): Ask {
  return { to: CONSUL, name: `PUT session/${what}/${session}`, body: { put: `session/${what}`, session } };
}

function putKey(what: 'acquire' | 'release', { key, session }: Own): Ask {
  return { to: CONSUL, name: `PUT kv/${key}?${what}=${session}`, body: { put: what, key, session } };
}

export const consul: Backend = {
  id: 'consul',
  title: 'Consul session lock',
  knobs: ['election', 'guaranteedDelete', 'lockDelay', 'session', 'sweep'],
  defaults: { lockDelay: 15 },
  tokens: () => 'rising',
  expires: () => true,
  heartbeatsPerTtl: 2,
  ttlsUntilExpiry: TTL_MULTIPLIER,
  removals: ['break'],
  endsWith: () => 'session',
  failover: () => ({ [CONSUL]: CONSUL }),
  problems: ({ release }) =>
    release === 'delete' ? ['Consul releases a key for the session that holds it, not by its name'] : [],
  servers: (options) => ({ [CONSUL]: cluster(options) }),
  client: (options) => conversation(recipe(options), options),
};
