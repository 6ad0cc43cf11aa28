// The first puzzles: a seat without a lock, a seat with one, and a holder that is paused. They teach a newcomer that the
// whole game is to choose what happens next.

import type { Program, Scenario } from '#lib/lock/index.ts';
import { puzzleOf, puzzleOn } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';
import { pauseNoFence } from '../scenarios/leases/pause-no-fence.ts';
import { bookingOutcomes } from '../scenarios/programs/booking.ts';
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
        { text: 'await click(); // 8 ms after A', run: { op: 'work', takes: [8, 8] } },
        { text: "const seat = await db.read('14A');", run: { op: 'read' } },
        { text: "if (!seat.available) return 'sold';", run: { op: 'ifFree', else: 4 } },
        { text: "await db.write('14A', { available: false }); // ticket", run: { op: 'write' } },
      ],
    },
  },
  outcomes: bookingOutcomes,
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
      'A and B both want seat 14A. There is no lock, but A usually finishes before B starts. Messages take 1 to 9 ms, and you decide how long.',
    goal: 'Sell the seat twice: make both clients write a ticket.',
    breaks: 'no-double-effect',
    hints: [
      'A checks the seat first and writes later. What could B do in between?',
      'Step until A’s read has reached the store. Then let B run and read, before A gets its answer and writes.',
    ],
    lesson: 'seat-14a',
  }),
  puzzleOn(seat14aLockedTwo, {
    id: 'locked-seat',
    title: 'The locked seat',
    story:
      'Now a 30-second lock protects the booking. Each request tries to acquire it once, and gives up if it is taken.',
    goal: 'Sell the seat twice, if you can.',
    breaks: 'no-double-effect',
    hints: [
      'For two tickets, both must read before either writes. Who is allowed to read?',
      'Only the holder reads, and the lock server grants the key to one client at a time. Without a pause, 30 seconds is long enough. If you cannot break it, claim that it holds: the search will try every schedule.',
    ],
    lesson: 'thirty-seconds',
  }),
  puzzleOf(choicesOf('F2'), {
    id: 'paused-holder',
    title: 'The paused holder',
    story:
      'A and B each add one to a number. The lock expires after 30 ms, so a crashed holder cannot block the other client forever. You may pause one client for 60 ms.',
    goal: 'Make an update disappear: both writes are accepted, but the number only goes up by one.',
    breaks: 'no-lost-update',
    hints: [
      'A lease expires even if its holder has not finished. At which step would a pause do the most damage?',
      'Step until A has read the value. Pause A there, before it writes. Then press Run and watch B.',
    ],
    lesson: 'bathroom-key',
  }),
  puzzleOn(pauseNoFence, {
    id: 'careful-holder',
    title: 'The careful holder',
    story:
      'Now each client checks its clock just before it writes, and stops if its lease has expired. You may pause A once, for 60 ms.',
    goal: 'Make an update disappear despite the check.',
    breaks: 'no-lost-update',
    hints: [
      'A pause before the check does nothing: A wakes up, checks its clock and stops. Is there a later moment?',
      'Step until A has answered “still mine?” with yes. Pause it there, between the check and the write, and press Run.',
    ],
    lesson: 'leases',
  }),
];
