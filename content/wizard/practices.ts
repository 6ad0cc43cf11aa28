// Which whole answer each outcome opens in the template. The first rule that fits applies. An outcome is linked only if
// the answer is its advice, since a merely similar design can be called wrong there. The others have a demo.
import type { Practice, PracticeRule } from '#lib/wizard/tree.ts';

const same = (question: string, answer: string): Practice => ({ question, answer });
const similar = (question: string, answer: string): Practice => ({ question, answer, isSimilar: true });

export const practices: readonly PracticeRule[] = [
  // Every question has one region.
  { when: { need: ['regions'] }, question: null },
  { when: { regions: ['global', 'many'] }, question: null },
  { when: { claims: ['many'] }, question: null },
  { candidates: ['saga'], ...same('order-saga', 'none') },
  // These problems use the tools below in another way than any answer does.
  { when: { harm: ['local', 'partial', 'deploy', 'older', 'overlap', 'twin', 'order', 'half'] }, question: null },
  { when: { harm: ['join', 'overwrite', 'deadlock', 'swept'] }, question: null },
  { when: { check: ['calls'] }, question: null },

  { candidates: ['conditional-update', 'reservation'], when: { crowd: ['few'] }, ...same('booking', 'none') },
  { candidates: ['conditional-update', 'reservation'], when: { crowd: ['group'] }, ...same('hotel-stay', 'none') },
  { candidates: ['reservation'], when: { crowd: ['flood'] }, ...same('flash-sale', 'sql') },
  { candidates: ['reservation'], when: { row: ['one'] }, ...similar('booking', 'none') },
  {
    candidates: ['exclusion-constraint', 'reservation'],
    when: { row: ['overlap'] },
    ...same('hotel-stay', 'exclusion'),
  },
  { candidates: ['serializable'], ...similar('hotel-stay', 'serializable') },
  { candidates: ['select-for-update'], when: { row: ['one'] }, ...same('transfer', 'sql') },
  { candidates: ['conditional-update'], when: { count: ['balance'] }, ...same('transfer', 'none') },
  { candidates: ['conditional-put'], when: { store: ['object'] }, ...same('file', 'none') },
  { candidates: ['version-column'], when: { conflict: ['edit'] }, ...similar('file', 'none') },

  { candidates: ['idempotency-key'], when: { rerun: ['key'] }, ...similar('payments', 'none') },
  { candidates: ['idempotency-key'], when: { key: ['yes'] }, ...same('payments', 'none') },
  { candidates: ['unique-run'], ...same('cron', 'none') },
  { candidates: ['atomic-counter'], when: { count: ['window'] }, ...same('rate-limit', 'none') },
  { candidates: ['single-flight'], when: { entry: ['hot'] }, ...same('cache-stampede', 'single-flight') },

  // These keep their key after the work, whereas the question's lock is released.
  { candidates: ['redis'], when: { guarded: ['job'] }, question: null },
  { candidates: ['redis'], when: { work: ['message'] }, question: null },
  { candidates: ['redis'], when: { guarded: ['role'] }, ...similar('redis-lock', 'redis') },
  { candidates: ['redis'], ...same('redis-lock', 'redis') },
  { candidates: ['job-claim'], when: { guarded: ['task'] }, ...same('long-job', 'lease-row') },
  { candidates: ['job-claim'], when: { guarded: ['rows', 'input'] }, ...similar('long-job', 'lease-row') },
  { candidates: ['kubernetes-lease'], when: { writes: ['objects'] }, ...same('kubernetes-leader', 'kubernetes-lease') },
  { candidates: ['etcd'], when: { guarded: ['role'] }, ...same('leader', 'etcd') },
  { candidates: ['etcd'], ...similar('which-lock', 'etcd') },
  { candidates: ['zookeeper'], when: { guarded: ['role'] }, ...same('leader', 'zookeeper') },
  { candidates: ['zookeeper'], ...similar('which-lock', 'zookeeper') },
  { candidates: ['lease-row', 'store-lease'], when: { guarded: ['role'] }, ...same('leader', 'lease-row') },
  { candidates: ['lease-row', 'store-lease'], ...similar('leader', 'lease-row') },
];
