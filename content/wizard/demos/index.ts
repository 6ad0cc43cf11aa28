// The demo of each recommendation: a live demo, or else a scripted one. One that does not run the whole design says
// what it `shows`. A different design never fits: the live nightly job keeps its Redis lock beside the unique row.
import type { DemoRule } from '#lib/wizard/tree.ts';
import { relatedDemos } from './related.ts';

const rowLocks: DemoRule = {
  candidates: ['select-for-update'],
  id: 'sql',
  on: ['lock', 'order'],
  story: 'Ann and Ben pay each other. Transactions A and B lock both accounts in id order.',
};

const redisLock = { candidates: ['redis'], id: 'redis', on: ['expiry', 'renew', 'owner'] } as const;
const keptKey = { candidates: ['redis'], id: 'cron-minimum-hold', shows: 'step' } as const;

export const demos: readonly DemoRule[] = [
  {
    candidates: ['conditional-update'],
    when: { conflict: ['condition'], crowd: ['few'] },
    id: 'seat-14a',
    on: ['condition'],
    story: 'Ann and Ben want one seat. Servers A and B take no lock, and sell it only if it is still free.',
  },
  { ...rowLocks, when: { row: ['one'] } },
  { ...rowLocks, when: { harm: ['deadlock'] } },
  {
    candidates: ['idempotency-key'],
    when: { key: ['yes'] },
    id: 'idempotency',
    on: ['key'],
    story: 'Worker A charges Ann €60, and sends the same key with every attempt.',
  },
  // These keep their key, whereas the live demo's lock is released after the work.
  {
    ...keptKey,
    when: { guarded: ['job'] },
    story:
      'Hosts A and B both start the 02:00 job. A takes the Redis key, and does not delete it when the job is done.',
  },
  {
    ...keptKey,
    when: { work: ['message'] },
    story:
      'Workers A and B get the same work, which here is a nightly job. A takes the Redis key, and does not delete it when it is done.',
  },
  {
    ...redisLock,
    when: { guarded: ['role'] },
    shows: 'step',
    story: 'Workers A and B share a renewed Redis lock, here to render a report. A leader just keeps renewing it.',
  },
  {
    ...redisLock,
    story: 'Workers A and B share a Redis lock to render a report. A second render only wastes €2.',
  },
  {
    candidates: ['etcd'],
    id: 'token-twice',
    on: ['etcd', 'token'],
    story: 'Workers A and B each add a payment to Ann’s €100, under an etcd lock with a fencing token.',
  },
  {
    candidates: ['saga'],
    id: 'sagas',
    on: ['undo', 'saved'],
    story: 'Worker A takes Ann’s order through three services. It saves each step, and can undo it.',
  },
  {
    candidates: ['escrow'],
    id: 'scale',
    on: ['split'],
    story:
      'A shop splits its stock over ten rows. That is enough for 1,000 buyers a second, but 9,000 need a waiting room.',
  },
  {
    candidates: ['unique-run'],
    id: 'cron-unique-row',
    story: 'Hosts A and B both start the 02:00 job. They take no lock, and each tries to insert the row for that run.',
  },
  // A waiting job gives its key up again, and the cure for a gap lock removes the read that this run has.
  {
    candidates: ['unique-constraint'],
    when: { harm: ['twin', 'deadlock'] },
    id: 'seat-14a-unique',
    shows: 'step',
    story: 'Servers A and B insert a row with the same unique key, which here is a seat. Neither takes a lock.',
  },
  {
    candidates: ['unique-constraint'],
    id: 'seat-14a-unique',
    story: 'Servers A and B take no lock. Each inserts a ticket for seat 14A, and the seat is a unique key.',
  },
  {
    candidates: ['idempotency-key'],
    when: { guarded: ['rows', 'counter', 'task'] },
    id: 'double-click',
    story: 'A and B are two copies of one request for a room. The database saves its id together with the reservation.',
  },
  {
    candidates: ['conditional-put'],
    when: { store: ['object'] },
    id: 'file-if-match',
    story: 'Workers A and B read one file with its ETag, and each writes it back with If-Match.',
  },
  {
    candidates: ['version-column'],
    id: 'file-if-match',
    story: 'A and B edit one record, which here is a file. Each saves only if the version that it read still matches.',
  },
  {
    candidates: ['zookeeper'],
    id: 'zookeeper-fenced',
    story: 'Workers A and B share a ZooKeeper lock, and send its fencing token with every read and write.',
  },
  {
    candidates: ['kubernetes-lease'],
    when: { writes: ['objects'] },
    id: 'two-leaders',
    shows: 'problem',
    story:
      'Pods A and B elect a leader with a Kubernetes Lease. Nothing checks their writes here, which is why yours carry a resourceVersion.',
  },
  {
    candidates: ['kubernetes-lease'],
    id: 'leader-epoch',
    story: 'Pods A and B elect a leader with a Kubernetes Lease, here of 30 seconds. Every write carries its epoch.',
  },
  {
    candidates: ['spanner'],
    id: 'spanner-aborts',
    story: 'A and B each change the same row in one Spanner transaction, without a lock service.',
  },
  {
    candidates: ['queue'],
    when: { events: ['every'], where: ['many'] },
    id: 'queue-one-consumer',
    story: 'A and B each send a change for the same counter to a queue. One consumer applies them in order.',
  },
  ...relatedDemos,
];
