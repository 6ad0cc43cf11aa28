// The live demo of each recommendation that has one. A demo that only comes close would show another design: the
// nightly job keeps its Redis lock beside the unique row, and no demo with a token has ZooKeeper alone.
import type { DemoRule } from '#lib/wizard/tree.ts';

const rowLocks: DemoRule = {
  candidates: ['select-for-update'],
  id: 'sql',
  on: ['lock', 'order'],
  story: 'Ann and Ben pay each other. Transactions A and B lock both accounts in id order.',
};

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
  // These keep their key, whereas the demo's lock is released after the work.
  { candidates: ['redis'], when: { guarded: ['job', 'role'] }, id: null },
  { candidates: ['redis'], when: { work: ['message'] }, id: null },
  {
    candidates: ['redis'],
    id: 'redis',
    on: ['expiry', 'renew', 'owner'],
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
];
