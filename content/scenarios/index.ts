// The registry of scenarios: one file and one line for each, in the order of the course. One test compares this list with the folder, and
// another one checks each `expect`.
import { check, type PropertyId, type Scenario, type Verdict } from '#lib/lock/index.ts';
import { bathroomKey } from './bathroom-key.ts';
import { blindDelete } from './blind-delete.ts';
import { brokenByHand } from './broken-by-hand.ts';
import { chargeUnderALock } from './charge-under-a-lock.ts';
import { chargeWithKey } from './charge-with-key.ts';
import { chubbyGrace } from './chubby-grace.ts';
import { consulLockDelay } from './consul-lock-delay.ts';
import { crashHolder } from './crash-holder.ts';
import { cronMinimumHold } from './cron-minimum-hold.ts';
import { cronTwoClocks } from './cron-two-clocks.ts';
import { cronUniqueRow } from './cron-unique-row.ts';
import { databaseTransaction } from './database-transaction.ts';
import { deadHolder } from './dead-holder.ts';
import { deadlockDetected } from './deadlock-detected.ts';
import { deadlockUndetected } from './deadlock-undetected.ts';
import { doubleClick } from './double-click.ts';
import { dynamodbOwnClock } from './dynamodb-own-clock.ts';
import { etcdExpiredWaiter } from './etcd-expired-waiter.ts';
import { etcdLateUnlock } from './etcd-late-unlock.ts';
import { evictedLock } from './evicted-lock.ts';
import { failoverForgets } from './failover-forgets.ts';
import { fastServerClock } from './fast-server-clock.ts';
import { fileIfMatch } from './file-if-match.ts';
import { hazelcastFence } from './hazelcast-fence.ts';
import { leaderEpoch } from './leader-epoch.ts';
import { longTtl } from './long-ttl.ts';
import { mutexThread } from './mutex-thread.ts';
import { noExpiry } from './no-expiry.ts';
import { pauseFenceSeal } from './pause-fence-seal.ts';
import { pauseFenceWrites } from './pause-fence-writes.ts';
import { pauseNoFence } from './pause-no-fence.ts';
import { pooledConnection } from './pooled-connection.ts';
import { queueOneConsumer } from './queue-one-consumer.ts';
import { rateLimitRace } from './rate-limit-race.ts';
import { redlockClockJump } from './redlock-clock-jump.ts';
import { redlockRestart } from './redlock-restart.ts';
import { refusedByOwnGrant } from './refused-by-own-grant.ts';
import { releaseSentTwice } from './release-sent-twice.ts';
import { safeDelete } from './safe-delete.ts';
import { seat14a } from './seat-14a.ts';
import { seat14aFenced } from './seat-14a-fenced.ts';
import { seat14aLocked } from './seat-14a-locked.ts';
import { seat14aLockedTwo } from './seat-14a-locked-two.ts';
import { seat14aPaused } from './seat-14a-paused.ts';
import { seat14aTwo } from './seat-14a-two.ts';
import { seat14aUnique } from './seat-14a-unique.ts';
import { semaphoreOneTooMany } from './semaphore-one-too-many.ts';
import { slowPacket } from './slow-packet.ts';
import { slowUpload } from './slow-upload.ts';
import { slowWorker } from './slow-worker.ts';
import { spannerAborts } from './spanner-aborts.ts';
import { tokenAgain } from './token-again.ts';
import { twoLeaders } from './two-leaders.ts';
import { twoPausesFenceWrites } from './two-pauses-fence-writes.ts';
import { waitOneOfTwo } from './wait-one-of-two.ts';
import { workerHangs } from './worker-hangs.ts';
import { zookeeperCheckOwner } from './zookeeper-check-owner.ts';
import { zookeeperCutOff } from './zookeeper-cut-off.ts';
import { zookeeperGuaranteedDelete } from './zookeeper-guaranteed-delete.ts';
import { zookeeperOldNode } from './zookeeper-old-node.ts';
import { zookeeperOrphan } from './zookeeper-orphan.ts';

export const scenarios: readonly Scenario[] = [
  seat14a,
  seat14aTwo,
  seat14aLocked,
  seat14aLockedTwo,
  mutexThread,
  bathroomKey,
  twoLeaders,
  leaderEpoch,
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
];

export function scenarioById(id: string): Scenario | undefined {
  return scenarios.find((scenario) => scenario.id === id);
}

/** The scenario on which claims about this one are searched: itself, or the small model that it names. */
export function searchedScenario(id: string): Scenario | undefined {
  const scenario = scenarioById(id);
  return scenario?.searchOn ? scenarioById(scenario.searchOn) : scenario;
}

/**
 * Runs a complete search and returns the result. For tests: it takes up to a few seconds, so call it once and keep the result. An unknown
 * id is an author's mistake and throws, with a list of the existing ids.
 */
export function checkClaim(scenarioId: string, property: PropertyId): Verdict {
  const scenario = searchedScenario(scenarioId);
  if (!scenario) {
    throw new Error(`there is no scenario '${scenarioId}'; there are ${scenarios.map(({ id }) => id).join(', ')}`);
  }
  return check(scenario, property);
}
