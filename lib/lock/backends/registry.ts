// The registry of locks: one import and one name for each, in the order in which the course names them. A test keeps
// this list and the folder equal.
import type { Backend, BackendId } from '../types/index.ts';
import { chubby } from './chubby.ts';
import { conditionalUpdate } from './conditional-update.ts';
import { consul } from './consul.ts';
import { dynamodb } from './dynamodb.ts';
import { etcd } from './etcd.ts';
import { hazelcast } from './hazelcast.ts';
import { idempotencyKey } from './idempotency-key.ts';
import { kubernetesLease } from './kubernetes-lease.ts';
import { mutex } from './mutex.ts';
import { none } from './none.ts';
import { queue } from './queue.ts';
import { redis } from './redis.ts';
import { redisReplica } from './redis-replica.ts';
import { redlock } from './redlock.ts';
import { semaphore } from './semaphore.ts';
import { spanner } from './spanner.ts';
import { sql } from './sql.ts';
import { uniqueConstraint } from './unique-constraint.ts';
import { visibilityTimeout } from './visibility-timeout.ts';
import { zookeeper } from './zookeeper.ts';

const registered: readonly Backend[] = [
  none,
  mutex,
  redis,
  redisReplica,
  redlock,
  zookeeper,
  etcd,
  kubernetesLease,
  dynamodb,
  consul,
  hazelcast,
  chubby,
  sql,
  spanner,
  semaphore,
  visibilityTimeout,
  conditionalUpdate,
  uniqueConstraint,
  idempotencyKey,
  queue,
];

export const backends: { readonly [id: BackendId]: Backend } = Object.fromEntries(
  registered.map((backend) => [backend.id, backend]),
);

export const lockIds: readonly BackendId[] = registered.map(({ id }) => id);
