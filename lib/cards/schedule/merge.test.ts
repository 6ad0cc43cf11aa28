// The log is a set joined by id, and the state is its fold in order of time.
// @module-tag slow
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayMs } from '#lib/time.ts';
import { distinctTimes, interleavings, onOneDevice } from './devices.fixture.ts';
import { type CardEvent, effectiveEvents, fold, isAside } from './fold.ts';

const stateOf = (events: readonly CardEvent[]) => ({
  memory: fold('card', events, null),
  aside: isAside(events),
});

test('events of several devices, in any order and some twice, give the state that one device would have', async () => {
  await fc.assert(
    fc.property(interleavings(distinctTimes), ({ happened, arrived }) => {
      expect(stateOf(arrived)).toEqual(onOneDevice('card', happened));
    }),
    { numRuns: 5_000 },
  );
});

test('events of the same millisecond give one state however they arrive, and each device keeps its own order', async () => {
  await fc.assert(
    fc.property(interleavings(fc.constantFrom(0, 0, dayMs)), ({ happened, arrived }) => {
      expect(stateOf(arrived)).toEqual(stateOf(happened));
      const ofFirst = effectiveEvents(arrived).filter(({ id }) => id.startsWith('0-'));
      expect(ofFirst).toEqual(happened.filter((event) => ofFirst.includes(event)));
    }),
    { numRuns: 2_000 },
  );
});
