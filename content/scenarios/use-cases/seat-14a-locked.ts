// The same 47 requests with a lock around the check and the write. Each tries once: a person at a screen wants an
// answer, not a place in a queue. Nothing goes wrong, because no fault is allowed and the lease lasts 30 seconds.
import type { Scenario } from '#lib/lock/index.ts';
import { withAllRequests } from '../programs/booking.ts';
import { seat14aLockedTwo } from './seat-14a-locked-two.ts';

export const seat14aLocked: Scenario = withAllRequests(seat14aLockedTwo, {
  id: 'seat-14a-locked',
  title: 'Seat 14A, with a lock',
  point: 'One request gets the lock and the ticket, and the other 46 are turned away.',
  expect: { 'no-double-effect': 'holds' },
});
