// Which practice question each outcome opens. The first rule that fits applies. The recommendation fills the blanks
// about the lock, and the rule adds the ways of its question that the advice stands for.
import type { PracticeRule } from '#lib/wizard/tree.ts';

function opening(question: string, ways: Readonly<Record<string, string>>): PracticeRule {
  return { question, blanks: { ways } };
}

const booking = opening('booking', { 'conditional-update': 'if-free' });
const hotelStay = opening('hotel-stay', { 'guarded-write': 'room-left' });
const flashSale = opening('flash-sale', { decrement: 'some-left' });
const transfer = opening('transfer', { 'guarded-debit': 'covers' });
const lockedTransfer = opening('transfer', { 'guarded-debit': 'row-lock' });
const payments = opening('payments', { 'same-key': 'stored-key' });
const orderSaga = opening('order-saga', {
  undo: 'compensate',
  'repeat-safe': 'step-key',
});
const cron = opening('cron', { 'run-key': 'unique-row' });
const rateLimit = opening('rate-limit', {
  'no-lock': 'atomic',
  'atomic-count': 'one-step',
});
const file = opening('file', { 'conditional-put': 'etag-read' });
const leader = opening('leader', { 'epoch-check': 'refuses-lower', 'epoch-first': 'seal' });
const operator = opening('kubernetes-leader', { 'stable-key': 'uid-key' });
const longJob = opening('long-job', { claim: 'atomic-update', fence: 'own-attempt' });
const stampede = opening('cache-stampede', { 'serve-stale': 'old-copy' });
const redisLock = opening('redis-lock', {
  'atomic-acquire': 'one-set',
  'safe-release': 'one-step',
});

function adapted(rule: PracticeRule, blanks: PracticeRule['blanks']): PracticeRule {
  return { ...rule, blanks: { ...rule.blanks, ...blanks } };
}

function similar(rule: PracticeRule): PracticeRule {
  return rule.question === null ? rule : { ...rule, isSimilar: true };
}

export const practices: readonly PracticeRule[] = [
  { candidates: ['saga'], ...adapted(orderSaga, { lock: 'idempotency-key' }) },
  // No question has these cases. The nearest ones need another answer, and their attack would break this advice.
  { candidates: ['do-nothing', 'cron-job', 'shared-refresh', 'state-machine'], question: null },
  { when: { harm: ['local', 'partial', 'deploy', 'older', 'overlap', 'twin', 'order', 'half'] }, question: null },
  { when: { harm: ['join', 'overwrite', 'deadlock', 'swept'] }, question: null },
  { candidates: ['semaphore', 'counter-row', 'sequence'], question: null },
  { when: { conflict: ['lost'] }, question: null },
  { when: { entry: ['lost', 'local', 'issued'] }, question: null },
  { when: { check: ['calls'] }, question: null },
  { when: { where: ['one'] }, question: null },
  { when: { claims: ['many'] }, question: null },
  { when: { gaps: ['sent'] }, question: null },
  { candidates: ['queue'], when: { epoch: ['no'] }, question: null },
  // Every question about rows has one database in one region.
  { candidates: ['spanner'], question: null },
  { candidates: ['unique-run'], ...cron },
  {
    candidates: ['import-once'],
    ...similar(cron),
  },
  // Like the nightly job, a migration is started by every instance and must run once.
  { candidates: ['advisory-lock', 'lock-object', 'home-region'], when: { row: ['none'] }, ...similar(cron) },
  // A question can only train what happens inside the home region.
  { candidates: ['home-region'], when: { hold: ['work'] }, question: null },
  { candidates: ['home-region'], when: { conflict: ['condition'] }, ...similar(booking) },
  { candidates: ['home-region'], when: { guarded: ['counter'] }, ...similar(transfer) },
  { when: { count: ['total'] }, ...similar(rateLimit) },
  { candidates: ['atomic-counter', 'sharded-counter'], ...rateLimit },
  { when: { crowd: ['flood', 'single'] }, ...flashSale },
  { when: { rerun: ['key'] }, ...similar(payments) },
  { when: { key: ['yes'] }, ...payments },
  { candidates: ['idempotency-key'], ...similar(payments) },
  { candidates: ['queue'], when: { epoch: ['yes'] }, ...similar(leader) },
  // The mail gateway of the nightly job takes no idempotency key, unlike the payment provider.
  { candidates: ['queue'], ...similar(cron) },
  { candidates: ['single-flight'], ...stampede },
  // These keep or renew their key, whereas the question's lock is released after the work.
  { candidates: ['redis'], when: { guarded: ['job', 'role'] }, ...similar(redisLock) },
  { candidates: ['redis'], when: { work: ['message'] }, ...similar(redisLock) },
  { candidates: ['redis'], ...redisLock },
  { candidates: ['job-claim'], when: { guarded: ['rows', 'input', 'device'] }, ...similar(longJob) },
  { candidates: ['job-claim'], ...longJob },
  // Of the questions where a lock only saves work, this one leaves the product open.
  { when: { harm: ['waste'] }, ...similar(file) },
  { candidates: ['conditional-put'], ...file },
  { candidates: ['lock-object', 'versioned-entry', 'version-column'], ...similar(file) },
  { when: { writes: ['objects'] }, ...operator },
  { candidates: ['cut-off'], ...leader },
  { candidates: ['proxy'], ...adapted(file, { ways: {} }) },
  // The store of this question checks no token, so the template asks how to commit.
  { when: { guarded: ['file'] }, ...adapted(file, { ways: {} }) },
  { when: { guarded: ['role'] }, ...leader },
  { when: { crowd: ['group'] }, ...hotelStay },
  {
    candidates: ['exclusion-constraint'],
    ...adapted(hotelStay, { ways: { 'night-rows': 'rooms', 'guarded-write': 'constraint' } }),
  },
  {
    candidates: ['serializable'],
    ...similar(adapted(hotelStay, { ways: { 'guarded-write': 'in-turn' } })),
  },
  { when: { row: ['several', 'overlap'] }, ...hotelStay },
  { when: { hold: ['think'], conflict: ['unique', 'no'] }, ...similar(booking) },
  { when: { hold: ['think'] }, ...booking },
  { when: { guarded: ['counter'] }, ...transfer },
  {
    when: { conflict: ['unique'], hold: ['moment'] },
    ...similar(adapted(booking, { ways: { 'conditional-update': 'insert' } })),
  },
  { candidates: ['select-for-update'], ...lockedTransfer },
  { candidates: ['home-region'], ...similar(lockedTransfer) },
  booking,
];
