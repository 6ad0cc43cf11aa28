// Two requests with the lock: the small model for claims about seat-14a-locked.
import type { Scenario } from '#lib/lock/index.ts';
import { bookingOutcomes, bookingWithLock } from '../programs/booking.ts';
import { unlocked } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { bookingWords } from '../programs/words.ts';

export const seat14aLockedTwo: Scenario = standard(
  { ...unlocked, lock: 'redis', ttl: 30_000, patience: 0, network: [1, 3] },
  {
    outline: bookingWithLock,
    names: ['r1', 'r2'],
    linePace: [1, 1],
    lesson: 'seat-14a',
    outcomes: bookingOutcomes,
    id: 'seat-14a-locked-two',
    title: 'Seat 14A, two requests with a lock',
    point: 'The second request finds the lock taken, so only one ticket is sold.',
    words: bookingWords,
    groups: { 'server 1': ['r1'], 'server 2': ['r2'] },
    expect: { 'no-double-effect': 'holds', 'one-believer': 'holds' },
    states: 648,
    script: [
      'r1: acquire',
      'r2: acquire',
      'deliver r1→redis: SET seat:14A r1-1 NX PX 30000',
      'deliver r2→redis: SET seat:14A r2-1 NX PX 30000',
      'deliver redis→r1: OK token 1',
      'deliver redis→r2: nil',
      'r1: read',
      'deliver r1→store: read (token 1)',
      'deliver store→r1: value 0',
      'r1: still free?',
      'r1: write',
      'deliver r1→store: write 1 (token 1)',
      'deliver store→r1: written 1',
      'r1: release',
      'deliver r1→redis: DELEX seat:14A IFEQ r1-1',
      'deliver redis→r1: deleted 1',
    ],
  },
);
