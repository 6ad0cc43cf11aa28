// Numbers of real systems, each once, with its source. The drills and the cheat sheet use them, and tests compare
// lessons, cards and questions with them.
import type { Source } from './sources.ts';

export type Constant = {
  readonly system: string;
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  readonly cite: Source['key'];
  /** Left off the cheat sheet, which is one printed page of what interviewers ask for. */
  readonly detail?: true;
};

const constant = (system: string, what: string, value: number, unit: string, cite: string): Constant => ({
  system,
  what,
  value,
  unit,
  cite,
});

const detail = (...of: Parameters<typeof constant>): Constant => ({ ...constant(...of), detail: true });

export const constants = {
  redlockNodes: detail('Redlock', 'nodes in the documentation’s example', 5, 'nodes', 'redis-locks'),
  redlockMajority: detail('Redlock', 'majority of five', 3, 'nodes', 'redis-locks'),
  redlockLeastWait: detail('Redlock', 'shortest wait for one node, with a TTL of 10 s', 5, 'ms', 'redis-locks'),
  redlockMostWait: detail('Redlock', 'longest wait for one node, with a TTL of 10 s', 50, 'ms', 'redis-locks'),
  redlockTtl: detail('Redlock', 'TTL in the documentation’s example of waits', 10, 's', 'redis-locks'),
  redisPx: detail('Redis', 'PX in the documentation’s example', 30_000, 'ms', 'redis-locks'),
  nodeRedlockExtra: detail('node-redlock', 'fixed allowance on top of 1 % drift', 2, 'ms', 'node-redlock'),
  nodeRedlockThreshold: detail('node-redlock', 'extends when so much is left', 500, 'ms', 'node-redlock'),
  nodeRedlockDrift: detail('node-redlock', 'driftFactor', 0.01, 'of the TTL', 'node-redlock'),
  nodeRedlockRetries: detail('node-redlock', 'retryCount', 10, 'times', 'node-redlock'),
  nodeRedlockRetryDelay: detail('node-redlock', 'retryDelay', 200, 'ms', 'node-redlock'),
  nodeRedlockRetryJitter: detail('node-redlock', 'retryJitter in the code', 100, 'ms', 'node-redlock'),
  redissonWatchdog: constant('Redisson', 'lockWatchdogTimeout', 30, 's', 'redisson-src'),
  redissonRenewal: constant('Redisson', 'watchdog renews every', 10, 's', 'redisson-src'),
  redissonSync: detail('Redisson', 'slavesSyncTimeout', 1_000, 'ms', 'redisson-docs'),
  zookeeperLeastTicks: constant('ZooKeeper', 'shortest session', 2, 'ticks', 'zk-sessions'),
  zookeeperMostTicks: constant('ZooKeeper', 'longest session', 20, 'ticks', 'zk-sessions'),
  zookeeperTick: constant('ZooKeeper', 'tickTime in the sample configuration', 2_000, 'ms', 'zk-src'),
  zookeeperTickInCode: detail('ZooKeeper', 'tickTime in the code, if it is not set', 3_000, 'ms', 'zk-src'),
  zookeeperReadTimeout: detail('ZooKeeper client', 'read timeout', 2 / 3, 'of the session timeout', 'zk-src'),
  zookeeperPing: detail('ZooKeeper client', 'pings when idle for', 1 / 3, 'of the session timeout', 'zk-src'),
  zookeeperExpiry: detail('ZooKeeper client', 'declares itself expired', 4 / 3, 'of the session timeout', 'zk-src'),
  etcdSessionTtl: constant('etcd', 'TTL of a concurrency session in Go', 60, 's', 'etcd-src'),
  etcdctlTtl: constant('etcd', 'TTL of `etcdctl lock`', 10, 's', 'etcd-src'),
  etcdLeastLease: detail('etcd', 'shortest lease at defaults', 2, 's', 'etcd-src'),
  etcdKeepAlive: detail('etcd client', 'keepalive every', 1 / 3, 'of the TTL', 'etcd-src'),
  etcdKeepAliveLoop: detail('etcd client', 'looks for due keepalives every', 500, 'ms', 'etcd-src'),
  etcdRevocations: detail('etcd', 'leases revoked in a second, at most', 1_000, 'leases', 'etcd-src'),
  clientGoLease: constant('client-go in Kubernetes', 'leaseDuration', 15, 's', 'clientgo-le'),
  clientGoRenewDeadline: constant('client-go in Kubernetes', 'renewDeadline', 10, 's', 'clientgo-le'),
  clientGoRetry: constant('client-go in Kubernetes', 'retryPeriod', 2, 's', 'clientgo-le'),
  clientGoJitter: detail('client-go', 'JitterFactor', 1.2, 'of the retry period', 'clientgo-le'),
  consulLeastTtl: detail('Consul', 'shortest session TTL', 10, 's', 'consul-session-api'),
  consulMostTtl: detail('Consul', 'longest session TTL', 86_400, 's', 'consul-session-api'),
  consulLateness: detail('Consul', 'a session lasts, with a stable leader', 2, 'TTLs', 'consul-session-api'),
  consulLockTtl: detail('Consul', 'session TTL of the Go lock', 15, 's', 'consul-lock-go'),
  consulLockRenewal: detail('Consul', 'the Go lock renews every', 1 / 2, 'of the TTL', 'consul-lock-go'),
  consulLockRetry: detail('Consul', 'during a lock-delay, the Go lock retries after', 5, 's', 'consul-lock-go'),
  consulLockDelay: constant('Consul', 'default lock-delay', 15, 's', 'consul-sessions'),
  consulLeastLockDelay: detail('Consul', 'shortest lock-delay', 0, 's', 'consul-sessions'),
  consulMostLockDelay: detail('Consul', 'longest lock-delay', 60, 's', 'consul-sessions'),
  chubbyLease: constant('Chubby', 'session lease extension', 12, 's', 'chubby'),
  chubbyGrace: constant('Chubby', 'grace period', 45, 's', 'chubby'),
  chubbyMostLockDelay: detail('Chubby', 'longest lock-delay', 60, 's', 'chubby'),
  chubbyElection: detail('Chubby', 'one election seen', 6, 's', 'chubby'),
  chubbyShortElection: detail('Chubby', 'a shorter election seen', 4, 's', 'chubby'),
  chubbyMostElection: detail('Chubby', 'longest election seen', 30, 's', 'chubby'),
  dynamodbLease: constant('DynamoDB lock client', 'lease', 20, 's', 'ddb-lock'),
  dynamodbHeartbeat: constant('DynamoDB lock client', 'heartbeat', 5, 's', 'ddb-lock'),
  hazelcastSession: constant('Hazelcast 5.7 CP', 'session TTL', 60, 's', 'hz-cp-manual'),
  hazelcastHeartbeat: detail('Hazelcast 5.7 CP', 'heartbeat', 5, 's', 'hz-cp-manual'),
  spannerIdle: detail('Spanner', 'an idle transaction may be aborted after', 10, 's', 'spanner-idle'),
  spannerLeastEpsilon: detail('Spanner', 'smallest ε in 2012, about', 1, 'ms', 'spanner-paper'),
  spannerMostEpsilon: detail('Spanner', 'largest ε in 2012, about', 7, 'ms', 'spanner-paper'),
  spannerEpsilon: detail('Spanner', 'typical ε in 2012, about', 4, 'ms', 'spanner-paper'),
  innodbLockWait: detail('MySQL InnoDB', 'innodb_lock_wait_timeout', 50, 's', 'mysql-vars'),
  postgresDeadlock: detail('PostgreSQL', 'deadlock_timeout', 1, 's', 'pg-client'),
  postgresLockTimeout: detail('PostgreSQL', 'lock_timeout (0 is off)', 0, 's', 'pg-client'),
  postgresIdle: detail('PostgreSQL', 'idle_in_transaction_session_timeout (0 is off)', 0, 's', 'pg-client'),
  postgresKeepAlives: detail('PostgreSQL', 'tcp_keepalives_idle (0 is the system’s)', 0, 's', 'pg-conn'),
  postgresCheck: detail('PostgreSQL', 'client_connection_check_interval (0 is off)', 0, 's', 'pg-conn'),
  linuxKeepAlives: detail('Linux', 'idle time before the first TCP keepalive, about', 2, 'h', 'linux-tcp'),
} as const satisfies Readonly<Record<string, Constant>>;
