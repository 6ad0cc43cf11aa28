// The election of two-leaders with a storage that checks and installs the epoch: there may still be two leaders, but
// only the newer one can write. The epoch is leaseTransitions, which grows when the holder changes.
import type { Scenario } from '#lib/lock/index.ts';
import { standard } from '../programs/standard.ts';
import { leaderWords } from '../programs/words.ts';
import { leaders, leading, oldLeaderWrites } from './two-leaders.ts';

export const leaderEpoch: Scenario = standard(
  { ...leaders, fence: 'reads-and-writes' },
  {
    ...leading,
    id: 'leader-epoch',
    title: 'Two leaders, with an epoch check',
    lesson: 'leader-election',
    point: 'The store has seen the new leader’s epoch, so it refuses the old leader’s late write.',
    words: leaderWords,
    expect: { 'no-lost-update': 'holds', 'no-stale-write': 'holds', 'one-believer': 'violated' },
    states: 1162,
    script: [
      ...oldLeaderWrites,
      'deliver A→apiserver: update lease/lock holder A1 if rv 1',
      'deliver store→A: refused: token 1 < 2',
    ],
  },
);
