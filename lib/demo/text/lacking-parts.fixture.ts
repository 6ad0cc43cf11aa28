// The parts that each system does not have. It shares nothing with story/terms.ts.
import { FOREVER, type Scenario } from '#lib/lock/index.ts';

const parts = {
  lock: /(?<!no |without a )\block(s|ed)?\b/,
  lease: /\bleases?\b/,
  expiry: /\bttl\b|\bexpir(e|es|ed|y)\b|time left/,
  session: /\bsessions?\b/,
  transaction: /\btransactions?\b|rolled back/,
  replica: /\b(replica|primary)\b/,
  election: /\belect(s|ed)?\b|new leader/,
  majority: /\bmajority\b/,
};

const has: Record<string, string> = {
  // Its store may be a database.
  none: 'transaction',
  mutex: 'lock',
  redis: 'lock lease expiry',
  'redis-replica': 'lock lease expiry replica',
  redlock: 'lock lease expiry majority',
  semaphore: 'lock lease expiry',
  zookeeper: 'lock session expiry election majority',
  consul: 'lock session expiry election majority',
  hazelcast: 'lock session expiry election majority',
  chubby: 'lock session lease expiry election majority',
  etcd: 'lock session lease expiry election majority',
  'kubernetes-lease': 'lock lease expiry election majority',
  dynamodb: 'lock lease expiry',
  sql: 'lock session transaction',
  spanner: 'lock transaction election majority',
  'visibility-timeout': 'lock expiry',
  'conditional-update': 'transaction',
  'unique-constraint': 'transaction',
  'idempotency-key': 'transaction',
  queue: '',
};

/** Finds a word for a part that this system lacks. */
export function lackingParts({ backend, options = {}, clients }: Scenario): RegExp {
  const storesLease = options.rowLock === 'lease-row' || (backend === 'spanner' && options.data === 'outside');
  const isEndless = Object.values(clients)[0].lines.some(({ run }) => run.op === 'acquire' && run.ttl === FOREVER);
  const own = [...has[backend].split(' '), ...(storesLease ? ['lease', 'expiry'] : [])];
  const lacking = Object.entries(parts).filter(([part]) => !own.includes(part) || (isEndless && part === 'lease'));
  return new RegExp(lacking.map(([, { source }]) => source).join('|'), 'i');
}
