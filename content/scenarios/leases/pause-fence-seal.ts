// The store remembers tokens on reads too, so A is shut out from B's read on.
// Junqueira's note on fencing calls it "mark first"; BookKeeper's fencing and HDFS's newEpoch do the same.
import type { Scenario } from '#lib/lock/index.ts';
import { addOne } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { twoPauses } from './two-pauses-fence-writes.ts';

export const pauseFenceSeal: Scenario = standard(
  { ...twoPauses, fence: 'reads-and-writes' },
  {
    outline: addOne,
    id: 'pause-fence-seal',
    title: 'Two pauses, tokens checked on reads and writes',
    lesson: 'fencing',
    point: 'The store records token 35 when B reads, so it refuses A’s late write and no update is lost.',
    words: { earlierGrants: 33 },
    expect: { 'no-lost-update': 'holds', 'one-believer': 'violated' },
    states: 140_359,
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
      'deliver store→A: refused: token 1 < 2',
      'B: write',
      'deliver B→store: write 1 (token 2)',
      'deliver store→B: written 1',
    ],
  },
);
