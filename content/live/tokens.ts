// Tokens are only as good as the lock service that counts them. Two of the five locks, under several faults in a row.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { statement } from './balance.ts';
import { freeze, refusedIn } from './parts.ts';
import { statementJob } from './statement-job.ts';

export const tokens: LiveDemo = {
  id: 'token-twice',
  goal: 'Can you still make a payment vanish?',
  length: 62_000,
  switches: [
    { id: 'etcd', name: 'etcd', isFor: 'a failover' },
    { id: 'token', name: 'Fencing token', isFor: 'a long freeze' },
  ],
  opensWith: ['token'],
  buttons: [
    { id: 'kill', name: 'Kill a server', event: 'A server dies', kind: 'failover', usualAt: 6000 },
    freeze(8000, 44_000),
  ],
  safeWith: ['etcd', 'token'],
  design: ({ etcd, token = false }) =>
    statementJob(
      { lock: etcd ? 'etcd' : 'redis', checksTokens: token, readsAfter: 2000 },
      {
        harm: (ledger) =>
          token
            ? `The replica gave out token 34 again, so both saves pass: ${statement.lost(ledger)} is gone.`
            : statement.says.harm(ledger),
        calm: 'They took turns, and Ann has her €170. Now kill a lock server.',
        noHarm(_, run) {
          if (refusedIn(run)) return 'B got a higher token, so the database refused A’s old one. A must retry.';
          if (run.events.pauses.length > 0)
            return 'No harm this time. Freeze A between its read and its save, until B has read.';
          return etcd
            ? 'etcd stores each grant on a majority first, so the failover forgot nothing.'
            : 'No harm this time. Kill the primary before A’s lock is copied.';
        },
      },
    ),
};
