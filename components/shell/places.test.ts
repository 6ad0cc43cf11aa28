import { expect, test } from 'vitest';
import { placeOf } from './places.ts';

test.each([
  ['/', '/'],
  ['/progress', '/progress'],
  ['/plan/evenings', '/'],
  ['/quiz/placement', '/'],
  ['/lessons/fencing', '/lessons'],
  ['/demos/matrix/nobody-stuck', '/demos'],
  ['/quiz/history', '/quiz'],
  ['/wizard', '/wizard'],
  ['/demos/break/paused-holder', '/demos'],
  ['/practice/code/wallet-payment', '/demos'],
  ['/practice/booking', '/practice'],
  ['/decisions', null],
  ['/lessonsandmore', null],
])('%s belongs to %s', (path, place) => {
  expect(placeOf(path)).toBe(place);
});
