// The gap in fencing that checks only writes (failure F13): a token protects only once the store has seen it, and a
// read does not show it. B reads with token 2 and is paused; A's write with token 1 is accepted; B overwrites it.
// With these lengths it takes two pauses. One is enough if it ends between B's read and B's write.
import type { Choices, Scenario } from '#lib/lock/index.ts';
import { addOne } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { onePause } from './pause-no-fence.ts';

export const twoPauses: Choices = { ...onePause, fence: 'writes', faults: [{ kind: 'pause', atMost: 2, lasts: 60 }] };

export const twoPausesFenceWrites: Scenario = standard(twoPauses, {
  outline: addOne,
  id: 'two-pauses-fence-writes',
  title: 'Two pauses, tokens checked on writes',
  lesson: 'fencing',
  point: 'The store accepts A’s late write because B has only read so far, and then B overwrites it.',
  words: { earlierGrants: 33 },
  expect: { 'no-lost-update': 'violated' },
  states: 143_492,
  script: [
    'A: acquire',
    'B: acquire',
    'deliver A→redis: SET lock A1 NX PX 30',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→A: OK token 1',
    'deliver redis→B: nil',
    'A: read',
    'deliver A→store: read (token 1)',
    'deliver store→A: value 0',
    'A: work',
    'A: still mine?',
    'pause A for 60 ms',
    'timer B: ask again',
    'deliver B→redis: SET lock B1 NX PX 30',
    'deliver redis→B: OK token 2',
    'B: read',
    'deliver B→store: read (token 2)',
    'deliver store→B: value 0',
    'B: work',
    'B: still mine?',
    'pause B for 60 ms',
    'A: write',
    'deliver A→store: write 1 (token 1)',
    'deliver store→A: written 1',
    'A: release',
    'deliver A→redis: DELEX lock IFEQ A1',
    'deliver redis→A: deleted 0',
    'B: write',
    'deliver B→store: write 1 (token 2)',
  ],
});
