// Chapter 9: Ann pays Ben €80 while Ben pays Ann €30. The store is Ann's balance.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import { type CodeLine, programOf } from '#lib/demo/live/workers/workers-scene.ts';
import { type DelayOf, FOREVER, neverEndsIn } from '#lib/lock/index.ts';
import { balance } from './balance.ts';
import { acquire, read, release, twoWorkers, write } from './parts.ts';

const wallet = balance('Ann’s balance', { A: -80, B: 30 });

export const transfer: LiveDemo = {
  id: 'sql',
  goal: 'Can you make a transfer go wrong?',
  length: 27_000,
  switches: [
    { id: 'lock', name: 'Row locks', isFor: 'lost updates' },
    { id: 'order', name: 'Same order', isFor: 'a deadlock', needs: 'lock' },
  ],
  buttons: [
    {
      id: 'start',
      name: 'Start Ben’s transfer',
      event: 'Ben’s transfer starts',
      kind: 'start',
      node: 'B',
      usualAt: 3000,
    },
  ],
  safeWith: ['lock', 'order'],
  design({ lock, order }) {
    const codeOf = (locksBenFirst: boolean): CodeLine[] => [
      lock
        ? [
            order ? 'BEGIN; lock(*lowId, highId*)' : 'BEGIN; *lock(from, to)*',
            { ...acquire(FOREVER), key: 'ann', other: { key: 'ben', first: locksBenFirst } },
          ]
        : ['BEGIN'],
      ['old = read(from, to)', 1000, read],
      ['if (isEnough(old)) save()', lock ? 3000 : 8000, write],
      lock ? ['COMMIT', release] : ['COMMIT'],
    ];
    const code = codeOf(false);
    const system = twoWorkers(code, {
      ...(lock && { backend: 'sql', options: { deadlockTimeout: 1000 } }),
      clients: { A: programOf(code, [0, 0]), B: programOf(codeOf(!order), [20, 12_000]) },
      harms: ['no-lost-update'],
    });
    const properties = [...system.properties, neverEndsIn('deadlock')];
    // The time between a transfer's two locks.
    const delayOf: DelayOf = ({ from, name }) =>
      from !== 'postgres' && /^SELECT.*FOR UPDATE/.test(name) ? 6000 : undefined;
    return workersDesign({
      ...wallet,
      code,
      system: { ...system, properties, observers: properties },
      delayOf,
      locks: [
        { name: 'Ann', key: 'ann' },
        { name: 'Ben', key: 'ben' },
      ],
      store: { name: 'balance' },
      labels: { ...wallet.labels, work: (who) => `transaction: ${who === 'A' ? 'Ann pays Ben' : 'Ben pays Ann'}` },
      says: {
        ...wallet.says,
        start: (who) => (who === 'A' ? 'In transaction A, Ann pays Ben €80.' : 'In transaction B, Ben pays Ann €30.'),
        harm: (ledger) =>
          ledger.harm === 'no-deadlock'
            ? `Each holds one row and waits for the other. The database aborts ${ledger.failed[0]}.`
            : wallet.says.harm(ledger),
        calm: 'One came after the other, and Ann has €50. Now start Ben’s transfer sooner.',
        noHarm() {
          if (order) return 'Both lock Ann’s row first, so B holds nothing until A is done.';
          return lock
            ? 'B read only after A’s commit. Now start it while A has just one row.'
            : 'No harm this time. Start B so that it reads before A saves.';
        },
      },
    });
  },
};
