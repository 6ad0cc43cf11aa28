// Each practice question in the wizard's terms, with a puzzle and two changed constraints for the end of its mock. The
// wizard decides which design is right after a change.
import type { WizardCase } from '#lib/practice/mock/case.ts';

const takesRows = { guarded: 'rows', harm: 'wrong', conflict: 'condition', hold: 'think', regions: 'one' };

const payments: WizardCase = {
  puzzle: 'wallet-payment',
  answers: { guarded: 'external', harm: 'wrong', key: 'yes' },
  changes: [
    {
      suppose: 'Now suppose the provider has no idempotency keys, and the customer waits for the result.',
      answers: { key: 'no', wait: 'now' },
    },
    {
      suppose: 'Now suppose we send payouts through a bank without idempotency keys. They can wait a few minutes.',
      answers: { key: 'no', wait: 'later' },
    },
  ],
};

export const cases: Readonly<Record<string, WizardCase>> = {
  booking: {
    puzzle: 'concert-seat',
    answers: { ...takesRows, crowd: 'few' },
    changes: [
      {
        suppose: 'Now suppose Europe and America each get their own primary, and both sell the same flight.',
        answers: { regions: 'many' },
      },
      {
        suppose: 'Now suppose we auction one seat. Nothing is held, and thousands of bids arrive each second.',
        answers: { hold: 'moment', crowd: 'single' },
      },
    ],
  },
  'flash-sale': {
    puzzle: 'flash-sale',
    answers: { ...takesRows, crowd: 'flood' },
    changes: [
      {
        suppose: 'Now suppose we have a million units and hold nothing. We must sell thousands each second.',
        answers: { hold: 'moment' },
      },
      {
        suppose: 'Now suppose we auction one signed console, and thousands of bids arrive each second.',
        answers: { hold: 'moment', crowd: 'single' },
      },
    ],
  },
  'hotel-stay': {
    puzzle: 'meeting-room',
    answers: { ...takesRows, crowd: 'group' },
    changes: [
      {
        suppose: 'Now suppose Europe and Asia each get their own primary, and both sell the same hotel.',
        answers: { regions: 'many' },
      },
      {
        suppose: 'Now suppose guests book one meeting room from any minute to any other, without paying.',
        answers: { conflict: 'no', scope: 'one', hold: 'moment', row: 'overlap' },
      },
    ],
  },
  payments,
  'double-charge': { ...payments, sendsTo: 'payments' },
  'order-saga': {
    puzzle: 'wallet-transfer',
    answers: { guarded: 'external', harm: 'half', second: 'refuses' },
    changes: [
      {
        suppose: 'Now suppose no service can refuse. They only have to hear of every order that we save.',
        answers: { second: 'follows' },
      },
      {
        suppose: 'Now suppose an order is only one charge at a provider with idempotency keys, and must not repeat.',
        answers: { harm: 'wrong', key: 'yes' },
      },
    ],
  },
  transfer: {
    puzzle: 'wallet-transfer',
    answers: {
      guarded: 'rows',
      harm: 'wrong',
      conflict: 'no',
      scope: 'one',
      hold: 'moment',
      regions: 'one',
      row: 'one',
    },
    changes: [
      {
        suppose: 'Now suppose two regions each get their own primary, and both change the same accounts.',
        answers: { regions: 'many' },
      },
      {
        suppose:
          'Now suppose a group’s payments must stay under a limit. Each is a new row, and no row holds the total.',
        answers: { row: 'several' },
      },
    ],
  },
  cron: {
    puzzle: 'invoice-run',
    answers: { guarded: 'job', harm: 'wrong' },
    changes: [
      {
        suppose: 'Now suppose the job only rebuilds a costly report. We run Kubernetes, and no SQL database.',
        answers: { harm: 'waste', twice: 'same', run: 'kubernetes' },
      },
      {
        suppose:
          'Now suppose there is no schedule. Workers take hour-long jobs from a table, and none may finish twice.',
        answers: { guarded: 'task', hold: 'work' },
      },
    ],
  },
  'long-job': {
    puzzle: 'video-encoder',
    answers: { guarded: 'task', harm: 'wrong', hold: 'work' },
    changes: [
      {
        suppose:
          'Now suppose a job only adds a charge to our own database, in milliseconds. It can be delivered twice.',
        answers: { hold: 'moment' },
      },
      {
        suppose:
          'Now suppose the report is a file and we bill nothing. A duplicate only wastes an hour. We run only Redis.',
        answers: { guarded: 'file', harm: 'waste', run: 'redis' },
      },
    ],
  },
  'redis-lock': {
    puzzle: 'payout-batch',
    answers: { guarded: 'file', harm: 'waste', run: 'redis' },
    changes: [
      {
        suppose: 'Now suppose each render is a job in PostgreSQL, and finishing it twice bills the customer twice.',
        answers: { guarded: 'task', harm: 'wrong', hold: 'work' },
      },
      {
        suppose: 'Now suppose workers update one file on a plain NFS share, and a late write loses data.',
        answers: { harm: 'wrong', effects: 'none', store: 'share' },
      },
    ],
  },
  leader: {
    puzzle: 'video-encoder',
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'etcd' },
    changes: [
      {
        suppose: 'Now suppose the coordinator writes to third-party software that accepts every write.',
        answers: { check: 'no' },
      },
      {
        suppose: 'Now suppose we drop etcd and run only PostgreSQL. The metadata store can still check a number.',
        answers: { run: 'sql' },
      },
    ],
  },
  'kubernetes-leader': {
    puzzle: 'video-encoder',
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'kubernetes', writes: 'objects' },
    changes: [
      {
        suppose: 'Now suppose we leave Kubernetes. The leader writes to DynamoDB, and we run nothing else.',
        answers: { run: 'dynamodb' },
      },
      {
        suppose: 'Now suppose the leader writes to a plain file share that accepts every write.',
        answers: { check: 'no' },
      },
    ],
  },
  'lock-service': {
    puzzle: 'nightly-backup',
    sendsTo: 'leader',
    answers: { guarded: 'role', harm: 'wrong', check: 'yes', run: 'etcd' },
    changes: [
      {
        suppose: 'Now suppose one team’s leader writes to a plain file share that accepts every write.',
        answers: { check: 'no' },
      },
      {
        suppose:
          'Now suppose we drop etcd. Only one team needs a leader, and it runs only PostgreSQL. Its store can check a number.',
        answers: { run: 'sql' },
      },
    ],
  },
  file: {
    puzzle: 'video-encoder',
    answers: { guarded: 'file', harm: 'wrong', effects: 'none', store: 'object' },
    changes: [
      {
        suppose: 'Now suppose the manifest moves to a plain NFS share that accepts every write.',
        answers: { store: 'share' },
      },
      {
        suppose: 'Now suppose each run first creates real servers, then records them in the file, as Terraform does.',
        answers: { effects: 'real' },
      },
    ],
  },
  'which-lock': {
    puzzle: 'video-encoder',
    answers: { guarded: 'file', harm: 'wrong', effects: 'none', store: 'service', run: 'etcd' },
    changes: [
      {
        suppose: 'Now suppose we drop etcd and run only PostgreSQL. Both databases can still check a number.',
        answers: { run: 'sql' },
      },
      {
        suppose: 'Now suppose each bill becomes one file in object storage, which supports conditional puts.',
        answers: { store: 'object' },
      },
    ],
  },
  'cache-stampede': {
    puzzle: 'cache-rebuild',
    answers: { guarded: 'cache', entry: 'hot' },
    changes: [
      {
        suppose: 'Now suppose the entry is a price, and a slow request sometimes puts an old price back.',
        answers: { entry: 'stale' },
      },
      {
        suppose: 'Now suppose the entry is an OAuth token, and each refresh makes the previous token invalid.',
        answers: { entry: 'token' },
      },
    ],
  },
  'rate-limit': {
    puzzle: 'ticket-sale',
    answers: { guarded: 'counter', count: 'window' },
    changes: [
      {
        suppose: 'Now suppose each request uses a prepaid credit, and the balance must never be lost or go below zero.',
        answers: { count: 'balance', regions: 'one' },
      },
      {
        suppose: 'Now suppose requests use prepaid credits in two regions, and each region has its own primary.',
        answers: { count: 'balance', regions: 'many' },
      },
    ],
  },
};
