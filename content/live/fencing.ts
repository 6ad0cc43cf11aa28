// Chapter 3: a frozen holder saves an old total. The token also goes with the read, because a token that only the write
// carries still loses an update when A's write arrives first.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { withRetry } from '#lib/demo/live/workers/retry.ts';
import { slowDown, slowMarks, withSlowWork } from '#lib/demo/live/workers/slow-work.ts';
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
  length: 104_000,
  switches: [
    { id: 'heartbeat', name: 'Heartbeat', isFor: 'slow work' },
    { id: 'check', name: 'Recheck', forTry: true },
    { id: 'token', name: 'Fencing token', isFor: 'a long freeze' },
  ],
  buttons: [freeze(8000, 62_000), slowDown(8000), crash],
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
    const system = twoWorkers(code, {
      backend: 'redis',
      resource: token ? 'reads-and-writes' : 'none',
      harms: ['no-lost-update'],
    });
    return workersDesign({
      ...statement,
      code,
      system: withRetry(withSlowWork(system, 40_000)),
      delayOf: slowWrites,
      marks: slowMarks,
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
        noHarm({ kept }, run) {
          const { beliefs, pauses } = run.events;
          if (kept.includes('A') && beliefs.filter(({ who }) => who === 'A').length > 1) {
            if (refusedIn(run))
              return 'A’s old token was refused, so the €50 is safe. A retried, and Ann has her €170.';
            return `A noticed in time, and retried.${token ? '' : ' But it can also freeze just before it saves.'}`;
          }
          if (refusedIn(run)) return 'The database refused A’s old token, so Ann’s €50 is safe. A’s €20 is still due.';
          if (hasCrashed(run)) return 'A dead worker overwrites nothing. Now try a freeze.';
          if (pauses.length === 0) return 'A slow worker still sends heartbeats, so A kept its lock. Now freeze A.';
          return 'No harm this time. Freeze A between its read and its save, until B has read.';
        },
      },
    });
  },
};
