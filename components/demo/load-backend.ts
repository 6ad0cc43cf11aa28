// Fetches the one backend that a demo in a lesson needs. All backends together would be two fifths of the lesson's
// scripts.
import type { Backend, BackendId } from '#lib/lock/index.ts';

const files: { readonly [id: BackendId]: (() => Promise<Backend>) | undefined } = {
  chubby: async () => (await import('#lib/lock/backends/chubby.ts')).chubby,
  'conditional-update': async () => (await import('#lib/lock/backends/conditional-update.ts')).conditionalUpdate,
  consul: async () => (await import('#lib/lock/backends/consul.ts')).consul,
  dynamodb: async () => (await import('#lib/lock/backends/dynamodb.ts')).dynamodb,
  etcd: async () => (await import('#lib/lock/backends/etcd.ts')).etcd,
  hazelcast: async () => (await import('#lib/lock/backends/hazelcast.ts')).hazelcast,
  'idempotency-key': async () => (await import('#lib/lock/backends/idempotency-key.ts')).idempotencyKey,
  'kubernetes-lease': async () => (await import('#lib/lock/backends/kubernetes-lease.ts')).kubernetesLease,
  mutex: async () => (await import('#lib/lock/backends/mutex.ts')).mutex,
  none: async () => (await import('#lib/lock/backends/none.ts')).none,
  queue: async () => (await import('#lib/lock/backends/queue.ts')).queue,
  'redis-replica': async () => (await import('#lib/lock/backends/redis-replica.ts')).redisReplica,
  redis: async () => (await import('#lib/lock/backends/redis.ts')).redis,
  redlock: async () => (await import('#lib/lock/backends/redlock.ts')).redlock,
  semaphore: async () => (await import('#lib/lock/backends/semaphore.ts')).semaphore,
  spanner: async () => (await import('#lib/lock/backends/spanner.ts')).spanner,
  sql: async () => (await import('#lib/lock/backends/sql.ts')).sql,
  'unique-constraint': async () => (await import('#lib/lock/backends/unique-constraint.ts')).uniqueConstraint,
  'visibility-timeout': async () => (await import('#lib/lock/backends/visibility-timeout.ts')).visibilityTimeout,
  zookeeper: async () => (await import('#lib/lock/backends/zookeeper.ts')).zookeeper,
};

/** A new backend works without a line above; its lessons then load all of them. */
export const loadBackend = async (id: BackendId): Promise<Backend> =>
  (await files[id]?.()) ?? (await import('#lib/lock/backends/registry.ts')).backends[id]!;
