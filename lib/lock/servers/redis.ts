// A Redis server: one keyspace, one command at a time, keys that expire. Source: redis.io, "Commands". A test compares
// its answers with those of a real server (e2e/conformance/redis/redis.test.ts).
// Keys expire by the server's wall clock, because Redis stores a date, which stays valid on disk and in replicas. The
// server notices an expired key at the next access and tells no client. After a restart it has all keys (`durable`,
// which is `appendfsync always`) or none.
// One difference: in the real server, a key still exists in the very millisecond in which it expires. Eviction takes
// the lock and leaves the counter, as the `volatile` policies do. A lock without a TTL needs an `allkeys` policy. Left
// out: `appendfsync everysec`, an evicted counter, values that are not strings, and a fence counter that is not a
// number.
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import type { Actor, Command, Deadline, Fence, LocalClock, NodeId } from '../types/index.ts';
import type { Reply, Request } from './redis-commands.ts';

/** `lease` is only for events; a real server does not know it. */
type Entry = {
  readonly value: string;
  readonly until: Deadline | null;
  readonly lease: { readonly client: NodeId; readonly fence: Fence } | null;
};
export type Keyspace = { readonly [key: string]: Entry };

export const EMPTY: Keyspace = {};

/** `name` is the reply as people see it. */
type Executed = {
  readonly keys: Keyspace;
  readonly reply: Reply;
  readonly name: string;
  readonly notes: readonly Command[];
};

/** For events: the server's name, and how many such servers must grant a lock. */
export type Register = { readonly server: NodeId; readonly of?: number };

/** Executes one command or script. */
export function execute(
  register: Register,
  before: Keyspace,
  client: NodeId,
  request: Request,
  clock: LocalClock,
): Executed {
  const notes: Command[] = [];
  const keys = touched(request).reduce((sofar, key) => expire(register, sofar, key, clock, notes), before);
  const answer = (reply: Reply, name: string, after: Keyspace = keys): Executed => ({
    keys: after,
    reply,
    name,
    notes,
  });

  switch (request.command) {
    case 'set': {
      const { key, value, ttl, counter } = request;
      if (keys[key]) return answer(counter === null ? null : 0, 'nil');
      const count = counter === null ? ABSENT : increment(keys[counter]);
      const fence = Number(count.value);
      const until = deadline(later(clock.wall, ttl));
      const entry: Entry = { value, until, lease: { client, fence } };
      note(notes, granted(register, key, entry));
      if (counter === null) return answer('OK', 'OK', { ...keys, [key]: entry });
      // The counter always comes first, so that equal keyspaces have their keys in the same order.
      return answer(fence, `OK token ${fence}`, { ...keys, [counter]: count, [key]: entry });
    }
    case 'extend': {
      // IFEQ never creates a missing key, so it cannot revive a lease that has ended.
      const held = keys[request.key];
      if (held?.value !== request.value) return answer(null, 'nil');
      const entry: Entry = { ...held, until: deadline(later(clock.wall, request.ttl)) };
      note(notes, granted(register, request.key, entry));
      return answer('OK', 'OK', { ...keys, [request.key]: entry });
    }
    case 'delex':
    case 'del': {
      const { key } = request;
      const held = keys[key];
      if (!held || (request.command === 'delex' && held.value !== request.value)) return answer(0, 'deleted 0');
      note(notes, freed(register, key, held, client));
      return answer(1, 'deleted 1', without(keys, key));
    }
    case 'get': {
      const value = keys[request.key]?.value ?? null;
      return answer(value, value ?? 'nil');
    }
    case 'mget': {
      const values = request.keys.map((key) => keys[key]?.value ?? null);
      return answer(values, values.map((value) => value ?? 'nil').join(' '));
    }
    case 'pttl': {
      const entry = keys[request.key];
      const left =
        entry === undefined
          ? -2
          : entry.until === null || entry.until.$until >= FOREVER
            ? -1
            : entry.until.$until - clock.wall.$at;
      return answer(left, `${left}`);
    }
    case 'incr': {
      const { key } = request;
      if (!WHOLE.test(keys[key]?.value ?? '0')) return answer({ error: NOT_A_NUMBER }, NOT_A_NUMBER);
      const count = increment(keys[key]);
      return answer(Number(count.value), count.value, { ...keys, [key]: count });
    }
  }
}

/** Drops the locks that have not expired: by eviction, or by an operator's DEL. */
export function removeLocks(register: Register, before: Keyspace, clock: LocalClock): Pick<Executed, 'keys' | 'notes'> {
  const notes: Command[] = [];
  let keys = before;
  for (const [key, entry] of Object.entries(before)) {
    if (entry.lease === null || (entry.until !== null && isOver(entry.until, clock.wall))) continue;
    note(notes, freed(register, key, entry, null));
    keys = without(keys, key);
  }
  return { keys, notes };
}

/**
 * Reports the locks without expiry that a server has from its disk or its primary. They may have no holder any more.
 */
export function inheritedLocks(register: Register, keys: Keyspace): readonly Command[] {
  const endless = Object.entries(keys).filter(([, { until }]) => until !== null && until.$until >= FOREVER);
  return endless.flatMap(([key, entry]) => granted(register, key, entry) ?? []);
}

function touched(request: Request): readonly string[] {
  if (request.command === 'mget') return request.keys;
  return request.command === 'set' && request.counter !== null ? [request.key, request.counter] : [request.key];
}

const ABSENT: Entry = { value: '0', until: null, lease: null };

/** The TTL does not change. */
function increment(entry: Entry = ABSENT): Entry {
  return { ...entry, value: String(Number(entry.value) + 1) };
}

const WHOLE = /^(0|-?[1-9]\d{0,14})$/;
const NOT_A_NUMBER = 'ERR value is not an integer or out of range';

/** `serves` is false while a restarted server waits for `delayedRestart`. */
type Node = { readonly serves: boolean; readonly keys: Keyspace };

export type Settings = { readonly durable: boolean; readonly delayedRestart: number };

const READY = 'it may be back';

export function redisServer(register: Register, { durable, delayedRestart }: Settings): Actor<Node, Request> {
  return {
    on(state, input, clock) {
      if (input.kind === 'start') {
        const keys = durable ? ((input.disk as Keyspace | null) ?? EMPTY) : EMPTY;
        const waits = input.again === true && delayedRestart > 0;
        const timer: Command = { do: 'setTimer', key: READY, after: [delayedRestart, delayedRestart] };
        return {
          state: { serves: !waits, keys },
          commands: [...inheritedLocks(register, keys), ...(waits ? [timer] : [])],
        };
      }
      const node = state ?? { serves: true, keys: EMPTY };
      if (input.kind === 'timer') return { state: { ...node, serves: true }, commands: [] };
      if (input.kind === 'remove') {
        const { keys, notes } = removeLocks(register, node.keys, clock);
        return { state: { ...node, keys }, commands: durable ? [{ do: 'save', disk: keys }, ...notes] : notes };
      }
      if (input.kind !== 'message' || !node.serves) return { state: node, commands: [] };
      const { from, body: request } = input;
      const done = execute(register, node.keys, from, request, clock);
      const commands: Command[] = [...done.notes, ...answering(from, request, done)];
      if (done.keys === node.keys) return { state: node, commands };
      // Write to disk before the answer is sent.
      if (durable) commands.unshift({ do: 'save', disk: done.keys });
      return { state: { ...node, keys: done.keys }, commands };
    },
  };
}

/** The answer, if the client wants one. */
export function answering(
  to: NodeId,
  { tag }: Pick<Request, 'tag'>,
  { name, reply }: Pick<Executed, 'name' | 'reply'>,
): Command[] {
  return tag === null ? [] : [{ do: 'send', to, name, body: { tag, reply } }];
}

function expire(register: Register, keys: Keyspace, key: string, clock: LocalClock, notes: Command[]): Keyspace {
  const entry = keys[key];
  if (!entry || entry.until === null || !isOver(entry.until, clock.wall)) return keys;
  note(notes, freed(register, key, entry, null));
  return without(keys, key);
}

function without(keys: Keyspace, key: string): Keyspace {
  const { [key]: _gone, ...others } = keys;
  return others;
}

function note(notes: Command[], command: Command | null): void {
  if (command) notes.push(command);
}

function granted({ server, of }: Register, key: string, { lease, until }: Entry): Command | null {
  if (lease === null || until === null) return null;
  const { client: who, fence } = lease;
  const event = { kind: 'granted', server, key, who, fence, until: instantOf(until) } as const;
  return { do: 'note', event: of === undefined ? event : { ...event, of } };
}

function freed({ server }: Register, key: string, { lease }: Entry, by: NodeId | null): Command | null {
  if (lease === null) return null;
  const { client: whose, fence } = lease;
  return { do: 'note', event: { kind: 'freed', server, key, whose, fence, by, rightful: by === null || by === whose } };
}
