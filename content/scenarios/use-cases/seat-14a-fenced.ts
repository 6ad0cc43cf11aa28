// The same pause, and a store that compares the token of each write with the highest it has seen: one ticket. The claim
// is for a pause of this length. After a shorter one, A writes between B's check and B's write. The store has not seen
// B's token by then, so the seat is sold twice. A test shows it, and two-pauses-fence-writes is about that gap.
import type { Scenario } from '#lib/lock/index.ts';
import { bookingWithShortLease } from '../programs/booking.ts';
import { standard } from '../programs/standard.ts';
import { bookingWords } from '../programs/words.ts';
import { pausedBooking, seat14aPaused } from './seat-14a-paused.ts';

export const seat14aFenced: Scenario = standard(
  { ...pausedBooking, fence: 'writes' },
  {
    outline: bookingWithShortLease,
    lesson: 'fencing',
    id: 'seat-14a-fenced',
    title: 'Seat 14A, the token is checked',
    point: 'One ticket is sold: the store has seen B’s token 35, so it refuses A’s token 34.',
    words: { ...bookingWords, earlierGrants: 33 },
    outcomes: { ...seat14aPaused.outcomes, refused: 'no ticket: token too old' },
    expect: { 'no-double-effect': 'holds', 'no-stale-write': 'holds', 'one-believer': 'violated' },
    states: 12_155,
    script: [...(seat14aPaused.script ?? []), 'deliver store→A: refused: token 1 < 2'],
  },
);
