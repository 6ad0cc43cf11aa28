// "Did you mean": the known name that is closest to a mistyped one, or that people also use for it.
import MiniSearch from 'minisearch';

/** Other names for locks, faults, properties and flags. A name counts only where its target is among the known ones. */
const otherNames: { readonly [target: string]: readonly string[] } = {
  sql: ['postgres', 'postgresql', 'pg', 'mysql', 'database', 'db', 'advisory', 'pgbouncer'],
  'kubernetes-lease': ['k8s', 'kube', 'lease'],
  zookeeper: ['zk', 'curator', 'kazoo'],
  redis: ['redisson', 'valkey', 'setnx', 'shedlock'],
  'redis-replica': ['sentinel', 'redis-sentinel', 'redis-cluster'],
  'visibility-timeout': ['sqs', 'worker', 'workers'],
  queue: ['kafka'],
  'conditional-update': ['cas', 'optimistic'],
  pause: ['gc', 'freeze', 'stall'],
  crash: ['kill', 'die'],
  loss: ['drop', 'lose', 'lost'],
  partition: ['netsplit', 'cut'],
  clockRate: ['drift'],
  clockJump: ['skew'],
  break: ['unlock', 'force-unlock', 'delete'],
  'one-believer': ['mutual-exclusion', 'mutex', 'exclusion', 'safety'],
  'nobody-stuck': ['deadlock', 'no-deadlock', 'liveness'],
  'no-double-effect': ['idempotency', 'exactly-once', 'at-most-once'],
  ttl: ['lease', 'expiry'],
  hold: ['work'],
  renew: ['heartbeat'],
  fence: ['fencing'],
  'two-locks': ['locks', 'order'],
  holders: ['permits'],
};

/** Null if no name is close. */
export function closest(typed: string, known: readonly string[]): string | null {
  const plain = (name: string) => name.toLowerCase().replace(/[-_ ]/g, '');
  const namesOf = (id: string) => [id, ...(Object.hasOwn(otherNames, id) ? (otherNames[id] ?? []) : [])];
  const exact =
    known.find((id) => plain(id) === plain(typed)) ?? known.find((id) => namesOf(id).map(plain).includes(plain(typed)));
  const { length } = plain(typed);
  if (exact !== undefined || length < 3) return exact ?? null;
  const index = new MiniSearch({ fields: ['names'], tokenize: (text) => text.split(' ').map(plain) });
  index.addAll(known.map((id) => ({ id, names: namesOf(id).join(' ') })));
  // Two letters in the wrong order count as two edits.
  return (
    index.search(typed, { fuzzy: length < 5 ? 1 : Math.max(2, Math.floor(length / 4)), prefix: true })[0]?.id ?? null
  );
}

/**
 * For example "there is no lock 'k8s'; did you mean 'kubernetes-lease'?". Without a close name it lists them, or points
 * to `listedBy`.
 */
export function noSuch(what: string, typed: string, known: readonly string[], listedBy?: string): string {
  const meant = closest(typed, known);
  const help = meant !== null ? `did you mean '${meant}'?` : (listedBy ?? `there are ${known.join(', ')}`);
  return `there is no ${what} '${typed}'; ${help}`;
}
