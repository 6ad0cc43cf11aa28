// Two requests are enough to show the race, and few enough for a complete search: the small model for claims about
// seat-14a.
import type { Scenario } from '#lib/lock/index.ts';
import { bookingOutcomes, bookingWithoutLock } from '../programs/booking.ts';
import { unlocked } from '../programs/increment.ts';
import { standard } from '../programs/standard.ts';
import { bookingWords } from '../programs/words.ts';

export const seat14aTwo: Scenario = standard(
  { ...unlocked, network: [1, 3] },
  {
    outline: bookingWithoutLock,
    names: ['r1', 'r2'],
    linePace: [1, 1],
    lesson: 'seat-14a',
    outcomes: bookingOutcomes,
    expect: { 'no-double-effect': 'violated' },
    id: 'seat-14a-two',
    title: 'Seat 14A, two requests',
    point: 'Both requests read before either writes, so the seat is sold twice, although nothing failed.',
    words: bookingWords,
    groups: { 'server 1': ['r1'], 'server 2': ['r2'] },
    states: 148,
    script: [
      'r1: read',
      'r2: read',
      'deliver r1→store: read',
      'deliver r2→store: read',
      'deliver store→r1: value 0',
      'deliver store→r2: value 0',
      'r1: still free?',
      'r2: still free?',
      'r1: write',
      'r2: write',
      'deliver r1→store: write 1',
      'deliver r2→store: write 1',
      'deliver store→r1: written 1',
      'deliver store→r2: written 1',
    ],
  },
);
