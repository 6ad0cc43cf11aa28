// Redis with a replica that takes over when the primary dies. The replica may lack a lock that the primary has granted
// (F4), and then the token counter goes back too (F14). Sources: redis.io, "Distributed locks with Redis" and "WAIT".
// The servers are in servers/redis-replication.ts. A client learns of the new primary when its connection closes, or by
// a timeout. With `waitFor: 1` a client believes in a lock only after `WAIT 1` has confirmed the copy; otherwise it
// releases it. That makes F4 less likely: redis-replica.test.ts searches all runs of two clients with one failover,
// even with a broken link between the servers, and never finds two believers. It does not rule F4 out: no replica
// confirms a renewal, and one that restarts without a disk forgets what it has confirmed. F14 remains, since an
// unconfirmed lock has a token too. With `replicas: 2`, `WAIT 1` may be confirmed by the replica that is not promoted.
// Any replica may take over here. Sentinel prefers the one with the most data, but only among those that it can reach
// and that have the best priority. Left out: an old primary that keeps running.
import {
  type Ask,
  conversation,
  IN_DOUBT,
  LOST,
  type Next,
  type Recipe,
  type RecipeContext,
} from '../client/conversation.ts';
import { withLateGrants } from '../client/late-grant.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import { counterOf, type RedisAnswer, type Reply, requests } from '../servers/redis-commands.ts';
import { replicatedRedis } from '../servers/redis-replication.ts';
import type { Backend, BackendOptions, Deadline, Fence, LockOp, LockResult, NodeId, Wording } from '../types/index.ts';

const PRIMARY: NodeId = 'redis1';
const REPLICA: NodeId = 'redis2';

type Own = {
  readonly key: string;
  /**
   * The value of the key, a new one for each attempt. The replica may have the lock of an earlier attempt and not its
   * release; with the same value, the client would take the old lease for the new one.
   */
  readonly value: string;
  readonly attempts: number;
  /** The server that the client believes to be the primary. */
  readonly primary: NodeId;
  /** The request that the client waits for; null if there is none. */
  readonly asking: 'set' | 'whose' | 'wait' | 'give back' | 'extend' | 'release' | null;
  /** If the client has the lock, it lasts at least until then. Null if no server can have a lock of this client. */
  readonly validUntil: Deadline | null;
  readonly fence: Fence;
};

/** The client got the lock, but the replica did not confirm it in time. */
const UNCONFIRMED: LockResult = { ok: false, why: 'timeout', definite: true };

function serversOf({ replicas }: BackendOptions): readonly NodeId[] {
  return Array.from({ length: 1 + replicas }, (_, index) => `redis${index + 1}`);
}

function recipe(options: BackendOptions): Recipe<Own, RedisAnswer> {
  const { waitFor, waitTimeout, release, onTimeout, elapsedCheck } = options;
  const servers = serversOf(options);
  const serverAfter = (node: NodeId): NodeId => servers[servers.indexOf(node) + 1] ?? PRIMARY;
  const copies: Ask['body'] = waitFor > 1 ? { copies: waitFor } : {};

  const ask = (own: Own, asking: NonNullable<Own['asking']>, { op }: RecipeContext): Next<Own> => {
    const { key, value, primary } = own;
    const ttl = 'ttl' in op ? op.ttl : 0;
    const wait = waitTimeout >= FOREVER ? 0 : waitTimeout;
    const asks = {
      set: () => requests.set(primary, key, value, ttl, counterOf(key)),
      whose: () => requests.whose(primary, key),
      wait: () => ({
        to: primary,
        name: ({ scale }: Wording) => `WAIT ${waitFor} ${wait * scale}`,
        body: { command: 'wait', ms: waitTimeout, ...copies },
      }),
      'give back': () => requests.release(primary, key, value, release),
      extend: () => requests.extend(primary, key, value, ttl),
      release: () => requests.release(primary, key, value, release),
    };
    const next = {
      do: 'ask',
      own: { ...own, asking },
      step: `${asking} at ${primary}`,
      asks: [asks[asking]()],
    } as const;
    // The client waits longer for the answer to a WAIT, by the timeout of that WAIT.
    return asking === 'wait' && waitTimeout < FOREVER ? { ...next, longer: waitTimeout } : next;
  };

  const end = (own: Own, result: LockResult): Next<Own> => ({ do: 'end', own: { ...own, asking: null }, result });

  const again = (own: Own, refused?: LockResult, after?: number): Next<Own> => {
    const next = { do: 'again', own: { ...own, asking: null }, ...(after === undefined ? {} : { after }) } as const;
    return refused ? { ...next, refused } : next;
  };

  const withNewValue = (own: Own, { unique }: RecipeContext): Own => {
    const attempts = own.attempts + 1;
    return { ...own, attempts, value: `${unique}.${attempts}` };
  };

  /** The primary has the lock. Must the replica confirm it? */
  const recorded = (own: Own, context: RecipeContext): Next<Own> =>
    waitFor > 0 ? ask(own, 'wait', context) : held(own, context);

  /** Checks that the lease has not ended while the client asked and waited. */
  const held = (own: Own, context: RecipeContext): Next<Own> => {
    if (own.validUntil === null) throw new Error('a lock that was never asked for is held');
    if (!(elapsedCheck && isOver(own.validUntil, context.clock.monotonic))) {
      return end(own, { ok: true, fence: own.fence, validUntil: instantOf(own.validUntil) });
    }
    return context.op.op === 'acquire' ? ask(own, 'give back', context) : end(own, LOST);
  };

  /** No answer: the primary may have done what it was asked, or not. Ask the next server from now on. */
  const inDoubt = (before: Own, context: RecipeContext): Next<Own> => {
    const own: Own = { ...before, primary: serverAfter(before.primary) };
    const { op } = context;
    if (op.op === 'release' || op.op === 'extend') return ask(own, op.op, context);
    if (op.op !== 'acquire') return { do: 'await-answers', own };
    if (own.asking === 'give back') return again(withNewValue(own, context), IN_DOUBT);
    const validUntil = own.validUntil ?? deadline(later(context.sentAt, op.ttl));
    if (onTimeout === 'give-up') return end({ ...own, validUntil }, IN_DOUBT);
    // Do not back off: if the client already has the lock, its lease is running.
    return again({ ...own, validUntil }, IN_DOUBT, 0);
  };

  const answered = (own: Own, reply: Reply, op: LockOp, context: RecipeContext): Next<Own> => {
    switch (own.asking) {
      case 'set': {
        if (typeof reply === 'number' && reply > 0) {
          const validUntil = deadline(later(context.sentAt, op.op === 'acquire' ? op.ttl : 0));
          return recorded({ ...own, fence: reply, validUntil }, context);
        }
        // Perhaps this client already has the lock and only the answer was lost (F7).
        if (own.validUntil === null) return again(own);
        return onTimeout === 'ask-whose' ? ask(own, 'whose', context) : again(own, IN_DOUBT);
      }
      case 'whose': {
        const [value, counter] = reply as readonly (string | null)[];
        return value === own.value ? recorded({ ...own, fence: Number(counter) }, context) : again(own, IN_DOUBT);
      }
      case 'wait':
        if (typeof reply === 'number' && reply >= waitFor) return held(own, context);
        return op.op === 'acquire' ? ask(own, 'give back', context) : end(own, IN_DOUBT);
      case 'give back':
        return again(withNewValue({ ...own, validUntil: null }, context), UNCONFIRMED);
      case 'extend':
        if (reply !== 'OK' || op.op !== 'extend') return end(own, LOST);
        return recorded({ ...own, validUntil: deadline(later(context.sentAt, op.ttl)) }, context);
      case 'release':
        return end(own, reply === 1 ? { ok: true, fence: own.fence, validUntil: null } : LOST);
      case null:
        return { do: 'await-answers', own };
    }
  };

  return {
    begin(own, context) {
      const { op } = context;
      if (op.op === 'acquire') {
        const { key } = op;
        const value = context.unique;
        const first = { key, value, attempts: 0, primary: PRIMARY, asking: null, validUntil: null, fence: 0 };
        return ask(own ?? first, 'set', context);
      }
      if (own === null || (op.op !== 'extend' && op.op !== 'release'))
        throw new Error(`Redis cannot ${op.op} before it is asked for a lock`);
      return ask(own, op.op, context);
    },

    onAnswer(own, { reply }, from, context) {
      const { op } = context;
      if (own.asking === null || from !== own.primary || !('op' in op) || !isLockOp(op))
        return { do: 'await-answers', own };
      if (!isError(reply)) return answered(own, reply, op, context);
      // This server is not the primary, so it has certainly not done what it was asked.
      const there: Own = { ...own, primary: serverAfter(from) };
      return op.op === 'acquire' ? again(there, own.validUntil ? IN_DOUBT : UNCONFIRMED) : ask(there, op.op, context);
    },

    onNoAnswer(own, context) {
      if (context.op.op === 'acquire') return inDoubt(own, context);
      return end({ ...own, primary: serverAfter(own.primary) }, IN_DOUBT);
    },

    /** A holder learns only that the connection has closed, not whether the new primary has its lock. */
    onClosed(own, from, context) {
      if (from !== own.primary) return { own };
      if (context !== null && own.asking !== null) return inDoubt(own, context);
      return { own: { ...own, primary: serverAfter(from) } };
    },

    renewalRequests: ({ primary, key, value }, ttl) => [requests.extend(primary, key, value, ttl)],
    onRenewalAnswer(own, { reply }, from, { sentAt, ttl }) {
      if (isError(reply)) return { own: own.primary === from ? { ...own, primary: serverAfter(from) } : own };
      return { own, news: reply === 'OK' ? { kind: 'renewed', validUntil: later(sentAt, ttl) } : { kind: 'lost' } };
    },
  };
}

function isError(reply: Reply): boolean {
  return typeof reply === 'object' && reply !== null && 'error' in reply;
}

function isLockOp(op: RecipeContext['op']): op is LockOp {
  return op.op === 'acquire' || op.op === 'extend' || op.op === 'release';
}

export const redisReplica: Backend = {
  id: 'redis-replica',
  title: 'Redis with a replica that takes over',
  knobs: ['release', 'durable', 'elapsedCheck', 'replicas', 'replication', 'waitFor', 'waitTimeout', 'lateGrant'],
  defaults: { durable: false, timeout: 20, onTimeout: 'ask-whose' },
  tokens: () => 'rising',
  ownCounter: () => 'an INCR',
  expires: () => true,
  expiresByWallClock: () => true,
  mayLastForever: true,
  removals: ['evict', 'break'],
  connections: true,
  failover: () => ({ [PRIMARY]: REPLICA }),
  standbys: (options) => serversOf(options).slice(2),
  problems({ waitFor, timeout, replicas }) {
    const found: string[] = [];
    if (waitFor > replicas) found.push(`WAIT ${waitFor} needs as many replicas; add replicas=${waitFor}`);
    if (timeout >= FOREVER) found.push('redis-replica needs a client timeout: it is how a client finds a new primary');
    return found;
  },
  servers(options) {
    const { durable, replication } = options;
    const all = serversOf(options);
    return Object.fromEntries(
      all.map((self) => {
        const peers = all.filter((id) => id !== self);
        const born = self === PRIMARY ? 'primary' : 'replica';
        return [self, replicatedRedis({ self, peers, born, durable, replication, slowLink: [PRIMARY, REPLICA] })];
      }),
    );
  },
  client(options) {
    const serverTime = options.waitFor > 0 ? options.waitTimeout : 0;
    return withLateGrants(conversation(recipe(options), options), options, serverTime);
  },
};
