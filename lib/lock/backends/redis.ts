// A lock in one Redis server without a replica: `SET key value NX PX ttl`. Source: redis.io, "Distributed locks with
// Redis". This file is the client; the server is servers/redis.ts. A real lease lasts about 30 s; here it lasts 30 ms.
// A release deletes the key only if it still has the client's value: `DELEX key IFEQ value` in Redis 8.4, a Lua script
// before. With `release: 'delete'` it is a bare `DEL`, to show what goes wrong.
// Redis has no fencing tokens, so the client takes the result of an `INCR`. SET and INCR run in one script; otherwise
// two clients could get their tokens in the wrong order. The script returns 0 if SET was refused. An answer is named
// `OK token 7` and shown as `OK, INCR → 7` (words.ts).
// If an answer arrives after its lease has ended, the client believes it until the program checks its clock, as most
// client libraries do. With `elapsedCheck` the client releases the lock at once instead.
// With a minimum holding time, an early release only shortens the lease, as in ShedLock.
// Left out: replicas (see redis-replica.ts) and connection pools.
import { conversation, IN_DOUBT, LOST, type Next, type Recipe } from '../client/conversation.ts';
import { withLateGrants } from '../client/late-grant.ts';
import { deadline, instantOf, isOver, later } from '../model/time.ts';
import { redisServer } from '../servers/redis.ts';
import { counterOf, type RedisAnswer, requests } from '../servers/redis-commands.ts';
import type { Backend, BackendOptions, Deadline, Fence, Instant, Ms, NodeId } from '../types/index.ts';

const REDIS: NodeId = 'redis';

type Own = {
  readonly key: string;
  /** If an earlier request timed out but was carried out, the lease lasts at least until then. */
  readonly validUntil: Deadline | null;
  readonly fence: Fence;
};

function recipe({ release, onTimeout, elapsedCheck }: BackendOptions): Recipe<Own, RedisAnswer> {
  const extend = ({ key }: Own, unique: string, ttl: number) => requests.extend(REDIS, key, unique, ttl);

  const releasing = (own: Own, unique: string, keep?: Ms) =>
    keep === undefined ? requests.release(REDIS, own.key, unique, release) : extend(own, unique, keep);

  return {
    keeps: true,

    begin(own, { op, unique }) {
      if (op.op === 'acquire') {
        const first: Own = own ?? { key: op.key, validUntil: null, fence: 0 };
        const set = requests.set(REDIS, op.key, unique, op.ttl, counterOf(op.key));
        return { do: 'ask', own: first, asks: [set] };
      }
      if (own === null || (op.op !== 'extend' && op.op !== 'release'))
        throw new Error(`Redis cannot ${op.op} before it is asked for a lock`);
      const ask = op.op === 'extend' ? extend(own, unique, op.ttl) : releasing(own, unique, op.keep);
      return { do: 'ask', own, asks: [ask] };
    },

    onAnswer(own, { reply }, _from, { op, unique, sentAt, inDoubt, clock }) {
      const granted = (fence: Fence, validUntil: Instant): Next<Own> => {
        if (elapsedCheck && op.op === 'acquire' && isOver(deadline(validUntil), clock.monotonic)) {
          return { do: 'again', own, tell: [requests.release(REDIS, own.key, unique, release)] };
        }
        return { do: 'end', own: { ...own, fence }, result: { ok: true, fence, validUntil } };
      };
      const again: Next<Own> = inDoubt ? { do: 'again', own, refused: IN_DOUBT } : { do: 'again', own };
      switch (op.op) {
        case 'acquire': {
          if (typeof reply === 'number' && reply > 0) return granted(reply, later(sentAt, op.ttl));
          if (Array.isArray(reply)) {
            const [value, counter] = reply as readonly (string | null)[];
            if (value !== unique || own.validUntil === null) return again;
            return granted(Number(counter), instantOf(own.validUntil));
          }
          // Perhaps this client already has the lock and only the answer was lost (F7). Reading the key settles it.
          if (!inDoubt || onTimeout !== 'ask-whose') return again;
          return { do: 'ask', own, step: 'whose', asks: [requests.whose(REDIS, own.key)] };
        }
        case 'extend':
          return reply === 'OK' ? granted(own.fence, later(sentAt, op.ttl)) : { do: 'end', own, result: LOST };
        case 'release':
          return {
            do: 'end',
            own,
            result: reply === 1 || reply === 'OK' ? { ok: true, fence: own.fence, validUntil: null } : LOST,
          };
        default:
          return { do: 'await-answers', own };
      }
    },

    onNoAnswer(own, { op, sentAt, unique }) {
      if (onTimeout === 'give-up' || op.op === 'extend') return { do: 'end', own, result: IN_DOUBT };
      // Safe if the release compares the value. A second bare DEL may delete another client's lock (F8).
      if (op.op === 'release') {
        return { do: 'ask', own, asks: [releasing(own, unique, op.keep)] };
      }
      if (op.op !== 'acquire') return { do: 'await-answers', own };
      const validUntil = own.validUntil ?? deadline(later(sentAt, op.ttl));
      // Do not back off: if the client already has the lock, its lease is running.
      return { do: 'again', after: 0, own: { ...own, validUntil }, refused: IN_DOUBT };
    },

    renewalRequests: (own, ttl, unique) => [extend(own, unique, ttl)],
    onRenewalAnswer(own, { reply }, _from, { sentAt, ttl }) {
      return { own, news: reply === 'OK' ? { kind: 'renewed', validUntil: later(sentAt, ttl) } : { kind: 'lost' } };
    },
  };
}

export const redis: Backend = {
  id: 'redis',
  title: 'Redis, one server',
  knobs: ['release', 'elapsedCheck', 'durable', 'delayedRestart', 'lateGrant'],
  defaults: { durable: false, elapsedCheck: false },
  tokens: () => 'rising',
  ownCounter: () => 'an INCR',
  expires: () => true,
  expiresByWallClock: () => true,
  mayLastForever: true,
  removals: ['evict', 'break'],
  servers: (options) => ({ [REDIS]: redisServer({ server: REDIS }, options) }),
  client: (options) => withLateGrants(conversation(recipe(options), options), options),
};
