// A Redis server: one keyspace, one command at a time, keys that expire. Source: redis.io, "Commands". A test compares
// its answers with those of a real server (e2e/conformance/redis/redis.test.ts).
// Keys expire by the server's wall clock, because Redis stores a date, which stays valid on disk and in replicas. The
// server notices an expired key at the next access and tells no client. After a restart it has all keys (`durable`,
// which is `appendfsync always`) or none.
// One difference: in the real server, a key still exists in the very millisecond in which it expires. Eviction takes
// the lock and leaves the counter, as the `volatile` policies do. A lock without a TTL needs an `allkeys` policy. Left
// out: `appendfsync everysec`, an evicted counter, and a fence counter that is not a number.
// This file serves the requests of the built-in clients. The keys and the commands themselves are in redis/.
import { FOREVER, isOver } from '../model/time.ts';
import type { Actor, Command, LocalClock, NodeId, Phrase } from '../types/index.ts';
import { timeToLive } from './redis/expiry.ts';
import {
  EMPTY,
  entriesOf,
  grantOf,
  type Keyspace,
  type KeyspaceStep,
  newStep,
  type Register,
  read,
  remove,
  type ServerTime,
} from './redis/keyspace.ts';
import { orError, type RedisValue, replyOf } from './redis/replies.ts';
import { del, delex, get, increment, mget, set } from './redis/strings.ts';
import type { RedisRequest, Reply } from './redis-commands.ts';

/** `name` is the reply as people see it. */
type Executed = {
  readonly keys: Keyspace;
  readonly reply: Reply;
  readonly name: Phrase;
  readonly notes: readonly Command[];
};

/** Executes one command or script. */
export function execute(
  register: Register,
  before: Keyspace,
  client: NodeId,
  request: RedisRequest,
  clock: LocalClock,
): Executed {
  const step = newStep(register, before, client, timeAt(clock));
  const reply = replyOf(orError(() => run(step, request))) as Reply;
  return { keys: step.keys, reply, name: nameOf(request, reply), notes: step.notes };
}

function run(step: KeyspaceStep, request: RedisRequest): RedisValue {
  switch (request.command) {
    case 'set': {
      const { key, value, ttl, counter } = request;
      if (read(step, key)) return counter === null ? null : 0;
      // The counter always comes first, so that equal keyspaces have their keys in the same order.
      const fence = counter === null ? 0 : increment(step, counter, 1n);
      step.lock = { key, fence };
      const reply = set(step, key, value, ['NX', ...lifetimeOf(ttl)]);
      return counter === null ? reply : fence;
    }
    case 'extend':
      // IFEQ never creates a missing key, so it cannot revive a lease that has ended.
      return set(step, request.key, request.value, ['IFEQ', request.value, ...lifetimeOf(request.ttl)]);
    case 'delex':
      return delex(step, request.key, ['IFEQ', request.value]);
    case 'del':
      return del(step, [request.key]);
    case 'get':
      return get(step, request.key);
    case 'mget':
      return mget(step, request.keys);
    case 'pttl':
      return timeToLive(step, request.key);
    case 'incr':
      return increment(step, request.key, 1n);
  }
}

function lifetimeOf(ttl: number): readonly string[] {
  return ttl >= FOREVER ? [] : ['PX', String(ttl)];
}

function nameOf({ command }: RedisRequest, reply: Reply): Phrase {
  if (reply === null) return 'nil';
  if (typeof reply === 'object') return 'error' in reply ? reply.error : holderName(reply);
  if (command === 'set' && typeof reply === 'number') return reply === 0 ? 'nil' : grantName(reply);
  return command === 'del' || command === 'delex' ? `deleted ${reply}` : String(reply);
}

/** Redis has no fencing tokens, so people read that the number comes from a counter. */
function grantName(fence: number): Phrase {
  return ({ isLabel, token }) => `${isLabel ? 'OK token' : 'OK, INCR →'} ${token(fence)}`;
}

/** The answer to `requests.whose`. */
function holderName([holder, fence]: readonly (string | null)[]): Phrase {
  return ({ token }) => `${holder ?? 'nil'} ${fence ? token(Number(fence)) : 'nil'}`;
}

function timeAt({ wall }: Pick<LocalClock, 'wall'>): ServerTime {
  return { now: wall, msPerTick: 1, maxTicks: FOREVER, date: null };
}

/** Drops the locks that have not expired: by eviction, or by an operator's DEL. */
export function removeLocks(register: Register, before: Keyspace, clock: LocalClock): Pick<Executed, 'keys' | 'notes'> {
  const step = newStep(register, before, null, timeAt(clock));
  for (const [key, { lease, until }] of entriesOf(before)) {
    if (lease !== null && (until === null || !isOver(until, clock.wall))) remove(step, key);
  }
  return step;
}

/**
 * Reports the locks without expiry that a server has from its disk or its primary. They may have no holder any more.
 */
export function inheritedLocks(register: Register, keys: Keyspace): readonly Command[] {
  const endless = entriesOf(keys).filter(([, { until }]) => until !== null && until.$until >= FOREVER);
  return endless.flatMap(([key, entry]) => grantOf(register, key, entry) ?? []);
}

/** `serves` is false while a restarted server waits for `delayedRestart`. */
type Node = { readonly serves: boolean; readonly keys: Keyspace };

export type RedisSettings = { readonly durable: boolean; readonly delayedRestart: number };

const READY = 'it may be back';

export function redisServer(register: Register, { durable, delayedRestart }: RedisSettings): Actor<Node, RedisRequest> {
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
  { tag }: Pick<RedisRequest, 'tag'>,
  { name, reply }: Pick<Executed, 'name' | 'reply'>,
): Command[] {
  return tag === null ? [] : [{ do: 'send', to, name, body: { tag, reply } }];
}
