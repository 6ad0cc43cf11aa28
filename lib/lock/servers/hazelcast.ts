// A group of Hazelcast's CP Subsystem with its sessions and locks, for FencedLock (backends/hazelcast.ts). The leader
// times the sessions by its wall clock. It looks for expired ones once a second, so it may notice an end up to `sweep`
// late. `lock` and `unlock` count as heartbeats. A new leader adds one heartbeat period to each session.
// `durable` is CP persistence. Without it, a restart of the whole group loses all locks and tokens. A session that its
// client keeps (the option `session`) may lock again what it holds, and must then unlock it as often. Left out: the
// Raft log. A real token is the index of the call in that log, so the numbers have gaps.
import { keepsSession } from '../model/options.ts';
import { deadline, instantOf, isOver, later, latest } from '../model/time.ts';
import type {
  Actor,
  BackendOptions,
  Command,
  Deadline,
  Fence,
  Instant,
  LocalClock,
  Ms,
  NodeId,
  Phrase,
  Reaction,
} from '../types/index.ts';
import { replicated } from './replicated.ts';

export const GROUP: NodeId = 'hazelcast';

export type HazelcastRequest = { readonly tag: string | null; readonly session: string } & (
  | { readonly call: 'createSession'; readonly ttl: Ms; readonly heartbeat: Ms }
  | { readonly call: 'heartbeat' }
  | { readonly call: 'lock'; readonly key: string; readonly uid: string; readonly wait: Ms }
  | { readonly call: 'unlock'; readonly key: string }
);
/** Fence 0: the client did not get the lock in time. */
export type HazelcastReply =
  { readonly says: 'done' | 'session expired' | 'not owner' } | { readonly says: 'fence'; readonly fence: Fence };

/** `until` is a time on the leader's wall clock. */
type Session = { readonly client: NodeId; readonly ttl: Ms; readonly heartbeat: Ms; readonly until: Deadline };
type Caller = { readonly session: string; readonly uid: string };
/** A waiting call to lock(), with the tag of its latest try. */
type Waiting = Caller & { readonly tag: string | null };
type Lock = {
  /** `again` counts the further times that the owner has locked it. */
  readonly owner: (Caller & { readonly fence: Fence; readonly again?: number }) | null;
  readonly queue: readonly Waiting[];
  readonly fence: Fence;
};
type Group = {
  readonly sessions: { readonly [id: string]: Session };
  readonly locks: { readonly [key: string]: Lock };
};

const EMPTY: Group = { sessions: {}, locks: {} };
const FREE: Lock = { owner: null, queue: [], fence: 0 };

/** The state and the commands while the group handles one request. */
type Draft = { state: Group; readonly commands: Command[] };

export function hazelcastGroup(options: BackendOptions): Actor {
  const { sweep, election, durable } = options;
  const kept = keepsSession(options);
  /** The session has no lock and waits for none. */
  const idle = (draft: Draft, id: string) => kept || forget(draft, id);

  const look = (draft: Draft, id: string, { until }: Session, { wall }: LocalClock) => {
    const left = Math.max(0, instantOf(until).$at - wall.$at);
    draft.commands.push({ do: 'setTimer', key: `session ${id}`, after: [left, left + sweep] });
  };

  const setUntil = (draft: Draft, id: string, session: Session, until: Instant, clock: LocalClock) => {
    const living: Session = { ...session, until: deadline(until) };
    draft.state = { ...draft.state, sessions: { ...draft.state.sessions, [id]: living } };
    look(draft, id, living, clock);
    for (const [key, { owner }] of Object.entries(draft.state.locks)) if (owner?.session === id) granted(draft, key);
  };

  const serve = (state: Group, from: NodeId, request: HazelcastRequest, clock: LocalClock): Reaction<Group> => {
    const draft: Draft = { state, commands: [] };
    // By now the regular check has found these expired sessions.
    for (const [id, { until }] of Object.entries(state.sessions)) {
      if (isOver(deadline(later(instantOf(until), sweep)), clock.wall)) close(draft, id);
    }
    const { tag, session: id } = request;
    const session = draft.state.sessions[id];
    const answer = (name: Phrase, body: HazelcastReply) => {
      if (tag !== null) draft.commands.push({ do: 'send', to: from, name, body: { tag, ...body } });
      return draft;
    };
    if (request.call === 'createSession') {
      const { ttl, heartbeat } = request;
      const fresh: Session = { client: from, ttl, heartbeat, until: deadline(clock.wall) };
      setUntil(draft, id, fresh, later(clock.wall, ttl), clock);
      return answer(`session ${id}`, { says: 'done' });
    }
    if (!session) return answer('SessionExpired', { says: 'session expired' });
    // A heartbeat never shortens a session, also after an election or after the clock has been set back.
    setUntil(draft, id, session, latest(instantOf(session.until), later(clock.wall, session.ttl)), clock);
    switch (request.call) {
      case 'heartbeat':
        return answer('OK', { says: 'done' });
      case 'lock': {
        const { key, uid, wait } = request;
        const lock = draft.state.locks[key] ?? FREE;
        // The client repeats a call because the answer was lost; nothing changes (F7).
        if (lock.owner?.uid === uid)
          return answer(fenceName(lock.owner.fence), { says: 'fence', fence: lock.owner.fence });
        if (lock.owner?.session === id) {
          const { fence, again = 0 } = lock.owner;
          setLock(draft, key, { ...lock, owner: { ...lock.owner, uid, again: again + 1 } });
          return answer(fenceName(fence), { says: 'fence', fence });
        }
        const waiting = lock.queue.some((one) => one.uid === uid);
        if (lock.owner !== null && wait === 0 && !waiting) {
          idle(draft, id);
          return answer('fence 0', { says: 'fence', fence: 0 });
        }
        const mine: Waiting = { session: id, uid, tag };
        const queue = waiting ? lock.queue.map((one) => (one.uid === uid ? mine : one)) : [...lock.queue, mine];
        setLock(draft, key, { ...lock, queue });
        if (lock.owner === null) next(draft, key);
        else if (!waiting) draft.commands.push({ do: 'setTimer', key: `wait ${uid}`, after: [wait, wait] });
        return draft;
      }
      case 'unlock': {
        const { key } = request;
        const lock = draft.state.locks[key] ?? FREE;
        if (lock.owner?.session !== id) {
          // A new call of a thread cancels the one that still waits.
          for (const { session, uid } of lock.queue) if (session === id) giveUp(draft, uid);
          return answer('not owner', { says: 'not owner' });
        }
        answer('unlocked', { says: 'done' });
        if (lock.owner.again) setLock(draft, key, { ...lock, owner: { ...lock.owner, again: lock.owner.again - 1 } });
        else free(draft, key, from);
        idle(draft, id);
        return draft;
      }
    }
  };

  return replicated<Group, HazelcastRequest>(
    {
      empty: EMPTY,
      serve,
      timer(state, key, clock) {
        const draft: Draft = { state, commands: [] };
        const id = key.slice(key.indexOf(' ') + 1);
        if (key.startsWith('wait')) {
          for (const session of giveUp(draft, id)) idle(draft, session);
        } else {
          const session = state.sessions[id];
          // If the clock has been set back, the session lasts longer.
          if (session && !isOver(session.until, clock.wall)) look(draft, id, session, clock);
          else close(draft, id);
        }
        return draft;
      },
      // forceCloseSession
      remove(state) {
        const draft: Draft = { state, commands: [] };
        for (const { owner } of Object.values(state.locks)) if (owner) close(draft, owner.session);
        return draft;
      },
      timers: (state) => Object.keys(state.sessions).map((id) => `session ${id}`),
      lead(state, why, clock) {
        const draft: Draft = { state: why === 'restarted' && !durable ? EMPTY : state, commands: [] };
        for (const [id, session] of Object.entries(draft.state.sessions)) {
          setUntil(draft, id, session, later(instantOf(session.until), session.heartbeat), clock);
        }
        return draft;
      },
    },
    election,
  );
}

function setLock(draft: Draft, key: string, lock: Lock): void {
  draft.state = { ...draft.state, locks: { ...draft.state.locks, [key]: lock } };
}

/** Gives the lock to the first client in the queue. */
function next(draft: Draft, key: string): void {
  const lock = draft.state.locks[key] as Lock;
  const [first, ...queue] = lock.queue;
  if (!first) return;
  const { session, uid, tag } = first;
  const fence = lock.fence + 1;
  setLock(draft, key, { owner: { session, uid, fence }, queue, fence });
  granted(draft, key);
  draft.commands.push({ do: 'cancelTimer', key: `wait ${uid}` });
  reply(draft, session, tag, fenceName(fence), { says: 'fence', fence });
}

function free(draft: Draft, key: string, by: NodeId | null): void {
  const lock = draft.state.locks[key] as Lock;
  const { owner } = lock;
  if (owner === null) return;
  const whose = draft.state.sessions[owner.session]?.client as NodeId;
  const { fence } = owner;
  draft.commands.push({ do: 'note', event: { kind: 'freed', server: GROUP, key, whose, fence, by, rightful: true } });
  setLock(draft, key, { ...lock, owner: null });
  next(draft, key);
}

/** Ends an expired session: its calls fail, and its locks go to the next clients. */
function close(draft: Draft, id: string): void {
  for (const [key, lock] of Object.entries(draft.state.locks)) {
    for (const { session, uid, tag } of lock.queue) {
      if (session !== id) continue;
      draft.commands.push({ do: 'cancelTimer', key: `wait ${uid}` });
      reply(draft, id, tag, 'SessionExpired', { says: 'session expired' });
    }
    setLock(draft, key, { ...lock, queue: lock.queue.filter(({ session }) => session !== id) });
    if (lock.owner?.session === id) free(draft, key, null);
  }
  forget(draft, id);
}

/** Ends a call that waits. Returns its session, if there was such a call. */
function giveUp(draft: Draft, uid: string): readonly string[] {
  for (const [key, lock] of Object.entries(draft.state.locks)) {
    const waiting = lock.queue.find((one) => one.uid === uid);
    if (!waiting) continue;
    reply(draft, waiting.session, waiting.tag, 'fence 0', { says: 'fence', fence: 0 });
    setLock(draft, key, { ...lock, queue: lock.queue.filter((one) => one !== waiting) });
    draft.commands.push({ do: 'cancelTimer', key: `wait ${uid}` });
    return [waiting.session];
  }
  return [];
}

function forget(draft: Draft, id: string): void {
  const { [id]: _gone, ...sessions } = draft.state.sessions;
  draft.state = { ...draft.state, sessions };
  draft.commands.push({ do: 'cancelTimer', key: `session ${id}` });
}

function reply(draft: Draft, session: string, tag: string | null, name: Phrase, body: HazelcastReply): void {
  const client = draft.state.sessions[session]?.client;
  if (client !== undefined && tag !== null)
    draft.commands.push({ do: 'send', to: client, name, body: { tag, ...body } });
}

function granted(draft: Draft, key: string): void {
  const owner = draft.state.locks[key]?.owner;
  const session = owner && draft.state.sessions[owner.session];
  if (!owner || !session) return;
  const { client: who, until } = session;
  const { fence } = owner;
  draft.commands.push({
    do: 'note',
    event: { kind: 'granted', server: GROUP, key, who, fence, until: instantOf(until) },
  });
}

function fenceName(fence: Fence): Phrase {
  return ({ token }) => `fence ${token(fence)}`;
}
