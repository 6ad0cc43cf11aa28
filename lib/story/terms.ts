// What each system calls its parts. A sentence takes its nouns from here, so it names no part that the system lacks.
import {
  type BackendId,
  type Fence,
  FOREVER,
  type Ms,
  type NodeId,
  type Scenario,
  type Wording,
} from '#lib/lock/index.ts';
import { shortDuration } from '#lib/units.ts';
import { maxLaneClients } from './rush.ts';

export type Terms = {
  /** 'Redis', 'the queue'. */
  readonly service: string;
  readonly hold: Wording['hold'];
  /** How a hold ends without a release: 'key expires'. Null if it cannot. */
  readonly ends: string | null;
  /** The system's own name for its fencing token. */
  readonly token: string;
  /** What follows the death of a server. With 'standby', another consumer continues. */
  readonly afterDeath: 'restart' | 'replica' | 'election' | 'majority' | 'standby';
};

const key = { hold: 'lease', ends: 'key expires', token: 'token', afterDeath: 'restart' } as const;
const lease = { hold: 'lease', ends: 'lease expires', token: 'token', afterDeath: 'election' } as const;
const session = { hold: 'session', ends: 'session expires', afterDeath: 'election' } as const;
const transaction = { hold: 'transaction', ends: 'rolled back', token: 'token' } as const;
const noLock = { hold: null, ends: null, token: 'token', afterDeath: 'restart' } as const;

const systems: { readonly [id: BackendId]: Terms } = {
  none: { ...noLock, service: 'the store' },
  mutex: { ...noLock, service: 'the process', hold: 'lock' },
  redis: { ...key, service: 'Redis' },
  'redis-replica': { ...key, service: 'Redis', afterDeath: 'replica' },
  redlock: { ...key, service: 'Redlock', afterDeath: 'majority' },
  semaphore: { ...key, service: 'Redis', ends: 'permit expires' },
  zookeeper: { ...session, service: 'ZooKeeper', token: 'czxid' },
  consul: { ...session, service: 'Consul', token: 'LockIndex' },
  hazelcast: { ...session, service: 'Hazelcast', token: 'fence' },
  chubby: { ...session, service: 'Chubby', token: 'generation' },
  etcd: { ...lease, service: 'etcd', token: 'revision' },
  'kubernetes-lease': { ...lease, service: 'the API server' },
  dynamodb: { ...lease, service: 'DynamoDB', afterDeath: 'restart' },
  sql: { ...transaction, service: 'Postgres', afterDeath: 'restart' },
  spanner: { ...transaction, service: 'Spanner', ends: 'aborted', afterDeath: 'election' },
  'visibility-timeout': { ...key, service: 'the queue', hold: 'visibility timeout', ends: 'visible again' },
  'conditional-update': { ...noLock, service: 'Postgres' },
  'unique-constraint': { ...noLock, service: 'Postgres' },
  'idempotency-key': { ...noLock, service: 'Postgres' },
  queue: { ...noLock, service: 'the broker', token: 'epoch', afterDeath: 'standby' },
};

type Setup = Pick<Scenario, 'backend' | 'options'> & Partial<Pick<Scenario, 'clients'>>;

function termsWithOptions({ backend, options = {} }: Setup): Terms {
  // A learner's own lock runs on Redis.
  const terms = systems[backend] ?? { ...key, service: 'Redis' };
  const isLeaseRow = options.rowLock === 'lease-row' || (backend === 'spanner' && options.data === 'outside');
  if (isLeaseRow) return { ...terms, hold: lease.hold, ends: lease.ends };
  return options.rowLock === 'advisory-session' ? { ...terms, hold: 'session', ends: 'session ends' } : terms;
}

export function termsOf(setup: Setup): Terms {
  const terms = termsWithOptions(setup);
  const lines = Object.values(setup.clients ?? {})[0]?.lines ?? [];
  const lastsForever = terms.hold === 'lease' && lines.some(({ run }) => run.op === 'acquire' && run.ttl >= FOREVER);
  return lastsForever ? { ...terms, hold: 'lock', ends: null } : terms;
}

/** A scenario with a lease of this length counts real milliseconds. */
export const minRealLength: Ms = 1000;
export const isRealLength = (ttl: Ms): boolean => minRealLength <= ttl && ttl < FOREVER;

/** Most scenarios count a lease of 30 s as 30 ms, so that a search can try every moment. */
export const msPerSecondOf = ({ madeFrom, words }: Scenario): number =>
  (words?.isRealTime ?? isRealLength(madeFrom?.choices.ttl ?? 0)) ? 1000 : 1;

/** Never in minutes, so that a reader can compare the moments and the lengths of a run. */
export function timeWords(ms: Ms, msPerSecond: number): string {
  const seconds = Math.round((ms / msPerSecond) * 1000) / 1000;
  if (ms > 0 && ms < msPerSecond) return shortDuration(seconds);
  // `toLocaleString` is slow enough to show in a live press.
  return `${seconds < 1000 ? seconds : seconds.toLocaleString('en-US')} s`;
}

/** The lesson's story may start later than at token 1. */
export const tokenNumber = ({ words }: Pick<Scenario, 'words'>, fence: Fence): number =>
  fence === 0 ? 0 : fence + (words?.earlierGrants ?? 0);

/** What the reader calls a client, a server or a key: 'A', 'primary', 'server 2'. */
export function namesOf({ clients, backend, words = {} }: Scenario): (id: NodeId) => string {
  const numbered = (prefix: string, names: readonly string[]): [NodeId, string][] =>
    names.map((name, at) => [`${prefix}${at + 1}`, name]);
  const ids = Object.keys(clients);
  const digits = [...'123456789'];
  const replicas = [...(words.servers ?? ['primary', 'replica']), ...digits.slice(1).map((n) => `replica ${n}`)];
  const names = new Map([
    ...Object.entries(words.keys ?? {}),
    ...numbered('r', ids.length <= maxLaneClients ? [...'ABCD'] : ids.map((_, at) => `buyer ${at + 1}`)),
    ...numbered('redis', backend === 'redlock' ? digits.map((n) => `server ${n}`) : replicas),
  ]);
  return (id) => names.get(id) ?? id;
}
