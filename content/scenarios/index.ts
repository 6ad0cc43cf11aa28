// The registry of scenarios: one file and one line for each, in the order in which they are listed. One test compares
// this list with the folder, and another one checks each `expect`.
import type { Scenario } from '#lib/lock/index.ts';
import { databaseHolderCrash } from './databases/database-holder-crash.ts';
import { databaseRestart } from './databases/database-restart.ts';
import { databaseTransaction } from './databases/database-transaction.ts';
import { deadlockDetected } from './databases/deadlock-detected.ts';
import { deadlockUndetected } from './databases/deadlock-undetected.ts';
import { pooledConnection } from './databases/pooled-connection.ts';
import { seat14aConditional } from './databases/seat-14a-conditional.ts';
import { spannerAborts } from './databases/spanner-aborts.ts';
import { walletDeadlock } from './databases/wallet-deadlock.ts';
import { walletLocked } from './databases/wallet-locked.ts';
import { walletRace } from './databases/wallet-race.ts';
import { bathroomKey } from './leases/bathroom-key.ts';
import { crashHolder } from './leases/crash-holder.ts';
import { deadHolder } from './leases/dead-holder.ts';
import { fastServerClock } from './leases/fast-server-clock.ts';
import { longTtl } from './leases/long-ttl.ts';
import { mutexThread } from './leases/mutex-thread.ts';
import { pauseFenceSeal } from './leases/pause-fence-seal.ts';
import { pauseFenceWrites } from './leases/pause-fence-writes.ts';
import { pauseNoFence } from './leases/pause-no-fence.ts';
import { slowPacket } from './leases/slow-packet.ts';
import { tokenAgain } from './leases/token-again.ts';
import { twoPausesFenceWrites } from './leases/two-pauses-fence-writes.ts';
import { workerHangs } from './leases/worker-hangs.ts';
import { blindDelete } from './redis/blind-delete.ts';
import { brokenByHand } from './redis/broken-by-hand.ts';
import { evictedLock } from './redis/evicted-lock.ts';
import { failoverForgets } from './redis/failover-forgets.ts';
import { noExpiry } from './redis/no-expiry.ts';
import { redlockClockJump } from './redis/redlock-clock-jump.ts';
import { redlockFiveServers } from './redis/redlock-five-servers.ts';
import { redlockHolderCrash } from './redis/redlock-holder-crash.ts';
import { redlockPause } from './redis/redlock-pause.ts';
import { redlockRestart } from './redis/redlock-restart.ts';
import { redlockServerDown } from './redis/redlock-server-down.ts';
import { refusedByOwnGrant } from './redis/refused-by-own-grant.ts';
import { releaseSentTwice } from './redis/release-sent-twice.ts';
import { safeDelete } from './redis/safe-delete.ts';
import { semaphoreOneTooMany } from './redis/semaphore-one-too-many.ts';
import { waitOneOfTwo } from './redis/wait-one-of-two.ts';
import { chubbyGrace } from './services/chubby-grace.ts';
import { consulLockDelay } from './services/consul-lock-delay.ts';
import { dynamodbOwnClock } from './services/dynamodb-own-clock.ts';
import { etcdExpiredWaiter } from './services/etcd-expired-waiter.ts';
import { etcdFailover } from './services/etcd-failover.ts';
import { etcdHolderCrash } from './services/etcd-holder-crash.ts';
import { etcdLateUnlock } from './services/etcd-late-unlock.ts';
import { etcdPause } from './services/etcd-pause.ts';
import { hazelcastFence } from './services/hazelcast-fence.ts';
import { zookeeperCheckOwner } from './services/zookeeper-check-owner.ts';
import { zookeeperCutOff } from './services/zookeeper-cut-off.ts';
import { zookeeperFailover } from './services/zookeeper-failover.ts';
import { zookeeperFenced } from './services/zookeeper-fenced.ts';
import { zookeeperGuaranteedDelete } from './services/zookeeper-guaranteed-delete.ts';
import { zookeeperHolderCrash } from './services/zookeeper-holder-crash.ts';
import { zookeeperOldNode } from './services/zookeeper-old-node.ts';
import { zookeeperOrphan } from './services/zookeeper-orphan.ts';
import { zookeeperPause } from './services/zookeeper-pause.ts';
import { chargeUnderALock } from './use-cases/charge-under-a-lock.ts';
import { chargeWithKey } from './use-cases/charge-with-key.ts';
import { chargeWithoutKey } from './use-cases/charge-without-key.ts';
import { cronMinimumHold } from './use-cases/cron-minimum-hold.ts';
import { cronTwoClocks } from './use-cases/cron-two-clocks.ts';
import { cronUniqueRow } from './use-cases/cron-unique-row.ts';
import { doubleClick } from './use-cases/double-click.ts';
import { fileIfMatch } from './use-cases/file-if-match.ts';
import { leaderEpoch } from './use-cases/leader-epoch.ts';
import { queueOneConsumer } from './use-cases/queue-one-consumer.ts';
import { rateLimitRace } from './use-cases/rate-limit-race.ts';
import { seat14a } from './use-cases/seat-14a.ts';
import { seat14aFenced } from './use-cases/seat-14a-fenced.ts';
import { seat14aLocked } from './use-cases/seat-14a-locked.ts';
import { seat14aLockedTwo } from './use-cases/seat-14a-locked-two.ts';
import { seat14aPaused } from './use-cases/seat-14a-paused.ts';
import { seat14aTwo } from './use-cases/seat-14a-two.ts';
import { seat14aUnique } from './use-cases/seat-14a-unique.ts';
import { slowUpload } from './use-cases/slow-upload.ts';
import { slowWorker } from './use-cases/slow-worker.ts';
import { twoLeaders } from './use-cases/two-leaders.ts';

export const scenarios: readonly Scenario[] = [
  seat14a,
  seat14aTwo,
  seat14aConditional,
  walletRace,
  walletLocked,
  walletDeadlock,
  seat14aLocked,
  seat14aLockedTwo,
  mutexThread,
  bathroomKey,
  twoLeaders,
  leaderEpoch,
  chargeWithoutKey,
  chargeWithKey,
  cronTwoClocks,
  cronUniqueRow,
  rateLimitRace,
  fileIfMatch,
  noExpiry,
  deadlockUndetected,
  blindDelete,
  safeDelete,
  refusedByOwnGrant,
  releaseSentTwice,
  evictedLock,
  etcdExpiredWaiter,
  etcdLateUnlock,
  databaseTransaction,
  deadlockDetected,
  pooledConnection,
  dynamodbOwnClock,
  chubbyGrace,
  slowPacket,
  zookeeperCutOff,
  zookeeperOrphan,
  zookeeperGuaranteedDelete,
  zookeeperOldNode,
  zookeeperCheckOwner,
  slowUpload,
  crashHolder,
  deadHolder,
  workerHangs,
  slowWorker,
  fastServerClock,
  consulLockDelay,
  pauseNoFence,
  pauseFenceWrites,
  twoPausesFenceWrites,
  pauseFenceSeal,
  seat14aPaused,
  seat14aFenced,
  hazelcastFence,
  tokenAgain,
  redlockClockJump,
  redlockFiveServers,
  redlockRestart,
  spannerAborts,
  seat14aUnique,
  queueOneConsumer,
  doubleClick,
  failoverForgets,
  waitOneOfTwo,
  longTtl,
  chargeUnderALock,
  cronMinimumHold,
  brokenByHand,
  semaphoreOneTooMany,
  redlockHolderCrash,
  zookeeperHolderCrash,
  etcdHolderCrash,
  databaseHolderCrash,
  redlockServerDown,
  zookeeperFailover,
  etcdFailover,
  databaseRestart,
  redlockPause,
  zookeeperPause,
  etcdPause,
  zookeeperFenced,
];

export function scenarioById(id: string): Scenario | undefined {
  return scenarios.find((scenario) => scenario.id === id);
}

/** The scenario on which claims about this one are searched: itself, or the small model that it names. */
export function searchedScenario(id: string): Scenario | undefined {
  const scenario = scenarioById(id);
  return scenario?.searchOn ? scenarioById(scenario.searchOn) : scenario;
}
