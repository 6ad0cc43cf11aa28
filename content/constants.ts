// Numbers of real systems, each once, with its source. The drills use them, and tests compare
// lessons, cards and questions with them.
import type { Source } from './sources.ts';

export type Constant = {
  readonly system: string;
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  readonly cite: Source['key'];
};

const constant = (system: string, what: string, value: number, unit: string, cite: string): Constant => ({
  system,
  what,
  value,
  unit,
  cite,
});

export const constants = {
  redlockNodes: constant('Redlock', 'nodes in the documentation’s example', 5, 'nodes', 'redis-locks'),
  redlockMajority: constant('Redlock', 'majority of five', 3, 'nodes', 'redis-locks'),
  redlockLeastWait: constant('Redlock', 'shortest wait for one node, with a TTL of 10 s', 5, 'ms', 'redis-locks'),
  redlockMostWait: constant('Redlock', 'longest wait for one node, with a TTL of 10 s', 50, 'ms', 'redis-locks'),
  redlockTtl: constant('Redlock', 'TTL in the documentation’s example of waits', 10, 's', 'redis-locks'),
  redisPx: constant('Redis', 'PX in the documentation’s example', 30_000, 'ms', 'redis-locks'),
  nodeRedlockExtra: constant('node-redlock', 'fixed allowance on top of 1 % drift', 2, 'ms', 'node-redlock'),
  nodeRedlockThreshold: constant('node-redlock', 'extends when so much is left', 500, 'ms', 'node-redlock'),
  nodeRedlockDrift: constant('node-redlock', 'driftFactor', 0.01, 'of the TTL', 'node-redlock'),
  nodeRedlockRetries: constant('node-redlock', 'retryCount', 10, 'times', 'node-redlock'),
  nodeRedlockRetryDelay: constant('node-redlock', 'retryDelay', 200, 'ms', 'node-redlock'),
  nodeRedlockRetryJitter: constant('node-redlock', 'retryJitter in the code', 100, 'ms', 'node-redlock'),
  redissonWatchdog: constant('Redisson', 'lockWatchdogTimeout', 30, 's', 'redisson-src'),
  redissonRenewal: constant('Redisson', 'watchdog renews every', 10, 's', 'redisson-src'),
  redissonSync: constant('Redisson', 'slavesSyncTimeout', 1_000, 'ms', 'redisson-docs'),
  zookeeperLeastTicks: constant('ZooKeeper', 'shortest session', 2, 'ticks', 'zk-sessions'),
  zookeeperMostTicks: constant('ZooKeeper', 'longest session', 20, 'ticks', 'zk-sessions'),
  zookeeperTick: constant('ZooKeeper', 'tickTime in the sample configuration', 2_000, 'ms', 'zk-src'),
  zookeeperTickInCode: constant('ZooKeeper', 'tickTime in the code, if it is not set', 3_000, 'ms', 'zk-src'),
  zookeeperReadTimeout: constant('ZooKeeper client', 'read timeout', 2 / 3, 'of the session timeout', 'zk-src'),
  zookeeperPing: constant('ZooKeeper client', 'pings when idle for', 1 / 3, 'of the session timeout', 'zk-src'),
  zookeeperExpiry: constant('ZooKeeper client', 'declares itself expired', 4 / 3, 'of the session timeout', 'zk-src'),
  etcdSessionTtl: constant('etcd', 'TTL of a concurrency session in Go', 60, 's', 'etcd-src'),
  etcdctlTtl: constant('etcd', 'TTL of `etcdctl lock`', 10, 's', 'etcd-src'),
  etcdLeastLease: constant('etcd', 'shortest lease at defaults', 2, 's', 'etcd-src'),
  etcdKeepAlive: constant('etcd client', 'keepalive every', 1 / 3, 'of the TTL', 'etcd-src'),
  etcdKeepAliveLoop: constant('etcd client', 'looks for due keepalives every', 500, 'ms', 'etcd-src'),
  etcdRevocations: constant('etcd', 'leases revoked in a second, at most', 1_000, 'leases', 'etcd-src'),
  clientGoLease: constant('client-go in Kubernetes', 'leaseDuration', 15, 's', 'clientgo-le'),
  clientGoRenewDeadline: constant('client-go in Kubernetes', 'renewDeadline', 10, 's', 'clientgo-le'),
  clientGoRetry: constant('client-go in Kubernetes', 'retryPeriod', 2, 's', 'clientgo-le'),
  clientGoJitter: constant('client-go', 'JitterFactor', 1.2, 'of the retry period', 'clientgo-le'),
  consulLeastTtl: constant('Consul', 'shortest session TTL', 10, 's', 'consul-session-api'),
  consulMostTtl: constant('Consul', 'longest session TTL', 86_400, 's', 'consul-session-api'),
  consulLateness: constant('Consul', 'a session lasts, with a stable leader', 2, 'TTLs', 'consul-session-api'),
  consulLockTtl: constant('Consul', 'session TTL of the Go lock', 15, 's', 'consul-lock-go'),
  consulLockRenewal: constant('Consul', 'the Go lock renews every', 1 / 2, 'of the TTL', 'consul-lock-go'),
  consulLockRetry: constant('Consul', 'during a lock-delay, the Go lock retries after', 5, 's', 'consul-lock-go'),
  consulLockDelay: constant('Consul', 'default lock-delay', 15, 's', 'consul-sessions'),
  consulLeastLockDelay: constant('Consul', 'shortest lock-delay', 0, 's', 'consul-sessions'),
  consulMostLockDelay: constant('Consul', 'longest lock-delay', 60, 's', 'consul-sessions'),
  chubbyLease: constant('Chubby', 'session lease extension', 12, 's', 'chubby'),
  chubbyGrace: constant('Chubby', 'grace period', 45, 's', 'chubby'),
  chubbyMostLockDelay: constant('Chubby', 'longest lock-delay', 60, 's', 'chubby'),
  chubbyElection: constant('Chubby', 'one election seen', 6, 's', 'chubby'),
  chubbyShortElection: constant('Chubby', 'a shorter election seen', 4, 's', 'chubby'),
  chubbyMostElection: constant('Chubby', 'longest election seen', 30, 's', 'chubby'),
  dynamodbLease: constant('DynamoDB lock client', 'lease', 20, 's', 'ddb-lock'),
  dynamodbHeartbeat: constant('DynamoDB lock client', 'heartbeat', 5, 's', 'ddb-lock'),
  hazelcastSession: constant('Hazelcast 5.7 CP', 'session TTL', 60, 's', 'hz-cp-manual'),
  hazelcastHeartbeat: constant('Hazelcast 5.7 CP', 'heartbeat', 5, 's', 'hz-cp-manual'),
  spannerIdle: constant('Spanner', 'an idle transaction may be aborted after', 10, 's', 'spanner-idle'),
  spannerLeastEpsilon: constant('Spanner', 'smallest ε in 2012, about', 1, 'ms', 'spanner-paper'),
  spannerMostEpsilon: constant('Spanner', 'largest ε in 2012, about', 7, 'ms', 'spanner-paper'),
  spannerEpsilon: constant('Spanner', 'typical ε in 2012, about', 4, 'ms', 'spanner-paper'),
  innodbLockWait: constant('MySQL InnoDB', 'innodb_lock_wait_timeout', 50, 's', 'mysql-vars'),
  postgresDeadlock: constant('PostgreSQL', 'deadlock_timeout', 1, 's', 'pg-client'),
  postgresLockTimeout: constant('PostgreSQL', 'lock_timeout (0 is off)', 0, 's', 'pg-client'),
  postgresIdle: constant('PostgreSQL', 'idle_in_transaction_session_timeout (0 is off)', 0, 's', 'pg-client'),
  postgresKeepAlives: constant('PostgreSQL', 'tcp_keepalives_idle (0 is the system’s)', 0, 's', 'pg-conn'),
  postgresCheck: constant('PostgreSQL', 'client_connection_check_interval (0 is off)', 0, 's', 'pg-conn'),
  linuxKeepAlives: constant('Linux', 'idle time before the first TCP keepalive, about', 2, 'h', 'linux-tcp'),
} as const satisfies Readonly<Record<string, Constant>>;
