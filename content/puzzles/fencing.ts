// Puzzles about the resource: it compares tokens on writes, which leaves a gap, and there are two ways to close it.

import { USUAL } from '#lib/lock/index.ts';
import { puzzleOf, puzzleOn } from '#lib/puzzles/puzzle.ts';
import { pauseFenceSeal } from '../scenarios/leases/pause-fence-seal.ts';
import { pauseFenceWrites } from '../scenarios/leases/pause-fence-writes.ts';
import { twoPausesFenceWrites } from '../scenarios/leases/two-pauses-fence-writes.ts';

export const fencing = [
  puzzleOn(pauseFenceWrites, {
    id: 'token-at-the-door',
    title: 'The store checks tokens',
    story:
      'The store remembers the highest token that it has seen on a write and refuses any write with a lower one. You may pause A for 60 ms.',
    goal: 'Make the store accept an old holder’s write after the new holder has written.',
    breaks: 'no-stale-write',
    hints: [
      'Pause A between its lease check and its write. How does the store respond this time?',
      'After B’s write the store has seen token 2, and A has token 1. If you see no way past that, claim that it holds.',
    ],
    lesson: 'fencing',
  }),
  puzzleOn(twoPausesFenceWrites, {
    id: 'fencing-gap',
    title: 'The fencing gap',
    story:
      'The store still checks tokens on writes. Now you have two pauses of 60 ms, and you can use them on either client.',
    goal: 'Make an update disappear despite the tokens.',
    breaks: 'no-lost-update',
    hints: [
      'The store only learns about a token when a client writes with it.',
      'Pause A between its check and its write. Let B read and pass its check, and pause B before it writes: the store has not seen token 2 yet.',
    ],
    lesson: 'fencing',
  }),
  puzzleOn(pauseFenceSeal, {
    id: 'sealed',
    title: 'Seal, then read',
    story:
      'You have two pauses again. Now reads carry the token too, and the store records it before it answers. This is called sealing.',
    goal: 'Make an update disappear despite the seal.',
    breaks: 'no-lost-update',
    hints: [
      'Try your solution to “The fencing gap”. When does the store learn about token 2 now?',
      'If A writes after B’s read, the store refuses the write. If A writes earlier, B reads the new value. If you see no gap, claim that it holds.',
    ],
    lesson: 'fencing',
  }),
  puzzleOf(
    {
      ...USUAL,
      lock: 'sql',
      options: { data: 'inside' },
      recheck: false,
      faults: [
        { kind: 'pause', atMost: 1 },
        { kind: 'crash', atMost: 1 },
      ],
      timing: 'every-ms',
    },
    {
      id: 'one-transaction',
      title: 'Lock and data in one transaction',
      story:
        'There is no lock service. Each client runs SELECT … FOR UPDATE, writes and commits in the database that stores the number. One client may be paused, and one may crash.',
      goal: 'Make an update disappear.',
      breaks: 'no-lost-update',
      hints: [
        'A paused client keeps its transaction open, so it keeps the lock. A client that crashes loses both.',
        'Other clients cannot see a write until it is committed. If you cannot break it, claim that it holds.',
      ],
      lesson: 'alternatives',
    },
  ),
];
