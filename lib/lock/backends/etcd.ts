// etcd's own mutex (client/v3/concurrency): each client creates a key with a lease, and the first key has the lock.
// Each other client watches the key before its own, so they get the lock in order. The create revision is the fencing
// token. The steps follow the Go client. The server is servers/etcd.ts.
// As in the Go client:
// - The client counts a lease from the answer, so it may believe in the lock a little longer than the lease lasts.
// - A client whose lease ends in the queue keeps waiting and notices only when its turn comes (issue 19597).
// - A release deletes the key by its name, which contains the id of the lease.
// Unlike the Go client:
// - The client chooses the id of its lease.
// - With `renew: 'none'`, a client keeps its lease alive only while it waits, and starts to hold with a full lease. The
//   Go library always keeps a lease alive. `extend` renews the lease for its granted length, since etcd knows no other.
// A key is named after its lease. So with `session: 'per-client'` a late unlock deletes the client's next acquisition
// (issue 22082), unless it compares the revision. With 'shared' two threads have the same key, and both get the lock.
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
import { keepsSession, SHARED_SESSION } from '../model/options.ts';
import { accessName } from '../model/resource.ts';
import { deadline, FOREVER, instantOf, isOver, later } from '../model/time.ts';
import {
  type Compare,
  type DataAccess,
  ETCD,
  type EtcdAnswer,
  type EtcdWatchEvent,
  etcdServer,
  type KeyValue,
  LEASE_EXISTS,
  type LeaseAnswer,
  type Op,
  type TxnAnswer,
} from '../servers/etcd.ts';
import type { Backend, BackendOptions, DataOp, DataResult, Deadline, LocalClock, Ms, Phrase } from '../types/index.ts';

/** The key of the protected data, if it is in etcd. */
const DATA = 'n';

/** The last request of the client, or its state: waiting in the queue or holding the lock. */
type Step = 'lease' | 'enter' | 'before' | 'queue' | 'recheck' | 'refresh' | 'held' | 'leave' | 'withdraw';
type Own = {
  readonly folder: string;
  readonly step: Step;
  /** The create revision of the client's key; 0 until it is known. */
  readonly create: number;
  /** The end of the lease by the client's clock; null until the lease is granted. */
  readonly until: Deadline | null;
  /** The key that the client waits for, or waited for last, and a revision at which it existed. */
  readonly before: { readonly key: string; readonly seenAt: number } | null;
  /** The patience is over: take the lock at once or give up. */
  readonly hurried: boolean;
  /** The revision of the data when the client read it. */
  readonly readAt: number;
  /** Left out: the lease has the name of the acquisition. */
  readonly lease?: string;
};

/** The options that the client reads. */
type Settings = Pick<BackendOptions, 'onTimeout' | 'timeout' | 'recheckOwnKey' | 'release' | 'session'> & {
  readonly keepsSession: boolean;
};

function recipe(options: BackendOptions): Recipe<Own, EtcdAnswer> {
  const { onTimeout, timeout, recheckOwnKey, release, session } = options;
  const settings: Settings = {
    onTimeout,
    timeout,
    recheckOwnKey,
    release,
    session,
    keepsSession: keepsSession(options),
  };
  return {
    begin: (own, context) => begin(settings, own, context),
    carryOver: ({ lease, until }, { key }) => (lease === undefined ? null : { ...ownOf(key), until, lease }),
    endSession: ({ lease }) => (lease === undefined ? [] : [revoke(lease)]),
    onAnswer: (own, answer, _from, context) => onAnswer(settings, own, answer, context),
    onNoAnswer: (own, context) => onNoAnswer(settings, own, context),

    onMessage(own, answer, _from, context) {
      const { deleted } = answer as Partial<EtcdWatchEvent>;
      const awaited = context && own.step === 'queue' && deleted !== undefined && deleted === own.before?.key;
      return awaited ? findPredecessor(settings, own, context) : { own };
    },

    onAlarm(own, context) {
      if (own.step === 'held') return { own, news: { kind: 'lost' } };
      return context && own.step === 'queue' ? goOnWaiting(settings, own, context) : { own };
    },

    onPatienceOver(own, context) {
      if (own.step === 'queue') return withdraw(settings, own, context);
      return { do: 'await-answers', own: { ...own, hurried: true } };
    },

    renewalRequests: (own, _ttl, unique) => [keepAlive(own, unique)],

    onRenewalAnswer(own, answer, _from, { clock }, context) {
      const until = counted(answer as LeaseAnswer, clock);
      // While it waits, the Go client ignores the end of its lease and checks its key when its turn comes.
      if (until === null) return own.step === 'held' || context === null ? { own, news: { kind: 'lost' } } : { own };
      const renewed: Own = { ...own, until };
      if (own.step !== 'held') return { own: renewed };
      const { ttl } = answer as LeaseAnswer;
      return { own: renewed, news: { kind: 'renewed', validUntil: instantOf(until) }, alarm: ttl };
    },
  };
}

function begin(settings: Settings, own: Own | null, context: RecipeContext): Next<Own> {
  const { op, unique } = context;
  switch (op.op) {
    case 'acquire':
      return own === null ? grantLease(settings, ownOf(op.key), context) : withOldLease(own, context);
    case 'extend':
      return { do: 'ask', own: known(own), asks: [keepAlive(known(own), unique)] };
    case 'release':
      return unlock(settings, known(own), context);
    default:
      return accessData(known(own), op, context);
  }
}

function onAnswer(settings: Settings, own: Own, answer: EtcdAnswer, context: RecipeContext): Next<Own> {
  const { op, clock } = context;
  if (op.op === 'extend') return onExtended(own, answer as LeaseAnswer, clock);
  if (op.op !== 'acquire' && op.op !== 'release') return onDataAnswer(own, op, answer as TxnAnswer);
  switch (own.step) {
    case 'lease':
      return onLeaseAnswer(settings, own, answer as LeaseAnswer, context);
    case 'enter':
      return onKeyCreated(settings, own, answer as TxnAnswer, context);
    case 'before': {
      const { revision, results } = answer as TxnAnswer;
      const before = results[0]?.kvs[0];
      if (before) return waitFor(settings, own, before, revision, context);
      return settings.recheckOwnKey ? recheck(own, context) : hold(own, context);
    }
    case 'recheck':
      // If the lease ended while the client waited, its key is gone (F18).
      return (answer as TxnAnswer).results[0]?.kvs[0]?.create === own.create
        ? takeTurn(own, context)
        : { do: 'end', own, result: LOST };
    case 'refresh': {
      const until = counted(answer as LeaseAnswer, clock);
      return until === null ? { do: 'end', own, result: LOST } : hold({ ...own, until }, context);
    }
    case 'leave':
      return onUnlocked(settings, own, answer as TxnAnswer, context);
    case 'withdraw':
      return { do: 'end', own, result: HELD };
    default:
      return { do: 'await-answers', own };
  }
}

function onNoAnswer(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  const { op } = context;
  // A lease that is not renewed takes its key along, but a kept one does not.
  if (own.step === 'withdraw') return { do: 'end', own, result: { ...HELD, definite: !settings.keepsSession } };
  if (op.op === 'read' || op.op === 'write' || op.op === 'compareAndWrite') {
    return answerData(own, { ok: false, why: 'timeout' });
  }
  if (settings.onTimeout === 'give-up' || op.op === 'extend') return { do: 'end', own, result: IN_DOUBT };
  switch (own.step) {
    case 'lease':
      return grantLease(settings, own, context);
    case 'enter':
      return createKey(own, context);
    case 'before':
      return findPredecessor(settings, own, context);
    case 'recheck':
      return recheck(own, context);
    case 'refresh':
      return takeTurn(own, context);
    case 'leave':
      return unlock(settings, own, context);
    default:
      return { do: 'await-answers', own };
  }
}

// ---- get a lease and create a key

function grantLease(settings: Settings, own: Own, { op, unique }: RecipeContext): Next<Own> {
  const ttl = op.op === 'acquire' ? op.ttl : 0;
  const id = settings.session === 'shared' ? SHARED_SESSION : unique;
  const asking: Own = { ...own, step: 'lease', ...(settings.keepsSession ? { lease: id } : {}) };
  return ask(asking, `LeaseGrant ${id} ${ttl}`, { rpc: 'LeaseGrant', id, ttl });
}

function renewLease(own: Own, { unique }: RecipeContext): Next<Own> {
  return { do: 'ask', own, step: 'lease again', asks: [keepAlive(own, unique)] };
}

function onLeaseAnswer(settings: Settings, own: Own, answer: LeaseAnswer, context: RecipeContext): Next<Own> {
  // The answer to the first try was lost, and the client cannot know how much of the lease is left. So it renews it.
  if (answer.error === LEASE_EXISTS) return renewLease(own, context);
  const until = counted(answer, context.clock);
  if (until === null) return grantLease(settings, own, context);
  return { ...createKey({ ...own, until }, context), keepAlive: true };
}

/** Without heartbeats, the lease of an earlier acquisition may be almost over. */
function withOldLease(own: Own, context: RecipeContext): Next<Own> {
  const isAlive = renews(context) && own.until !== null && !isOver(own.until, context.clock.monotonic);
  return isAlive ? { ...createKey(own, context), keepAlive: true } : renewLease(own, context);
}

function createKey(own: Own, { unique }: RecipeContext): Next<Own> {
  const key = keyOf(own, unique);
  const compare: Compare = { key, target: 'create', is: '=', revision: 0 };
  const first: Op = { op: 'first', prefix: `${own.folder}/` };
  const success: readonly Op[] = [{ op: 'put', key, value: '', lease: leaseOf(own, unique) }, first];
  const failure: readonly Op[] = [{ op: 'get', key }, first];
  return txn({ ...own, step: 'enter' }, `Txn create(${key})=0 ? put`, [compare], success, failure);
}

// ---- take the lock, or wait for the key before

function onKeyCreated(settings: Settings, own: Own, answer: TxnAnswer, context: RecipeContext): Next<Own> {
  const { revision, succeeded, results, error } = answer;
  if (error !== null) return { do: 'end', own, result: LOST };
  // If the answer to an earlier try was lost, the key already exists. Its name says that it is this client's (F7).
  const create = succeeded ? revision : (results[0]?.kvs[0]?.create ?? 0);
  const inside: Own = { ...own, create };
  return results[1]?.kvs[0]?.create === create ? hold(inside, context) : findPredecessor(settings, inside, context);
}

function findPredecessor(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  if (own.hurried) return withdraw(settings, own, context);
  const last: Op = { op: 'lastBefore', prefix: `${own.folder}/`, revision: own.create };
  const name: Phrase = (wording) => `Get ${own.folder}/ last before ${wording.token(own.create)}`;
  return { ...txn({ ...own, step: 'before' }, name, [], [last], []), alarm: null };
}

function waitFor(settings: Settings, own: Own, { key }: KeyValue, seenAt: number, context: RecipeContext): Next<Own> {
  if (own.hurried) return withdraw(settings, own, context);
  const first = own.before === null;
  const queued: Own = { ...own, step: 'queue', until: renews(context) ? own.until : null, before: { key, seenAt } };
  return {
    do: 'await-message',
    own: queued,
    tell: [watch({ key, seenAt }), ...(first ? [] : queueKeepAlive(own, context))],
    ...nextAlarm(settings, context),
  };
}

/** A client without `renew` still keeps its lease alive while it waits. */
function queueKeepAlive(own: Own, context: RecipeContext): readonly Ask[] {
  return renews(context) ? [] : [keepAlive(own, context.unique)];
}

/**
 * When to send a keep-alive, and to watch again if messages can get lost. The real library watches again when it
 * reconnects.
 */
function nextAlarm(settings: Settings, context: RecipeContext): { readonly alarm?: Ms } {
  const { op } = context;
  if (op.op !== 'acquire' || (renews(context) && settings.timeout >= FOREVER)) return {};
  return { alarm: Math.max(1, Math.floor(op.ttl / 2)) };
}

function goOnWaiting(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  const again = own.before && settings.timeout < FOREVER ? [watch(own.before)] : [];
  return {
    do: 'await-message',
    own,
    tell: [...queueKeepAlive(own, context), ...again],
    ...nextAlarm(settings, context),
  };
}

function recheck(own: Own, { unique }: RecipeContext): Next<Own> {
  const key = keyOf(own, unique);
  return txn({ ...own, step: 'recheck' }, `Get ${key}`, [], [{ op: 'get', key }], []);
}

function takeTurn(own: Own, context: RecipeContext): Next<Own> {
  const { unique } = context;
  if (renews(context)) return hold(own, context);
  return { do: 'ask', own: { ...own, step: 'refresh' }, step: 'refresh', asks: [keepAlive(own, unique)] };
}

function hold(own: Own, context: RecipeContext): Next<Own> {
  const validUntil = own.until && instantOf(own.until);
  const held: Own = { ...own, step: 'held', before: null };
  // A client that sends keep-alives notices when no answer has come for the length of a lease (`session.Done()` in Go).
  const alarm =
    renews(context) && validUntil ? { alarm: Math.max(0, validUntil.$at - context.clock.monotonic.$at) } : {};
  return { do: 'end', own: held, result: { ok: true, fence: own.create, validUntil }, ...alarm };
}

function onExtended(own: Own, answer: LeaseAnswer, clock: LocalClock): Next<Own> {
  const until = counted(answer, clock);
  if (until === null) return { do: 'end', own, result: LOST };
  return { do: 'end', own: { ...own, until }, result: { ok: true, fence: own.create, validUntil: instantOf(until) } };
}

// ---- release the lock, or leave the queue

function unlock(settings: Settings, own: Own, { unique }: RecipeContext, why: Step = 'leave'): Next<Own> {
  const key = keyOf(own, unique);
  const step: Own = { ...own, step: why };
  const remove: readonly Op[] = [{ op: 'delete', key }];
  // A client that cleans up may never have learned its revision.
  if (settings.release === 'delete' || own.create === 0) return txn(step, `Delete ${key}`, [], remove, []);
  const isMine: Compare = { key, target: 'create', is: '=', revision: own.create };
  return txn(step, (wording) => `Txn create(${key})=${wording.token(own.create)} ? delete`, [isMine], remove, []);
}

function onUnlocked(settings: Settings, own: Own, { results }: TxnAnswer, context: RecipeContext): Next<Own> {
  // An earlier try may have deleted the key already.
  const gone = results[0]?.deleted === 1 || context.inDoubt;
  if (!gone) return { do: 'end', own, result: LOST };
  const tell = settings.keepsSession ? [] : [revoke(context.unique)];
  return { do: 'end', own, tell, result: { ok: true, fence: own.create, validUntil: null } };
}

function withdraw(settings: Settings, own: Own, context: RecipeContext): Next<Own> {
  if (settings.keepsSession) return unlock(settings, own, context, 'withdraw');
  return { do: 'ask', own: { ...own, step: 'withdraw' }, step: 'withdraw', asks: [revoke(context.unique)] };
}

// ---- data in etcd itself: a write succeeds only if the client's key still exists

function accessData(own: Own, { op: what, known }: DataOp, { unique }: RecipeContext): Next<Own> {
  const get: Op = { op: 'get', key: DATA };
  const noted = (value: number): DataAccess => ({
    what: what === 'read' ? 'read' : 'write',
    fence: own.create,
    value,
  });
  if (what === 'read') return txn(own, `Get ${DATA}`, [], [get], [], noted(known));
  const key = keyOf(own, unique);
  const isMine: Compare = { key, target: 'create', is: '=', revision: own.create };
  const isUnchanged: Compare = { key: DATA, target: 'mod', is: '=', revision: own.readAt };
  const compare = what === 'write' ? [isMine] : [isMine, isUnchanged];
  const put: Op = { op: 'put', key: DATA, value: known + 1, lease: null };
  const name: Phrase = (wording) =>
    `Txn create(${key})=${wording.token(own.create)} ? ${accessName(what, known, wording)}`;
  return txn(own, name, compare, [put], [{ op: 'get', key }, get], noted(known + 1));
}

function onDataAnswer(own: Own, { op: what, known }: DataOp, { revision, succeeded, results }: TxnAnswer): Next<Own> {
  if (what === 'read') {
    const kv = results[0]?.kvs[0];
    return answerData({ ...own, readAt: kv?.mod ?? 0 }, { ok: true, value: Number(kv?.value ?? 0) });
  }
  if (succeeded) return answerData({ ...own, readAt: revision }, { ok: true, value: known + 1 });
  const mine = results[0]?.kvs[0]?.create === own.create;
  return answerData(own, { ok: false, why: mine ? 'conflict' : 'refused' });
}

// ---- names and requests

function ownOf(folder: string): Own {
  return { folder, step: 'lease', create: 0, until: null, before: null, hurried: false, readAt: 0 };
}

function known(own: Own | null): Own {
  if (own === null) throw new Error('an etcd client must acquire before anything else');
  return own;
}

const renews = ({ op }: RecipeContext) => op.op === 'acquire' && op.renew !== undefined;

/**
 * The end of a lease, counted from the answer as in the Go client (recvKeepAliveLoop). Null if there is no such lease.
 */
function counted({ ttl }: LeaseAnswer, clock: LocalClock): Deadline | null {
  return ttl > 0 ? deadline(later(clock.monotonic, ttl)) : null;
}

function leaseOf({ lease }: Own, unique: string): string {
  return lease ?? unique;
}

function keyOf(own: Own, unique: string): string {
  return `${own.folder}/${leaseOf(own, unique)}`;
}

function revoke(id: string): Ask {
  return { to: ETCD, name: `LeaseRevoke ${id}`, body: { rpc: 'LeaseRevoke', id } };
}

function keepAlive(own: Own, unique: string): Ask {
  const id = leaseOf(own, unique);
  return { to: ETCD, name: `LeaseKeepAlive ${id}`, body: { rpc: 'LeaseKeepAlive', id } };
}

function watch({ key, seenAt }: { readonly key: string; readonly seenAt: number }): Ask {
  return { to: ETCD, name: `Watch ${key}`, body: { rpc: 'Watch', key, from: seenAt } };
}

function ask(own: Own, name: Phrase, body: Ask['body']): Next<Own> {
  return { do: 'ask', own, step: own.step, asks: [{ to: ETCD, name, body }] };
}

function txn(
  own: Own,
  name: Phrase,
  compare: readonly Compare[],
  success: readonly Op[],
  failure: readonly Op[],
  access: DataAccess | null = null,
): Next<Own> {
  const body = { rpc: 'Txn', compare, success, failure, access };
  // A data access does not change the client's step; its tag has the name of the operation instead.
  return { do: 'ask', own, ...(access === null ? { step: own.step } : {}), asks: [{ to: ETCD, name, body }] };
}

function answerData(own: Own, data: DataResult): Next<Own> {
  return { do: 'answer', own, data };
}

export const etcd: Backend = {
  id: 'etcd',
  title: 'etcd',
  knobs: ['data', 'durable', 'guaranteedDelete', 'recheckOwnKey', 'release', 'session', 'sweep'],
  defaults: { release: 'delete' },
  tokens: () => 'rising',
  expires: () => true,
  heartbeatsPerTtl: 3,
  removals: ['break'],
  countsFromAnswer: true,
  holdsData: ({ data }) => data === 'inside',
  failover: () => ({ [ETCD]: ETCD }),
  servers: (options) => ({ [ETCD]: etcdServer(options) }),
  client: (options) => conversation(recipe(options), options),
};
