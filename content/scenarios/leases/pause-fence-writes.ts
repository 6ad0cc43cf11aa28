// The same pause, but the store compares the token of each write with the highest it has seen, and refuses the late
// write. The two clients still believe at the same time that they hold the lock; no lock can prevent that.
import type { Scenario } from '#lib/lock/index.ts';
import { addOne } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { onePause } from './pause-no-fence.ts';

export const pauseFenceWrites: Scenario = standard(
  { ...onePause, fence: 'writes' },
  {
    outline: addOne,
    id: 'pause-fence-writes',
    title: 'A paused holder, tokens checked on writes',
    lesson: 'fencing',
    point: 'A wakes up without the lock, but the store has seen B’s higher token and refuses A’s write.',
    words: { earlierGrants: 33 },
    expect: { 'no-stale-write': 'holds', 'one-believer': 'violated' },
    states: 17_422,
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
      'B: write',
      'deliver B→store: write 1 (token 2)',
      'deliver store→B: written 1',
      'B: release',
      'deliver B→redis: DELEX lock IFEQ B1',
      'deliver redis→B: deleted 1',
      'A: write',
      'deliver A→store: write 1 (token 1)',
      'deliver store→A: refused: token 1 < 2',
    ],
  },
);
