// Chapter 10: a leader with a lease in etcd approves a payout.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine } from '#lib/demo/live/workers/workers-scene.ts';
import {
  acquire,
  crash,
  euros,
  freeze,
  hasCrashed,
  paidEachTime,
  read,
  refusedIn,
  release,
  slowWrites,
  twoWorkers,
  write,
} from './parts.ts';

export const leader: LiveDemo = {
  id: 'leader-election',
  goal: 'Can you get Ann’s shop paid twice?',
  length: 76_000,
  switches: [
    { id: 'long', name: 'Longer lease', isFor: 'a 20 s freeze' },
    { id: 'epoch', name: 'Epoch', isFor: 'a long freeze' },
  ],
  buttons: [freeze(8000, 54_000), crash],
  safeWith: ['epoch'],
  design({ long, epoch }) {
    const number = epoch ? '*epoch*' : '';
    const code: CodeLine[] = [
      [`${epoch ? '*epoch =* ' : ''}lead(${long ? '*36*' : 15})`, acquire(long ? 36_000 : 15_000, true)],
      [`if (isUnpaid(${number}))`, 2000, read, 'ifFree'],
      [`  approve(${number})`, 12_500, write],
      ['resign()', 1500, release],
    ];
    return workersDesign({
      code,
      system: twoWorkers(code, {
        backend: 'etcd',
        resource: epoch ? 'reads-and-writes' : 'none',
        harms: ['no-double-effect'],
      }),
      delayOf: slowWrites,
      locks: [{ name: 'etcd' }],
      store: { name: 'payout' },
      token: epoch ? { name: 'epoch', first: 1 } : undefined,
      labels: {
        write: 'approves',
        refused: 'refused',
        state: ({ writers: { length } }) =>
          length === 0 ? ['unpaid'] : [euros(4000 * length), length > 1 ? 'twice' : 'paid'],
        hand: (_, { kept }) => (kept.length === 0 ? '“unpaid”' : undefined),
      },
      stake: paidEachTime('Ann’s shop', 'paid', 4000),
      says: {
        lock: (who, { isFirst, token }) =>
          `${isFirst ? '' : 'The lock is free, so '}${who} becomes the leader${token && `, with ${token}`}.`,
        read: (who, { kept }, token) =>
          `${who} ${token && `records ${token}, and `}finds Ann’s shop ${kept.length === 0 ? 'unpaid' : 'paid'}.`,
        write: (who) => `${who} approves the €4,000.`,
        harm: () => 'The freeze outlasted A’s lease, so two leaders approve. Ann’s shop gets €8,000.',
        calm: 'One leader at a time, and one payout. Now freeze A.',
        noHarm(_, run) {
          if (refusedIn(run)) return 'The database has seen B’s higher epoch, so it refused the old leader.';
          if (hasCrashed(run)) return 'A dead leader decides nothing more. Now try a freeze.';
          return 'No harm this time. Freeze A after its read, until B has read too.';
        },
      },
    });
  },
};
