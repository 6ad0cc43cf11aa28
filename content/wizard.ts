// The wizard's questions, and its candidates in order of preference: solutions without a lock come first. Each
// candidate judges the answers by itself (content/wizard/), and lib/wizard combines the results. A reader may take a
// plausible wrong turn, so each outcome also names the simpler design next to it.
import type { Tree } from '#lib/wizard/tree.ts';
import { cutOff, proxy, stateMachine } from './wizard/across-systems.ts';
import { bestEffortLease, redis, redlock } from './wizard/best-effort.ts';
import { sharedRefresh, singleFlight, versionedEntry } from './wizard/caches.ts';
import { conditionalPut, conditionalUpdate, versionColumn } from './wizard/conditional-writes.ts';
import { atomicCounter, escrow, shardedCounter } from './wizard/counters.ts';
import { counterRow, semaphore, sequence } from './wizard/counting.ts';
import { demos } from './wizard/demos/index.ts';
import { doNothing, idempotencyKey, uniqueConstraint, uniqueRun } from './wizard/duplicates.ts';
import { newerWins, outbox, saga } from './wizard/events.ts';
import { etcd, k8sLease, leaseRow, storeLease, zookeeper } from './wizard/fenced-leases.ts';
import { atomicPublish, localLock } from './wizard/files.ts';
import { advisoryLock, exclusionConstraint, selectForUpdate, serializable } from './wizard/in-the-database.ts';
import { cronJob, importOnce, jobClaim, lockObject } from './wizard/long-work.ts';
import { objections } from './wizard/objections.ts';
import { oldLinks } from './wizard/old-links.ts';
import { practices } from './wizard/practices.ts';
import { questions } from './wizard/questions/index.ts';
import { opening } from './wizard/questions/needs.ts';
import { queue } from './wizard/queue.ts';
import { homeRegion, spanner } from './wizard/regions.ts';
import { reservation } from './wizard/reservation.ts';
import { turningPoints } from './wizard/turning-points.ts';

export const wizard: Tree = {
  questions,
  candidates: [
    doNothing,
    uniqueRun,
    cronJob,
    importOnce,
    singleFlight,
    versionedEntry,
    conditionalUpdate,
    versionColumn,
    escrow,
    uniqueConstraint,
    atomicCounter,
    shardedCounter,
    idempotencyKey,
    conditionalPut,
    newerWins,
    outbox,
    saga,
    sequence,
    counterRow,
    atomicPublish,
    localLock,
    semaphore,
    lockObject,
    reservation,
    jobClaim,
    selectForUpdate,
    exclusionConstraint,
    serializable,
    spanner,
    homeRegion,
    advisoryLock,
    stateMachine,
    queue,
    sharedRefresh,
    bestEffortLease,
    redis,
    k8sLease,
    etcd,
    zookeeper,
    leaseRow,
    storeLease,
    proxy,
    cutOff,
    redlock,
  ],
  askedAbout: [redis.id, redlock.id, zookeeper.id, etcd.id],
  practices,
  objections,
  demos,
  turningPoints,
  opening,
  oldLinks,
};
