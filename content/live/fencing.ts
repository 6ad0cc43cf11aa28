// Chapter 5: a frozen holder saves an old total. The token also goes with the read, because a token that only the write
// carries still loses an update when A's write arrives first.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import type { CodeLine } from '#lib/demo/live/workers/workers-scene.ts';
import { statement } from './balance.ts';
import {
  acquire,
  crash,
  freeze,
  hasCrashed,
  read,
  refusedIn,
  release,
  slowWrites,
  twoWorkers,
  write,
} from './parts.ts';

export const fencing: LiveDemo = {
  id: 'fencing',
  goal: 'Can you make a payment vanish?',
  length: 84_000,
  switches: [
    { id: 'heartbeat', name: 'Heartbeat' },
    { id: 'check', name: 'Recheck', forTry: true },
    { id: 'token', name: 'Fencing token' },
  ],
  buttons: [freeze(8000, 62_000), crash],
  safeWith: ['token'],
  design({ heartbeat, check, token }) {
    const code: CodeLine[] = [
      [`${token ? '*token =* ' : ''}lock(30${heartbeat ? ', *renew*' : ''})`, acquire(30_000, heartbeat)],
      [`sum = read(${token ? '*token*' : ''}) + paid`, 2000, read],
      check
        ? [`*if (mine)* save(sum${token ? ', *token*' : ''})`, 14_000, 'stillMine', 200, write]
        : [`save(sum${token ? ', *token*' : ''})`, 14_200, write],
      ['unlock()', 1500, release],
    ];
    return workersDesign({
      ...statement,
      code,
      system: twoWorkers(code, {
        backend: 'redis',
        resource: token ? 'reads-and-writes' : 'none',
        harms: ['no-lost-update'],
      }),
      delayOf: slowWrites,
      locks: [{ name: 'lock' }],
      store: { name: 'total' },
      token: token ? { name: 'token', first: 34 } : undefined,
      says: {
        ...statement.says,
        harm(ledger) {
          if (!check && !heartbeat) return statement.says.harm(ledger);
          const why = check ? 'The lock ran out after A’s check' : 'The heartbeat froze with A';
          return `${why}, so one save erases the other: ${statement.lost(ledger)} is gone.`;
        },
        calm: 'They took turns, and Ann has her €170. Now freeze A.',
        noHarm({ failed }, run) {
          if (refusedIn(run)) return 'The database refused A’s old token. Ann’s €50 is safe, and A must retry.';
          if (hasCrashed(run)) return 'A dead worker overwrites nothing. Now try a freeze.';
          if (check && failed.length > 0) return 'A noticed in time. But it can also freeze just after its check.';
          return 'No harm this time. Freeze A between its read and its save, until B has read.';
        },
      },
    });
  },
};
