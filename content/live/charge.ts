// Chapter 8: a charge whose reply is lost. To the provider, a retry without a key is like one with a new key.
import type { LiveDemo } from '#lib/demo/live/live-demo.ts';
import { workersDesign } from '#lib/demo/live/workers/workers-design.ts';
import { type CodeLine, programOf } from '#lib/demo/live/workers/workers-scene.ts';
import { chargeSystem, type DelayOf, type Scenario, UNLISTED } from '#lib/lock/index.ts';
import { acquire, euros, paidEachTime, release, write } from './parts.ts';

/** The engine's provider is a database with a table of keys. */
const provider = 'postgres';

/** Meeting a known key and looking up its result both happen inside the provider. */
const delayOf: DelayOf = ({ from, to, name }) => {
  const isRequest = to === provider && name.startsWith('UPDATE');
  const isReply = from === provider && !name.includes('23505');
  return isRequest || isReply ? 4000 : undefined;
};

export const charge: LiveDemo = {
  id: 'idempotency',
  goal: 'Can you make Ann pay twice?',
  length: 25_000,
  switches: [
    { id: 'lock', name: 'Lock', forTry: true },
    { id: 'key', name: 'Idempotency key', isFor: 'a lost reply' },
  ],
  buttons: [
    {
      id: 'drop',
      name: 'Drop the reply',
      event: 'You drop the reply',
      kind: 'loss',
      node: 'A',
      from: [provider],
      usualAt: 7000,
    },
  ],
  safeWith: ['key'],
  design({ lock, key }) {
    const call: CodeLine[] = [[`do charge(60${key ? ', *key: 42*' : ''})`, 1000, write], ['while (timedOut)']];
    const code: CodeLine[] = lock ? [['*lock(30)*', acquire(30_000)], ...call, ['*unlock()*', release]] : call;
    const scenario: Scenario = {
      ...UNLISTED,
      backend: lock ? 'redis' : 'none',
      clients: { A: programOf(code, [0, 0]) },
      expect: { 'no-double-effect': 'holds' },
    };
    return workersDesign({
      code,
      system: chargeSystem(scenario, { timeout: 10_000, onTimeout: 'ask-again', key: key ? 'shared' : 'per-try' }),
      delayOf,
      locks: [{ name: 'lock' }],
      store: { name: 'card', node: provider },
      labels: { write: 'charges', refused: 'known key', state: ({ writers }) => [euros(60 * writers.length)] },
      stake: paidEachTime('Ann’s card', 'charged', 60),
      says: {
        start: () => 'A asks the provider to charge Ann €60.',
        write: () => 'The provider charges €60, and its reply is on the way.',
        refused: () => 'The provider knows key 42, and only repeats its first reply.',
        harm: () =>
          lock
            ? 'The lock keeps others out, but not A’s own retry. Ann pays €120.'
            : 'To the provider, the retry is a new charge. Ann pays €120.',
        calm: 'The reply arrived, and Ann paid €60. Now drop the reply.',
        noHarm: () => 'The provider knew the retry by its key, so Ann pays once.',
      },
    });
  },
};
