// Puzzles about leases. A lease is a time limit that one clock measures and another one relies on. Each puzzle shows a
// way in which the two can differ; the last one asks what the lease was for.
import { puzzleOf } from '#lib/puzzles/puzzle.ts';
import { choicesOf } from '../failures.ts';

export const leases = [
  puzzleOf(choicesOf('F3'), {
    id: 'late-packet',
    title: 'The late packet',
    story:
      'No client is paused this time. But one message may stay in the network for 60 ms, longer than the lease of 30 ms.',
    goal: 'Make an update disappear without pausing a client.',
    breaks: 'no-lost-update',
    hints: [
      'A client can send a write on time, and the write can still arrive late.',
      'Step until A has sent its write. Delay that write, and run: B gets the lock, writes, and then the old write arrives.',
    ],
    lesson: 'properties',
  }),
  puzzleOf(choicesOf('F15'), {
    id: 'two-ms-left',
    title: 'Two milliseconds left',
    story:
      'This puzzle has no faults. Messages take 1 to 20 ms, and each client checks its lease before it writes. The write still needs time to reach the store.',
    goal: 'Make the store accept an old holder’s write after the new holder has written.',
    breaks: 'no-stale-write',
    hints: [
      'Every message may take 20 ms. How long after the check can the write arrive?',
      'Deliver two messages as late as possible: the store’s answer to A, and B’s second SET. A passes its check with a few milliseconds left. Leave A’s write in the network and make B’s moves instead.',
    ],
    lesson: 'leases',
  }),
  puzzleOf(choicesOf('F6'), {
    id: 'fast-clock',
    title: 'The clock that runs fast',
    story:
      'A needs 20 ms of its 30 ms lease, so it should finish in time. You may change the speed of the lock server’s clock once.',
    goal: 'Make two clients believe at the same moment that they hold the lock.',
    breaks: 'one-believer',
    hints: [
      'The server’s clock decides when the lease expires, but the holder checks its own clock.',
      'Let the server’s clock run fast before it grants the lock to A. Then press Run: B keeps retrying and gets the lock while A is still working.',
    ],
    lesson: 'leases',
  }),
  puzzleOf(choicesOf('F1'), {
    id: 'dead-holder',
    title: 'The dead holder',
    story:
      'The lock promises that a waiting client gets it within 22 ms once the faults stop. The lease is 30 ms. One client may crash.',
    goal: 'Keep a client waiting longer than promised.',
    breaks: 'nobody-stuck',
    hints: [
      'If the holder crashes, how long does the lock stay taken?',
      'Crash A as soon as it gets the lock, then press Run. B has to wait for the lease to expire.',
    ],
    lesson: 'leases',
  }),
];
