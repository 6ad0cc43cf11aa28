// The first puzzles: a seat without a lock, a seat with one, and a holder that is frozen. They teach a newcomer that
// the whole game is to choose what happens next.

import type { Program, Scenario } from '#lib/lock/index.ts';
import { puzzleOf, puzzleOn } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';
import { seat, statement } from '../scenarios/catalogue/scenes.ts';
import { pauseNoFence } from '../scenarios/leases/pause-no-fence.ts';
import { bookingOutcomes } from '../scenarios/programs/booking.ts';
import { bookingWords } from '../scenarios/programs/words.ts';
import { seat14aLockedTwo } from '../scenarios/use-cases/seat-14a-locked-two.ts';
import { seat14aTwo } from '../scenarios/use-cases/seat-14a-two.ts';

/** B clicks at a time when A would be done if nothing delayed it. */
const twoClicks: Scenario = {
  id: 'two clicks',
  title: 'Two clicks',
  lesson: 'seat-14a',
  point: 'A is usually done before B begins.',
  backend: 'none',
  clients: {
    A: seat14aTwo.clients.r1 as Program,
    B: {
      name: 'book seat 14A a little later',
      lines: [
        { text: 'await click(); // 8 s after A', run: { op: 'work', takes: [8, 8] } },
        { text: "const seat = await db.read('14A');", run: { op: 'read' } },
        { text: "if (!seat.available) return 'sold';", run: { op: 'ifFree', else: 4 } },
        { text: "await db.write('14A', { available: false }); // ticket", run: { op: 'write' } },
      ],
    },
  },
  outcomes: bookingOutcomes,
  words: bookingWords,
  resource: 'none',
  network: [1, 9],
  linePace: [0, 0],
  faults: [],
  expect: { 'no-double-effect': 'holds' },
};

export const firstLocks = [
  puzzleOn(twoClicks, {
    id: 'open-seat',
    title: 'The unlocked seat',
    story:
      'Two servers, A and B, each have a buyer for seat 14A. Each reads the seat, and sells it if it is free. There is no lock.',
    goal: 'Sell the seat twice.',
    breaks: 'no-double-effect',
    hints: [
      'A reads the seat first and sells it later. What could B do in between?',
      'Let both read the seat before either sells it.',
    ],
    lesson: 'seat-14a',
    scene: seat,
  }),
  puzzleOn(seat14aLockedTwo, {
    id: 'locked-seat',
    title: 'The locked seat',
    story: 'Now a 30-second lock protects the booking. Servers A and B each try it once, and give up if it is taken.',
    goal: 'Sell the seat twice.',
    breaks: 'no-double-effect',
    hints: [
      'For two tickets, both must read before either sells. Who is allowed to read?',
      'Only the holder reads, and with no freeze 30 seconds is long enough. If no run breaks it, say that it holds.',
    ],
    lesson: 'seat-14a',
    scene: seat,
  }),
  puzzleOf(choicesOf('F2'), {
    id: 'paused-holder',
    title: 'The paused holder',
    story:
      'Workers A and B each take the lock, read Ann’s total and add a payment. The lock expires after 30 s. You may freeze one for 60 s.',
    goal: 'Lose an update: both save, but one of Ann’s payments is missing.',
    breaks: 'no-lost-update',
    hints: [
      'A lock expires even if its holder has not finished. When would a freeze do the most damage?',
      'Freeze A after it reads the total and before it saves. Then let B take the lock.',
    ],
    lesson: 'fencing',
    scene: statement,
  }),
  puzzleOn(pauseNoFence, {
    id: 'careful-holder',
    title: 'The careful holder',
    story:
      'Now each worker checks that its lease (the lock’s time limit) is not over, just before it writes. You may freeze A once, for 60 s.',
    goal: 'Lose an update despite the check.',
    breaks: 'no-lost-update',
    hints: [
      'If you freeze A before the check, A wakes up, checks and stops. Is there a later moment?',
      'Freeze A after it checks its lease and before it writes.',
    ],
    lesson: 'fencing',
    scene: statement,
  }),
];
