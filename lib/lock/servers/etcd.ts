// A small etcd: a key-value store with one revision counter, transactions, leases, and watches. When a lease ends, its
// keys are deleted. Sources: etcd's API reference (v3) and server/lease/lessor.go.
// One actor stands for the whole cluster. Thanks to Raft, a cluster executes one request at a time and forgets none;
// Jepsen's tests of keys and transactions confirm that.
// The leader times the leases. A new leader gives each lease its full length again, plus an election, so a lease may
// last too long but never too short. (In some versions a stalled old leader revoked live leases: issues 12528 and
// 15247, fixed by PR 16822.) Left out: reads of old revisions and serializable (stale) reads, which no lock recipe
// uses; compaction; followers; and restoring a snapshot, after which revisions, and so tokens, can repeat unless they
// are raised (F14). An election takes no time, since for a client it is just a delay of messages.
import { accessNote } from '../model/resource.ts';
import { deadline, isOver, later } from '../model/time.ts';
import type {
  Actor,
  BackendOptions,
  Command,
  Deadline,
  LocalClock,
  Ms,
  NodeId,
  Phrase,
  Wording,
} from '../types/index.ts';
import { type First, folderOf, queueService } from './queue.ts';
import { type ByKey, mapRows, withoutRow, withRow } from './table.ts';

export const ETCD: NodeId = 'etcd';

/** 1000 ms in a real cluster, where leases last seconds or a minute. So a millisecond here stands for a second. */
const ELECTION_TIMEOUT: Ms = 1;
/** One and a half elections, rounded up. Shorter leases are extended to this. */
const MIN_LEASE_TTL: Ms = 2;

// ---- messages: an answer has the `tag` of its request; null if the client wants no answer ---------------------------

type Value = string | number;
export type KeyValue = { readonly key: string; readonly value: Value; readonly create: number; readonly mod: number };

export type Compare = {
  readonly key: string;
  readonly target: 'create' | 'mod';
  readonly is: '=' | '!=' | '<' | '>';
  /** A key that does not exist has revision 0. */
  readonly revision: number;
};
export type Op =
  | { readonly op: 'put'; readonly key: string; readonly value: Value; readonly lease: string | null }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'get'; readonly key: string }
  /** The key with this prefix that was created first. */
  | { readonly op: 'first'; readonly prefix: string }
  /** The key with this prefix that was created last, but before this revision. */
  | { readonly op: 'lastBefore'; readonly prefix: string; readonly revision: number };
/** For events: the transaction reads or writes the protected data with this token. */
export type DataAccess = { readonly what: 'read' | 'write'; readonly fence: number; readonly value: number };

export type EtcdRequest = { readonly tag: string | null } /** A client may choose the id of its lease, as here. */ & (
  | { readonly rpc: 'LeaseGrant'; readonly id: string; readonly ttl: Ms }
  | { readonly rpc: 'LeaseKeepAlive'; readonly id: string }
  | { readonly rpc: 'LeaseRevoke'; readonly id: string }
  /** A single Put, Get or Delete is a transaction without comparisons. */
  | {
      readonly rpc: 'Txn';
      readonly compare: readonly Compare[];
      readonly success: readonly Op[];
      readonly failure: readonly Op[];
      readonly access: DataAccess | null;
    }
  /** The client gets an event when the key that existed at revision `from` is deleted; at once, if it already is. */
  | { readonly rpc: 'Watch'; readonly key: string; readonly from: number }
);

/** The result of one operation in a transaction. */
type OpResult = { readonly kvs: readonly KeyValue[]; readonly deleted: number };
/** The answer to a keep-alive of an unknown lease has ttl 0 and no error. */
export type LeaseAnswer = { readonly ttl: Ms; readonly error: string | null };
export type TxnAnswer = {
  /** The revision of the store after the transaction. */
  readonly revision: number;
  readonly succeeded: boolean;
  readonly results: readonly OpResult[];
  readonly error: string | null;
};
export type EtcdWatchEvent = { readonly deleted: string };
export type EtcdAnswer = LeaseAnswer | TxnAnswer | EtcdWatchEvent;

const NO_LEASE = 'requested lease not found';
export const LEASE_EXISTS = 'lease already exists';

// ---- data -----------------------------------------------------------------------------------------------------------

type EtcdRow = {
  readonly value: Value;
  readonly create: number;
  readonly mod: number;
  readonly lease: string | null;
  /** A watch lasts until its key is deleted, because the client library renews it after a reconnect. */
  readonly watchers: readonly NodeId[];
};
/** `client` is only for events. */
type Lease = { readonly ttl: Ms; readonly until: Deadline; readonly client: NodeId };
type EtcdData = {
  readonly revision: number;
  readonly keys: ByKey<EtcdRow>;
  readonly leases: ByKey<Lease>;
};

/** The first write of a new cluster gets revision 2. */
const EMPTY: EtcdData = { revision: 1, keys: {}, leases: {} };

export function etcdServer({ durable, sweep }: BackendOptions): Actor<EtcdData, EtcdRequest> {
  const timed = (id: string, ttl: Ms): Command => {
    return { do: 'setTimer', key: endOf(id), after: [ttl, ttl + sweep] };
  };

  /** A new leader does not know how much of each lease was left. */
  const elect = (data: EtcdData, clock: LocalClock, commands: Command[]): EtcdData => {
    const leases = mapRows(data.leases, (lease, id) => {
      const ttl = lease.ttl + ELECTION_TIMEOUT;
      commands.push(timed(id, ttl));
      return { ...lease, until: deadline(later(clock.monotonic, ttl)) };
    });
    return { ...data, leases };
  };

  const serve = (data: EtcdData, from: NodeId, request: EtcdRequest, clock: LocalClock, commands: Command[]) => {
    const { tag } = request;
    const answer = (name: Phrase, body: EtcdAnswer) => {
      if (tag !== null) commands.push({ do: 'send', to: from, name, body: { tag, ...body } });
    };
    switch (request.rpc) {
      case 'LeaseGrant': {
        if (data.leases[request.id]) {
          answer(LEASE_EXISTS, { ttl: 0, error: LEASE_EXISTS });
          return data;
        }
        const ttl = Math.max(request.ttl, MIN_LEASE_TTL);
        const lease: Lease = { ttl, until: deadline(later(clock.monotonic, ttl)), client: from };
        commands.push(timed(request.id, ttl));
        answer(`lease ${request.id}, ttl ${ttl}`, { ttl, error: null });
        return { ...data, leases: withRow(data.leases, request.id, lease) };
      }
      case 'LeaseKeepAlive': {
        const lease = data.leases[request.id];
        // A lease that has ended cannot be renewed, even if its timer has not gone off yet.
        const over = lease !== undefined && isOver(lease.until, clock.monotonic);
        if (!lease || over) {
          answer('ttl 0', { ttl: 0, error: null });
          return over ? revoke(data, request.id, commands) : data;
        }
        commands.push(timed(request.id, lease.ttl));
        answer(`ttl ${lease.ttl}`, { ttl: lease.ttl, error: null });
        const until = deadline(later(clock.monotonic, lease.ttl));
        return { ...data, leases: withRow(data.leases, request.id, { ...lease, until }) };
      }
      case 'LeaseRevoke': {
        const known = data.leases[request.id] !== undefined;
        answer(known ? 'revoked' : NO_LEASE, { ttl: 0, error: known ? null : NO_LEASE });
        return known ? revoke(data, request.id, commands) : data;
      }
      case 'Txn': {
        const done = transact(data, request.compare, request.success, request.failure, commands);
        if (request.access) commands.push(noteAccess(from, request.access, done.answer));
        answer((wording) => nameOf(done.answer, request.compare.length > 0, wording), done.answer);
        return done.data;
      }
      case 'Watch': {
        const row = data.keys[request.key];
        if (!row || row.create > request.from) {
          commands.push(tell(from, request.key));
          return data;
        }
        if (row.watchers.includes(from)) return data;
        const watched = { ...row, watchers: [...row.watchers, from] };
        return { ...data, keys: withRow(data.keys, request.key, watched) };
      }
    }
  };

  return queueService({
    server: ETCD,
    empty: EMPTY,
    durable,
    elect,
    serve,
    expire(data, timer, commands) {
      const id = Object.keys(data.leases).find((lease) => endOf(lease) === timer);
      return id === undefined ? data : revoke(data, id, commands);
    },
    dropFirsts(data, commands) {
      const fences = Object.values(firsts(data)).map(({ fence }) => fence);
      const keys = Object.entries(data.keys).filter(([, { create }]) => fences.includes(create));
      return transact(
        data,
        [],
        keys.map(([key]) => ({ op: 'delete', key })),
        [],
        commands,
      ).data;
    },
    firsts,
  });
}

const endOf = (lease: string) => `lease ${lease} ends`;

function tell(to: NodeId, key: string): Command {
  return { do: 'send', to, name: `DELETE ${key}`, body: { tag: null, deleted: key } };
}

/** Ends a lease and deletes its keys, in one revision. */
function revoke(data: EtcdData, id: string, commands: Command[]): EtcdData {
  commands.push({ do: 'cancelTimer', key: endOf(id) });
  let keys = data.keys;
  for (const [key, row] of Object.entries(data.keys)) if (row.lease === id) keys = drop(keys, key, commands);
  const revision = keys === data.keys ? data.revision : data.revision + 1;
  return { revision, keys, leases: withoutRow(data.leases, id) };
}

function drop(keys: ByKey<EtcdRow>, key: string, commands: Command[]): ByKey<EtcdRow> {
  for (const watcher of keys[key]?.watchers ?? []) commands.push(tell(watcher, key));
  return withoutRow(keys, key);
}

// ---- transactions ---------------------------------------------------------------------------------------------------

function transact(
  data: EtcdData,
  compare: readonly Compare[],
  success: readonly Op[],
  failure: readonly Op[],
  commands: Command[],
): { readonly data: EtcdData; readonly answer: TxnAnswer } {
  const succeeded = compare.every((one) => isTrue(one, data.keys[one.key]));
  const ops = succeeded ? success : failure;
  const unknown = ops.some((op) => op.op === 'put' && op.lease !== null && !data.leases[op.lease]);
  if (unknown) return { data, answer: { revision: data.revision, succeeded: false, results: [], error: NO_LEASE } };

  // All writes of a transaction have the same revision. Later operations see what earlier ones wrote.
  const next = data.revision + 1;
  let keys = data.keys;
  const results = ops.map((op): OpResult => {
    switch (op.op) {
      case 'put': {
        const { create = next, watchers = [] } = keys[op.key] ?? {};
        keys = withRow(keys, op.key, { value: op.value, create, mod: next, lease: op.lease, watchers });
        return { kvs: [], deleted: 0 };
      }
      case 'delete': {
        const deleted = op.key in keys ? 1 : 0;
        if (deleted === 1) keys = drop(keys, op.key, commands);
        return { kvs: [], deleted };
      }
      default:
        return { kvs: find(keys, op), deleted: 0 };
    }
  });
  const revision = keys === data.keys ? data.revision : next;
  return { data: { ...data, revision, keys }, answer: { revision, succeeded, results, error: null } };
}

function isTrue({ target, is, revision }: Compare, row: EtcdRow | undefined): boolean {
  const actual = row?.[target] ?? 0;
  switch (is) {
    case '=':
      return actual === revision;
    case '!=':
      return actual !== revision;
    case '<':
      return actual < revision;
    case '>':
      return actual > revision;
  }
}

function find(keys: ByKey<EtcdRow>, op: Exclude<Op, { op: 'put' | 'delete' }>): readonly KeyValue[] {
  if (op.op === 'get') {
    const row = keys[op.key];
    return row ? [shown(op.key, row)] : [];
  }
  const below = op.op === 'lastBefore' ? op.revision : Number.MAX_SAFE_INTEGER;
  let best: KeyValue | null = null;
  for (const [key, row] of Object.entries(keys)) {
    if (!key.startsWith(op.prefix) || row.create >= below) continue;
    if (best && (op.op === 'first' ? best.create < row.create : best.create > row.create)) continue;
    best = shown(key, row);
  }
  return best ? [best] : [];
}

function shown(key: string, { value, create, mod }: EtcdRow): KeyValue {
  return { key, value, create, mod };
}

function nameOf({ succeeded, results, error }: TxnAnswer, compared: boolean, { token }: Wording): string {
  if (error !== null) return error;
  const found = results.map(({ kvs: [kv], deleted }) => {
    if (deleted > 0) return `deleted ${deleted}`;
    return kv ? `${kv.key} at ${token(kv.create)}` : '';
  });
  const said = [...(compared ? [succeeded ? 'yes' : 'no'] : []), ...found.filter((text) => text !== '')];
  return said.length > 0 ? said.join(', ') : 'none';
}

// ---- events ---------------------------------------------------------------------------------------------------------

/** The first key with a lease in each folder. */
function firsts({ keys, leases }: EtcdData): ByKey<First> {
  const found: { [folder: string]: First } = {};
  for (const [key, { create, lease }] of Object.entries(keys)) {
    const folder = folderOf(key);
    const owner = lease === null ? undefined : leases[lease];
    if (folder === null || !owner) continue;
    const best = found[folder];
    if (!best || create < best.fence) found[folder] = { who: owner.client, fence: create, until: owner.until };
  }
  return found;
}

function noteAccess(who: NodeId, { what, fence, value }: DataAccess, answer: TxnAnswer): Command {
  const read = Number(answer.results[0]?.kvs[0]?.value ?? 0);
  return accessNote({ who, what, fence, seen: 0, accepted: answer.succeeded, value: what === 'read' ? read : value });
}
