// The incident that begins the course: 47 requests on two app servers, without a lock. All of them read "available"
// before the first one has written, so each is told that the seat is its own.
import type { Scenario } from '#lib/lock/index.ts';
import { withAllRequests } from '../programs/booking.ts';
import { seat14aTwo } from './seat-14a-two.ts';

export const seat14a: Scenario = withAllRequests(seat14aTwo, {
  id: 'seat-14a',
  title: 'Seat 14A, sold 47 times',
  point: 'All 47 requests see a free seat before any of them writes, so each sells a ticket.',
  expect: { 'no-double-effect': 'violated' },
});
