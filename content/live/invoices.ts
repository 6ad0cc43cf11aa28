// Chapter 6: the nightly job. Three servers are enough to show that Redlock survives the death of one.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine, WorkersScene } from '#lib/demo/live/workers/workers-scene.ts';
import {
  acquire,
  freeze,
  paidEachTime,
  primaryAndReplica,
  read,
  redlockServers,
  refusedIn,
  release,
  slowWrites,
  twoWorkers,
  write,
} from './parts.ts';

/** Ann must get one invoice for €90. */
export const inbox: Pick<WorkersScene, 'store' | 'labels' | 'stake'> & {
  readonly says: Pick<WorkersScene['says'], 'read' | 'write'>;
} = {
  store: { name: 'inbox' },
  labels: {
    write: 'sends',
    refused: 'row exists',
    state: ({ writers }) => [['empty'], ['1 invoice', '1'], ['2 invoices', 'two']][writers.length] ?? [],
    hand: (_, { kept }) => (kept.length === 0 ? '€90' : undefined),
  },
  stake: paidEachTime('Ann’s invoices', 'sent', 90),
  says: {
    read: (who, { kept }) =>
      kept.length === 0 ? `${who} finds nothing sent, and prepares the invoice.` : `${who} finds the invoice sent.`,
    write: (who) => `${who} sends the invoice.`,
  },
};

export const invoices: LiveDemo = {
  id: 'nightly-job',
  goal: 'Can you send Ann two invoices?',
  length: 62_000,
  switches: [
    { id: 'redlock', name: 'Redlock', hint: 'a lock on 3 servers', isFor: 'a failover' },
    { id: 'row', name: 'Unique row', isFor: 'a long freeze' },
  ],
  buttons: [
    { id: 'kill', name: 'Kill a Redis', event: 'A Redis server dies', kind: 'failover', usualAt: 6000 },
    { ...freeze(8000, 44_000), hint: 'a garbage collection stall' },
  ],
  safeWith: ['row'],
  design({ redlock, row }) {
    const code: CodeLine[] = [
      [redlock ? '*lockOnMajority*(30)' : 'lock(30)', acquire(30_000)],
      ['if (!isSent())', 2000, read, 'ifFree'],
      [row ? '  *if (insert(date))* send()' : '  send()', 14_000, write],
      ['unlock()', 1000, release],
    ];
    return workersDesign({
      ...inbox,
      code,
      system: twoWorkers(code, {
        backend: redlock ? 'redlock' : 'redis-replica',
        options: redlock ? { retry: [9990, 9990] } : {},
        // Like a unique row, it takes a write only while there is none.
        resource: row ? 'compare' : 'none',
        harms: ['no-double-effect'],
      }),
      // Each of Redlock's servers is a little further away than the one before.
      delayOf: (message) => (redlock && { redis2: 3, redis3: 5 }[message.to]) || slowWrites(message),
      locks: redlock ? redlockServers(3) : primaryAndReplica,
      says: {
        ...inbox.says,
        write: (who) => `${who} ${row ? 'inserts tonight’s row, and ' : ''}sends the invoice.`,
        refused: (who) => `Tonight’s row exists, so ${who} sends nothing.`,
        harm: (_, { events }) =>
          events.leases.some(({ who, ended }) => who === 'A' && ended === 'expired')
            ? 'The freeze made A outlast its lock, so Ann gets two invoices.'
            : 'The replica never heard of A’s lock, so Ann gets two invoices.',
        calm: 'A sent the invoice, and B found it sent. Now kill a Redis.',
        noHarm(_, run) {
          if (refusedIn(run)) return 'Both got the lock, but the date is unique. Only one can insert it and send.';
          if (run.events.pauses.length > 0) return 'No harm this time. Freeze A before it sends, until B has read.';
          return redlock
            ? 'The two other servers still keep a second holder out. Now freeze A.'
            : 'No harm this time. Kill the primary before A’s lock is copied.';
        },
      },
    });
  },
};
