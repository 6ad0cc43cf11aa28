// Chapter 2: a lock on one Redis. A second render only wastes €2, so the harm is a lock that blocks or is taken away.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import { type CodeLine, hueOf, type WorkersScene } from '#lib/demo/live/workers/workers-scene.ts';
import { FOREVER } from '#lib/lock/index.ts';
import { acquire, crash, freeze, hasCrashed, read, release, slowWrites, twoWorkers, write } from './parts.ts';

export const rendering: Pick<WorkersScene['says'], 'read' | 'write'> = {
  read: (who, { kept }) =>
    kept.length === 0 ? `${who} starts to render Ann’s report.` : `${who} finds the report ready.`,
  write: (who) => `${who} saves the report.`,
};

export const report: LiveDemo = {
  id: 'redis',
  goal: 'Can you lock B out, or take its lock?',
  length: 76_000,
  switches: [
    { id: 'expiry', name: 'Expiry', isFor: 'a crash' },
    { id: 'renew', name: 'Renewal', needs: 'expiry', forTry: true },
    { id: 'owner', name: 'Owner check', isFor: 'a lost lock' },
  ],
  buttons: [crash, freeze(8000, 42_000)],
  safeWith: ['expiry', 'owner'],
  design({ expiry, renew, owner }) {
    const code: CodeLine[] = [
      [`SET lock ${owner ? '*me*' : '1'} NX${expiry ? ' *EX 30*' : ''}`, acquire(expiry ? 30_000 : FOREVER, renew)],
      ['if (!hasReport())', 2000, read, 'ifFree'],
      [`  save(render(${renew ? '*renew*' : ''}))`, 15_000, write],
      [owner ? '*DELEX* lock *IFEQ me*' : 'DEL lock', 500, release],
    ];
    return workersDesign({
      code,
      system: twoWorkers(code, {
        backend: 'redis',
        options: { release: owner ? 'compare-and-delete' : 'delete' },
        // The watchdog does not interrupt a render.
        onLost: 'ignore',
        within: 36_000,
        harms: ['nobody-stuck', 'only-owner-releases'],
      }),
      delayOf: slowWrites,
      locks: [{ name: 'lock' }],
      store: { name: 'report' },
      labels: {
        write: 'saves',
        refused: 'refused',
        state({ writers, harm }) {
          if (harm) return harm === 'nobody-stuck' ? ['locked forever', 'stuck'] : ['unguarded', 'open'];
          return [writers.length > 0 ? 'ready' : 'none'];
        },
      },
      stake: ({ writers, harm }) => ({
        title: 'Ann’s report',
        rows: [
          ...writers.map((who) => ({ name: `${who} rendered`, value: '€2', tone: hueOf(who) })),
          harm
            ? { name: 'lock', value: harm === 'nobody-stuck' ? 'stuck' : 'lost', tone: 'broken' }
            : { name: 'ready', value: writers.length > 0 ? 'yes' : 'no', tone: null },
        ],
      }),
      says: {
        ...rendering,
        harm({ harm, writers }) {
          if (harm !== 'nobody-stuck')
            return 'A’s plain DEL deletes B’s lock, so a third worker could get in beside B.';
          return `Nothing will ever free A’s lock, so ${writers.length > 0 ? 'B waits forever' : 'Ann never gets her report'}.`;
        },
        calm: 'A rendered it, and B found it ready. Now crash A.',
        noHarm({ writers }, run) {
          if (hasCrashed(run)) return 'The dead worker’s lock expired, so B got in. Now freeze A instead.';
          if (owner && writers.length > 1)
            return 'A may delete only its own lock. Both still rendered, but that wastes just €2.';
          if (owner && run.events.leases.some(({ who, ended }) => who === 'A' && ended === 'expired'))
            return 'A’s lock had expired, and A may delete only its own. So it deleted nothing.';
          return expiry
            ? 'B lost no lock. Freeze A at work, and wake it while B has the lock.'
            : 'B only had to wait longer. Now crash A.';
        },
      },
    });
  },
};
