// Chapter 11: the statement job again. Its tokens are only as good as the lock service that counts them.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine } from '#lib/demo/live/workers/workers-scene.ts';
import { statement } from './balance.ts';
import {
  acquire,
  freeze,
  primaryAndReplica,
  read,
  refusedIn,
  release,
  slowWrites,
  twoWorkers,
  write,
} from './parts.ts';

export const tokens: LiveDemo = {
  id: 'token-twice',
  goal: 'Can you still make a payment vanish?',
  length: 62_000,
  switches: [
    { id: 'etcd', name: 'etcd' },
    { id: 'token', name: 'Fencing token' },
  ],
  opensWith: ['token'],
  buttons: [{ id: 'kill', name: 'Kill the primary', kind: 'failover', usualAt: 6000 }, freeze(8000, 44_000)],
  safeWith: ['etcd', 'token'],
  design({ etcd, token }) {
    const code: CodeLine[] = [
      [
        `${token ? '*token =* ' : ''}${etcd ? '*etcd*' : 'redis'}.lock(30${etcd ? ', *renew*' : ''})`,
        acquire(30_000, etcd),
      ],
      [`sum = read(${token ? '*token*' : ''}) + paid`, 2000, read],
      [`save(sum${token ? ', *token*' : ''})`, 14_000, write],
      ['unlock()', 1500, release],
    ];
    return workersDesign({
      ...statement,
      code,
      system: twoWorkers(code, {
        backend: etcd ? 'etcd' : 'redis-replica',
        resource: token ? 'reads-and-writes' : 'none',
        harms: ['no-lost-update'],
      }),
      delayOf: slowWrites,
      locks: etcd ? [{ name: 'etcd', server: 'etcd' }] : primaryAndReplica,
      store: { name: 'total' },
      token: token ? { name: 'token', first: 34 } : undefined,
      says: {
        ...statement.says,
        harm: (ledger) =>
          token
            ? `The replica gave out token 34 again, so both saves pass: ${statement.lost(ledger)} is gone.`
            : statement.says.harm(ledger),
        calm: 'They took turns, and Ann has her €170. Now kill the lock’s primary.',
        noHarm(_, run) {
          if (refusedIn(run)) return 'B got a higher token, so the database refused A’s old one.';
          if (run.events.pauses.length > 0)
            return 'No harm this time. Freeze A between its read and its save, until B has read.';
          return etcd
            ? 'etcd stores each grant on a majority first, so the failover forgot nothing.'
            : 'No harm this time. Kill the primary before A’s lock is copied.';
        },
      },
    });
  },
};
