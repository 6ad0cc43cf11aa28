// ZooKeeper's lock recipe: each client creates an ephemeral sequential node under the lock's path. The lowest number
// has the lock, and each other client watches the node before its own, so a release wakes only one. The zxid that
// created the node is the fencing token. Source: ZooKeeper's "Recipes and Solutions". The server is
// servers/zookeeper.ts. The name of a node contains a value that only its client uses. If the answer to `create` is
// lost, the client lists the nodes and looks for that value (F7).
// The client library reports a lost connection when it has heard nothing for two thirds of the session timeout. The
// holder then stops (SUSPENDED in Curator); ZooKeeper gives the lock away only after the whole timeout. As in the Java
// client, the silence counts from when the last answer was read, so an answer that waited during a pause makes the
// client believe for too long.
// With `session: 'per-client'` a client that gives up deletes its node and keeps its session. If that delete is lost,
// the node blocks the lock for as long as the process runs (Kazoo 732). With `reconnect` a client opens a new session
// after a lost connection, and finds the node of the old one by its name. That node disappears with the old session
// (CURATOR-498). Left out: a holder that resumes after SUSPENDED while its session still lives, and the whole session
// timeout that a real library waits before it opens a new session. `extend` is a ping. A real session keeps its
// requests in order and runs each once; here a `create` that is delayed past a timeout, or duplicated, leaves a second
// node that no client deletes.
import {
  type Ask,
  conversation,
  HELD,
  IN_DOUBT,
  LOST,
  type Next,
  type Recipe,
  type RecipeContext,
} from '../client/conversation.ts';
import { keepsSession } from '../model/options.ts';
import { deadline, FOREVER, isOver, later } from '../model/time.ts';
import {
  EXPIRED,
  NO_NODE,
  ZOOKEEPER,
  type ZookeeperAnswer,
  type ZookeeperWatchEvent,
  zookeeperServer,
} from '../servers/zookeeper.ts';
import type { Backend, BackendOptions, Json, Ms, Phrase } from '../types/index.ts';

/** The last request of the client, or its state: waiting in the queue or holding the lock. */
type Step = 'connect' | 'create' | 'list' | 'stat' | 'watch' | 'queue' | 'held' | 'delete' | 'withdraw' | 'discard';
type Own = {
  readonly folder: string;
  /** Session timeout. */
  readonly timeout: Ms;
  readonly step: Step;
  /** The path of the client's node; null until it is known. */
  readonly mine: string | null;
  /** The zxid that created the client's node; 0 until it is known. */
  readonly czxid: number;
  /** The node before the client's own, while the client watches it. */
  readonly before: string | null;
  /** The patience is over: take the lock at once or give up. */
  readonly hurried: boolean;
  /** Left out: the session has the name of the acquisition. */
  readonly session?: string;
  /** The client has given up a kept session, so the next acquisition opens a new one. */
  readonly expired?: true;
  /** How many new sessions this acquisition has opened after a lost connection. */
  readonly reconnects?: number;
};

/** The options that the client reads. */
type Settings = Pick<BackendOptions, 'onTimeout' | 'timeout' | 'reconnect'> & { readonly keepsSession: boolean };

function recipe(options: BackendOptions): Recipe<Own, ZookeeperAnswer | ZookeeperWatchEvent> {
  const { onTimeout, timeout, reconnect } = options;
  const settings: Settings = { onTimeout, timeout, reconnect, keepsSession: keepsSession(options) };
  return {
    begin: (own, context) => begin(settings, own, context),

    carryOver({ session, step, expired }, { key, ttl }) {
      return session && !expired && step !== 'connect' ? { ...ownOf(key, ttl), session } : null;
    },

    endSession: ({ session, expired }) => (session && !expired ? [close(session)] : []),
    onAnswer: (own, answer, _from, context) => onAnswer(settings, own, answer as ZookeeperAnswer, context),
    onNoAnswer: (own, context) => onConnectionLost(settings, own, context),

    onMessage(own, said, _from, context) {
      const { deleted } = said as Partial<ZookeeperWatchEvent>;
      // The event may overtake the answer to the request that set the watch.
      const waits = own.step === 'queue' || own.step === 'watch';
      return context && waits && deleted !== undefined && deleted === own.before ? list(own, context) : { own };
    },

    onAlarm(own, context) {
      if (own.step === 'held') return { own: markExpired(settings, own), news: { kind: 'lost' } };
      return context && own.step === 'queue' ? list(own, context) : { own };
    },

    onPatienceOver(own, context) {
      if (own.step === 'queue') return withdraw(settings, own, context);
      return { do: 'await-answers', own: { ...own, hurried: true } };
    },

    // ZooKeeper would answer that a session has expired which it has not opened yet.
    renewalRequests: (own, _ttl, unique) => (own.step === 'connect' ? [] : [ping(sessionOf(own, unique))]),

    onRenewalAnswer(own, said, _from, { clock }, context) {
      if ((said as ZookeeperAnswer).error === EXPIRED) {
        if (context?.op.op === 'acquire') return { do: 'end', own: markExpired(settings, own), result: LOST };
        return { own: markExpired(settings, own), news: { kind: 'lost' } };
      }
      if (own.step !== 'held') return { own };
      const validUntil = later(clock.monotonic, silence(own));
      return { own, news: { kind: 'renewed', validUntil }, alarm: silence(own) };
    },
  };
}

function begin(settings: Settings, own: Own | null, context: RecipeContext): Next<Own> {
  const { op } = context;
  if (op.op === 'acquire') {
    if (own === null) return connect(settings, ownOf(op.key, op.ttl), context);
    return { ...create(own, context), keepAlive: true };
  }
  if (own === null || (op.op !== 'extend' && op.op !== 'release')) {
    throw new Error(`ZooKeeper cannot ${op.op} before it is asked for a lock`);
  }
  if (op.op === 'release') return own.mine === null ? list(own, context) : remove(own, context);
  return { do: 'ask', own, asks: [ping(sessionOf(own, context.unique))] };
}

function onAnswer(settings: Settings, own: Own, answer: ZookeeperAnswer, context: RecipeContext): Next<Own> {
  const { op, clock, unique, inDoubt } = context;
  if (answer.error === EXPIRED)
    return { do: 'end', own: markExpired(settings, own), result: own.step === 'withdraw' ? HELD : LOST };
  if (op.op === 'extend') {
    const validUntil = later(clock.monotonic, silence(own));
    return { do: 'end', own, result: { ok: true, fence: own.czxid, validUntil } };
  }
  // By now the library has closed the connection. A Java client may still read the answer after a pause; this one
  // does not.
  const tooLate = isOver(deadline(later(context.sentAt, silence(own))), clock.monotonic);
  if (op.op === 'acquire' && tooLate) return onConnectionLost(settings, own, context);
  switch (own.step) {
    case 'connect':
      return { ...(own.reconnects ? list(own, context) : create(own, context)), keepAlive: true };
    case 'create':
      return list({ ...own, mine: answer.path, czxid: answer.czxid }, context);
    case 'list':
      return onChildren(settings, own, answer.children, context);
    case 'stat':
      if (answer.error === NO_NODE) return list(own, context);
      if (answer.owner !== undefined && answer.owner !== sessionOf(own, unique)) return remove(own, context, 'discard');
      return hold({ ...own, czxid: answer.czxid }, context);
    case 'discard':
      return list({ ...own, mine: null }, context);
    case 'watch':
      if (answer.error === NO_NODE) return list(own, context);
      return own.hurried ? withdraw(settings, own, context) : queueUp(settings, own, context);
    case 'delete': {
      // An earlier try may have deleted the node already.
      if (answer.error === NO_NODE && !inDoubt) return { do: 'end', own, result: LOST };
      const tell = settings.keepsSession ? [] : [close(sessionOf(own, unique))];
      return { do: 'end', own, tell, result: { ok: true, fence: own.czxid, validUntil: null } };
    }
    case 'withdraw':
      return { do: 'end', own, result: HELD };
    default:
      return { do: 'await-answers', own };
  }
}

/** The server may or may not have carried out the request. */
function onConnectionLost(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  if (own.step === 'withdraw') {
    // Closing a session cannot leave a node behind, but a lost delete can.
    return { do: 'end', own, result: settings.keepsSession ? { ...HELD, definite: false } : HELD };
  }
  if (settings.onTimeout === 'give-up' || context.op.op === 'extend') return { do: 'end', own, result: IN_DOUBT };
  const mayHaveNode = context.op.op === 'acquire' && own.step !== 'connect';
  if (settings.reconnect !== 'same-session' && mayHaveNode) return openNewSession(settings, own, context);
  switch (own.step) {
    case 'connect':
      return connect(settings, own, context);
    case 'create':
      return looksForOwnNode(settings) ? list(own, context) : create(own, context);
    case 'list':
    case 'watch':
      return list(own, context);
    case 'stat':
      return stat(settings, own, context);
    case 'delete':
      return remove(own, context);
    default:
      return { do: 'await-answers', own };
  }
}

// ---- the steps of the recipe

function connect(settings: Settings, before: Own, context: RecipeContext): Next<Own> {
  const session = sessionOf(before, context.unique);
  const own: Own = { ...before, step: 'connect', ...(settings.keepsSession ? { session } : {}) };
  const body = { call: 'connect', timeout: own.timeout };
  return { ...ask(own, context, `connect ${session} ${own.timeout}`, body), newSession: true };
}

function openNewSession(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  const reconnects = (own.reconnects ?? 0) + 1;
  const session = `${context.unique}:${reconnects + 1}`;
  return connect(settings, { ...own, mine: null, czxid: 0, session, reconnects }, context);
}

function create(own: Own, context: RecipeContext): Next<Own> {
  const path = `${own.folder}/${context.unique}-`;
  return ask({ ...own, step: 'create' }, context, `create ${path} -e -s`, { call: 'create', path });
}

function list(own: Own, context: RecipeContext): Next<Own> {
  const body = { call: 'getChildren', path: own.folder };
  return { ...ask({ ...own, step: 'list', before: null }, context, `getChildren ${own.folder}`, body), alarm: null };
}

function onChildren(settings: Settings, own: Own, children: readonly string[], context: RecipeContext): Next<Own> {
  const queue = children.toSorted((a, b) => numberOf(a) - numberOf(b));
  const cleansUp = context.op.op === 'release';
  const looks = looksForOwnNode(settings) || cleansUp;
  const found = looks ? queue.find((name) => name.startsWith(`${context.unique}-`)) : undefined;
  const mine = found === undefined ? own.mine : `${own.folder}/${found}`;
  if (cleansUp) return mine === null ? { do: 'end', own, result: LOST } : remove({ ...own, mine }, context);
  if (mine === null) return create(own, context);
  const known: Own = { ...own, mine, czxid: mine === own.mine ? own.czxid : 0 };
  const place = queue.findIndex((name) => `${own.folder}/${name}` === mine);
  if (place < 0) return { do: 'end', own, result: LOST };
  if (place === 0) return known.czxid === 0 ? stat(settings, known, context) : hold(known, context);
  if (own.hurried) return withdraw(settings, known, context);
  return watch(known, `${own.folder}/${queue[place - 1]}`, context);
}

function stat(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  const path = own.mine ?? '';
  const body = { call: 'exists', path, watch: false, ...(settings.reconnect === 'check-owner' ? { owner: true } : {}) };
  return ask({ ...own, step: 'stat' }, context, `exists ${path}`, body);
}

function watch(own: Own, before: string, context: RecipeContext): Next<Own> {
  const body = { call: 'exists', path: before, watch: true };
  return ask({ ...own, step: 'watch', before }, context, `exists ${before}, watch`, body);
}

function queueUp(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  // After a silence the real library reconnects and sets its watch again. Here the client lists the nodes again
  // instead. That is not needed if it sends pings, unless a single message can get lost, which a real connection rules
  // out.
  const alarm = renews(context) && settings.timeout >= FOREVER ? {} : { alarm: silence(own) };
  return { do: 'await-message', own: { ...own, step: 'queue' }, ...alarm };
}

function hold(own: Own, context: RecipeContext): Next<Own> {
  const validUntil = later(context.clock.monotonic, silence(own));
  const held: Own = { ...own, step: 'held', before: null };
  // Without heartbeats there are no answers that could stop.
  const alarm = renews(context) ? { alarm: silence(own) } : {};
  return { do: 'end', own: held, result: { ok: true, fence: own.czxid, validUntil }, ...alarm };
}

function remove(own: Own, context: RecipeContext, step: Step = 'delete'): Next<Own> {
  const path = own.mine ?? '';
  return ask({ ...own, step }, context, `delete ${path}`, { call: 'delete', path });
}

/** Closing a session deletes its node. */
function withdraw(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  if (settings.keepsSession) return remove(own, context, 'withdraw');
  const { name } = close(sessionOf(own, context.unique));
  return ask({ ...own, step: 'withdraw' }, context, name, { call: 'closeSession' });
}

function markExpired(settings: Settings, own: Own): Own {
  return settings.keepsSession ? { ...own, expired: true } : own;
}

function looksForOwnNode({ onTimeout, reconnect }: Settings): boolean {
  return onTimeout === 'ask-whose' || reconnect !== 'same-session';
}

function ownOf(key: string, timeout: Ms): Own {
  return { folder: `/${key}`, timeout, step: 'connect', mine: null, czxid: 0, before: null, hurried: false };
}

const renews = ({ op }: RecipeContext) => op.op === 'acquire' && op.renew !== undefined;

/** A client that has heard nothing from ZooKeeper for this long counts as disconnected. */
function silence({ timeout }: Own): Ms {
  return Math.max(1, Math.floor((2 * timeout) / 3));
}

/** The name of a sequential node ends in ten digits. */
function numberOf(name: string): number {
  return Number(name.slice(-10));
}

function ask(own: Own, { unique }: RecipeContext, name: Phrase, body: { readonly [key: string]: Json }): Next<Own> {
  return {
    do: 'ask',
    own,
    step: own.step,
    asks: [{ to: ZOOKEEPER, name, body: { session: sessionOf(own, unique), ...body } }],
  };
}

function sessionOf({ session }: Own, unique: string): string {
  return session ?? unique;
}

function ping(session: string): Ask {
  return { to: ZOOKEEPER, name: `ping ${session}`, body: { session, call: 'ping' } };
}

function close(session: string): Ask {
  return { to: ZOOKEEPER, name: `closeSession ${session}`, body: { session, call: 'closeSession' } };
}

export const zookeeper: Backend = {
  id: 'zookeeper',
  title: 'ZooKeeper',
  knobs: ['durable', 'guaranteedDelete', 'reconnect', 'session', 'sweep'],
  defaults: { onTimeout: 'ask-whose' },
  tokens: () => 'rising',
  expires: () => true,
  heartbeatsPerTtl: 3,
  removals: ['break'],
  endsWith: () => 'session',
  countsFromAnswer: true,
  failover: () => ({ [ZOOKEEPER]: ZOOKEEPER }),
  problems({ release, data, session }) {
    const found: string[] = [];
    if (session === 'shared')
      found.push('threads that share a ZooKeeper session still have a node each; use session=per-client');
    if (release === 'delete') found.push('a ZooKeeper node belongs to one acquisition, so a release cannot be blind');
    if (data === 'inside') found.push('the simulated ZooKeeper stores only locks; use etcd to store data too');
    return found;
  },
  servers: (options) => ({ [ZOOKEEPER]: zookeeperServer(options) }),
  client: (options) => conversation(recipe(options), options),
};
