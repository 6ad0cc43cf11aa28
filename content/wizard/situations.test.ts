// Real situations, answered question by question as the hints suggest. The expected advice is model-labelled.

import { expect, it } from 'vitest';
import { flips } from '#lib/wizard/flips.ts';
import { choicesOn } from '#lib/wizard/given.ts';
import { type Outcome, walk } from '#lib/wizard/walk.ts';
import { wizard } from '../wizard.ts';

function answer(choices: string): Outcome {
  const answers: Record<string, string> = {};
  for (const choice of choices.split(' ')) {
    const step = walk(wizard, answers);
    if (step.kind === 'outcome' || step.question.id in answers)
      throw new Error(`${choices}: nothing asks for ${choice}`);
    answers[step.question.id] = choice;
  }
  const end = walk(wizard, answers);
  if (end.kind === 'question') throw new Error(`${choices} still asks ${end.question.id}`);
  return end;
}

type Situation = readonly [name: string, choices: string, recommended: string, says: RegExp];

const situations: readonly Situation[] = [
  ['a worker claims a job row for hours', 'condition rows work one', 'job-claim', /lease.*attempt number/],
  ['a balance written in two regions', 'condition rows moment many', 'home-region', /forward their writes/],
  ['Terraform state', 'condition file real', 'lock-object', /no expiry.*conditional put/],
  ['prepaid credits', 'no wrong counter balance one', 'conditional-update', /<= quota.*ledger/],
  ['importing files from NFS', 'no wrong input', 'import-once', /checksum.*same transaction/],
  ['bids on one auction lot', 'condition rows moment one single', 'queue', /can’t be split/],
  ['a tolerant rate limiter', 'no nothing counter', 'atomic-counter', /one atomic step/],
  ['a cache stampede', 'no waste cache', 'single-flight', /each process.*stale value/],
  ['a seat with ten minutes to pay', 'condition rows think one few', 'reservation', /expiry time/],
  ['a shopping-cart hold', 'condition rows think one few', 'reservation', /^(?!.*seat)/],
  ['a Kubernetes operator', 'condition role kubernetes objects', 'kubernetes-lease', /^(?!.*epoch).*resourceVersion/],
  ['a clean-up job on Kubernetes', 'no waste job kubernetes', 'cron-job', /Forbid/],
  ['a leader with only DynamoDB', 'no wrong role yes dynamodb', 'store-lease', /wouldn’t add a cluster/],
  ['a long render on PostgreSQL', 'no waste file sql work', 'best-effort-lease', /lease row/],
  ['rooms that may not overlap', 'no wrong rows one moment one overlap', 'exclusion-constraint', /overlapping/],
  ['ten players in one match', 'condition rows moment one group', 'conditional-update', /row count.*roll back/],
  ['incoming webhooks', 'repeat rows', 'idempotency-key', /^(?!.*(provider|charg)).*same transaction.*200/],
  ['an OAuth refresh', 'no wrong external shared', 'shared-refresh', /wait and then read the new token/],
  ['general admission', 'condition rows moment one flood', 'escrow', /shares/],
  ['a payment with keys', 'repeat external', 'idempotency-key', /provider/],
  ['a payment without keys', 'no wrong external now', 'state-machine', /before I retry/],
  ['nightly invoices', 'no wrong job', 'unique-run', /scheduled time/],
  ['S3 compaction', 'condition file none', 'conditional-put', /If-Match/],
  ['a user name', 'unique rows moment one', 'unique-constraint', /^(?!.*seat)/],
  ['a database migration', 'no wrong rows one work one none', 'advisory-lock', /session.*same connection/],
  ['commands to a device', 'no wrong device moment', 'queue', /each device one queue/],
  ['a stream leader', 'no wrong role yes kubernetes store', 'kubernetes-lease', /epoch/],
  ['a transfer between accounts', 'no wrong rows one moment one one', 'select-for-update', /id order/],
];

const variations: readonly Situation[] = [
  ['a long job in a queue', 'no wrong task work', 'job-claim', /attempt number/],
  ['a short job in a queue', 'no wrong task moment', 'idempotency-key', /acknowledge after the commit/],
  ['a migration on Spanner', 'no wrong rows one work global none', 'lock-object', /migration.*no expiry/],
  ['a migration on two primaries', 'no wrong rows one work many none', 'home-region', /^(?!.*attempt).*advisory lock/],
  ['a long job on Spanner', 'no wrong rows one work global one', 'job-claim', /attempt number/],
  ['a GPU', 'no wrong device work', 'job-claim', /kills the old process/],
  ['a user name in two regions', 'unique rows moment many', 'home-region', /unique constraint/],
  ['a seat hold in two regions', 'condition rows think many', 'home-region', /reservation/],
  ['a seat hold with a card payment', 'no wrong rows outside think', 'reservation', /expiry time/],
  ['a hotel stay', 'condition rows think one group', 'reservation', /all the rows/],
  ['a budget in two regions', 'condition counter balance many', 'home-region', /ledger/],
  ['sign-in attempts', 'no wrong counter window', 'atomic-counter', /expiry/],
  ['Terraform state on a share', 'no wrong file real', 'lock-object', /whole run/],
  ['an import with unique names', 'unique input', 'import-once', /^(?!.*ETag)/],
  ['a stampede that seems harmless', 'no nothing cache', 'single-flight', /stale value/],
  ['an outdated cache write', 'no wrong cache stale', 'versioned-entry', /version is higher/],
  ['a cached OAuth token', 'no wrong cache token', 'shared-refresh', /new token/],
  ['a leader without any check', 'no wrong role no', 'cut-off', /elect the leader with a lease/],
  ['a stream leader on SQL', 'no wrong role yes sql', 'lease-row', /token/],
  ['a stream leader on etcd', 'no wrong role yes etcd', 'etcd', /revision/],
  ['a queued payout without keys', 'no wrong external later', 'queue', /before the call.*before I retry/],
  ['a thumbnail', 'no nothing file', 'do-nothing', /harmless/],
  ['a payment, not sure', 'unsure-yes-yes unsure-no-yes-no', 'idempotency-key', /provider/],
  ['a seat, not sure', 'unsure-no-yes-yes rows unsure-yes unsure-no unsure-no-no', 'reservation', /expiry time/],
];

it.each([...situations, ...variations])('%s', (_, choices, recommended, says) => {
  const { candidate } = answer(choices);
  expect(candidate.id).toBe(recommended);
  expect(candidate.say).toMatch(says);
});

it.each([
  ['a file share', 'no wrong file none no', 'file'],
  ['a file with a token check', 'no wrong file none yes etcd', 'file'],
  ['a migration', 'no wrong rows one work one none', 'cron'],
  ['a migration on Spanner', 'no wrong rows one work global none', 'cron'],
  ['a user name in two regions', 'unique rows moment many', 'booking'],
])('%s opens a similar practice question', (_, choices, question) => {
  expect(answer(choices).practice.question).toBe(question);
});

it('a flash sale flips to an idempotency key for a payment, and calls locks wrong rather than costly', () => {
  const { path, rejections } = answer('condition rows moment one flood');
  const flip = flips(wizard, choicesOn(path)).find(({ choice }) => choice.id === 'external');
  expect(flip?.candidates.map(({ id }) => id)).toEqual(['idempotency-key']);
  const ruledOut = rejections.filter(({ grade }) => grade === 'no').map(({ candidate }) => candidate.id);
  expect(ruledOut).toEqual(expect.arrayContaining(['redis', 'etcd', 'zookeeper', 'lease-row']));
});

it('shows Redis, Redlock and ZooKeeper first, and etcd in place of a recommended one', () => {
  const shown = (choices: string): string[] => answer(choices).askedAbout.map(({ candidate }) => candidate.id);
  expect(shown('repeat rows')).toEqual(['redis', 'redlock', 'zookeeper']);
  expect(shown('no waste job redis')).toEqual(['redlock', 'zookeeper', 'etcd']);
});
