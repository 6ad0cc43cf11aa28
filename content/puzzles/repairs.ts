// The puzzles of "Fix it": systems that other puzzles break, with the knobs that an engineer would try. Some knobs
// repair the system, some only cost something, and some do nothing. The engine decides which.

import type { Knob, RepairPuzzle } from '#lib/puzzles/repair.ts';
import { shortDuration } from '#lib/units.ts';
import { choicesOf } from '../failures.ts';
import { statement } from '../scenarios/catalogue/scenes.ts';

const fence: Knob = {
  name: 'What does the store check?',
  slug: 'what-the-store-checks',
  settings: [
    { label: 'Nothing', change: { fence: 'none' } },
    { label: 'Token on writes', slug: 'the-token-of-each-write', change: { fence: 'writes' } },
    { label: 'Token on reads too', slug: 'the-token-of-each-read-and-write', change: { fence: 'reads-and-writes' } },
  ],
};
const recheck: Knob = {
  name: 'Before the write',
  settings: [
    { label: 'Just write', change: { recheck: false } },
    { label: 'Check the lease', slug: 'look-at-the-clock-still-mine', change: { recheck: true } },
  ],
};
const renew: Knob = {
  name: 'Heartbeat',
  slug: 'renewal',
  settings: [
    { label: 'Never', change: { renew: 'none' } },
    { label: 'Every third of the lease', slug: 'after-each-third-of-the-lease', change: { renew: 'third' } },
  ],
};
const lease = (...lengths: readonly number[]): Knob => ({
  name: 'TTL',
  slug: 'lease',
  settings: lengths.map((ttl) => ({ label: shortDuration(ttl), slug: `${ttl}-ms`, change: { ttl } })),
});
const poll = (...lengths: readonly number[]): Knob => ({
  name: 'Retry after',
  slug: 'who-waits-asks-again-after',
  settings: lengths.map((ms) => ({
    label: shortDuration(ms),
    slug: `${ms}-ms`,
    change: { options: { retry: [ms, ms] } },
  })),
});

export const repairPuzzles: readonly RepairPuzzle[] = [
  {
    id: 'fix-paused-holder',
    title: 'Survive the pause',
    story: 'One worker may be paused for twice the length of its lease, however long you make the lease.',
    goal: 'Change the design so that no update is lost.',
    promises: ['no-lost-update'],
    base: { ...choicesOf('F2'), faults: [{ kind: 'pause', atMost: 1 }] },
    knobs: [lease(15, 30, 60), recheck, fence, poll(5, 15)],
    broken: [1, 0, 0, 1],
    lesson: 'fencing',
    scene: statement,
  },
  {
    id: 'fix-dead-holder',
    title: 'Recover from a crash',
    story: 'The work takes 12 s, and one worker may crash.',
    goal: 'Get the lock to a waiting worker within 34 s of the crash, and lose no update.',
    promises: ['nobody-stuck', 'no-lost-update'],
    base: { ...choicesOf('F1'), hold: 12, within: 34, network: [1, 2] },
    knobs: [
      lease(15, 24, 40),
      renew,
      {
        name: 'Retry after',
        slug: 'who-waits-asks-again-after',
        settings: [
          { label: '2 to 4 s', slug: '2-to-4-ms', change: { options: { retry: [2, 4] } } },
          { label: '4 to 8 s', slug: '4-to-8-ms', change: { options: { retry: [4, 8] } } },
          { label: '8 to 16 s', slug: '8-to-16-ms', change: { options: { retry: [8, 16] } } },
        ],
      },
    ],
    broken: [2, 0, 1],
    lesson: 'redis',
    scene: statement,
  },
  {
    id: 'fix-bare-delete',
    title: 'Release only your own lock',
    story: 'A worker may be paused for 33 s, and its release deletes the key without checking the owner.',
    goal: 'Let only the holder release the lock, and lose no update.',
    promises: ['only-owner-releases', 'no-lost-update'],
    base: choicesOf('F9'),
    knobs: [
      {
        name: 'Release',
        settings: [
          { label: 'DEL the key', change: { release: 'blind' } },
          { label: 'Delete if it is mine', slug: 'delete-if-the-value-is-mine', change: { release: 'safe' } },
        ],
      },
      fence,
      recheck,
      poll(5, 15),
    ],
    broken: [0, 0, 0, 1],
    lesson: 'redis',
    scene: statement,
  },
  {
    id: 'fix-failover',
    title: 'Survive the failover',
    story: 'The node that leads the lock service may fail once, and another takes over.',
    goal: 'Make sure that two workers never both believe that they hold the lock.',
    promises: ['one-believer'],
    base: { ...choicesOf('F4'), renew: 'none', patience: 40, maxStates: 60_000 },
    knobs: [
      {
        name: 'Who goes first?',
        slug: 'lock-service',
        settings: [
          { label: 'Redis', slug: 'redis-a-replica-copied-to-later', change: { lock: 'redis-replica' } },
          {
            label: 'Redis with WAIT',
            slug: 'redis-wait-for-one-copy-wait',
            change: { lock: 'redis-replica', options: { waitFor: 1 } },
          },
          { label: 'etcd', change: { lock: 'etcd' } },
          { label: 'ZooKeeper', change: { lock: 'zookeeper' } },
        ],
      },
      lease(30, 60),
      poll(5, 15),
    ],
    broken: [0, 0, 1],
    lesson: 'redlock-debate',
    scene: statement,
  },
  {
    id: 'fix-clock-jump',
    title: 'Survive the clock jump',
    story: 'The wall clock of one lock server may jump forward, by twice the lease.',
    goal: 'Make sure that two workers never both believe that they hold the lock.',
    promises: ['one-believer'],
    base: { ...choicesOf('F5'), faults: [{ kind: 'clockJump', atMost: 1 }], maxStates: 60_000 },
    knobs: [
      {
        name: 'Who goes first?',
        slug: 'lock-service',
        settings: [
          { label: 'Redlock', slug: 'redlock-three-nodes', change: { lock: 'redlock', options: { replicas: 3 } } },
          { label: 'One Redis', slug: 'redis-one-node', change: { lock: 'redis', options: { replicas: 1 } } },
          { label: 'etcd', change: { lock: 'etcd', options: { replicas: 1 } } },
          { label: 'ZooKeeper', change: { lock: 'zookeeper', options: { replicas: 1 } } },
        ],
      },
      lease(30, 60),
      poll(5, 15),
    ],
    broken: [0, 0, 1],
    lesson: 'redlock-debate',
    scene: statement,
  },
  {
    id: 'fix-hung-worker',
    title: 'The worker that hangs',
    story: 'The work hangs for 300 s.',
    goal: 'Get the lock to a waiting worker within 100 s, and lose no update.',
    promises: ['nobody-stuck', 'no-lost-update'],
    base: choicesOf('F11'),
    knobs: [renew, lease(15, 30, 60), fence, poll(5, 15)],
    broken: [1, 1, 0, 1],
    lesson: 'redis',
    scene: statement,
  },
  {
    id: 'fix-double-job',
    title: 'The job that runs twice',
    story: 'Two hosts start the same nightly job; the second host’s clock is 40 s behind. The work takes 1 s.',
    goal: 'Make sure that the job runs only once.',
    promises: ['no-double-effect'],
    base: choicesOf('F17'),
    knobs: [
      {
        name: 'Who goes first?',
        slug: 'what-keeps-the-second-one-out',
        settings: [
          { label: 'Redis', slug: 'a-lock-in-redis', change: { lock: 'redis' } },
          { label: 'etcd', slug: 'a-lock-in-etcd', change: { lock: 'etcd' } },
          { label: 'Unique row', slug: 'a-unique-row-for-the-night', change: { lock: 'unique-constraint' } },
          { label: 'Idempotency key', slug: 'an-idempotency-key', change: { lock: 'idempotency-key' } },
        ],
      },
      lease(30, 60),
      fence,
    ],
    broken: [0, 0, 0],
    lesson: 'use-cases',
    scene: statement,
  },
  {
    id: 'fix-fencing-gap',
    title: 'Close the gap',
    story: 'There may be two pauses, each twice as long as the lease. The store checks the token of each write.',
    goal: 'Change the design so that no update is lost.',
    promises: ['no-lost-update'],
    base: { ...choicesOf('F13'), faults: [{ kind: 'pause', atMost: 2 }] },
    knobs: [
      {
        name: 'Who goes first?',
        slug: 'what-keeps-the-others-out',
        settings: [
          { label: 'Redis', slug: 'a-lock-in-redis', change: { lock: 'redis' } },
          { label: 'ZooKeeper', slug: 'a-lock-in-zookeeper', change: { lock: 'zookeeper' } },
          {
            label: 'Row lock',
            slug: 'a-row-lock-in-the-database-that-has-the-number',
            change: { lock: 'sql', options: { data: 'inside' } },
          },
          { label: 'Conditional write', slug: 'no-lock-a-conditional-update', change: { lock: 'conditional-update' } },
        ],
      },
      fence,
      recheck,
    ],
    broken: [0, 1, 0],
    lesson: 'fencing',
    scene: statement,
  },
];
