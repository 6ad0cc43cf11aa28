// The interleavings of lib/cards/schedule/merge.test.ts, through a real database.
// @module-tag slow
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { distinctTimes, firstPress, interleavings, onOneDevice } from '#lib/cards/schedule/devices.fixture.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { memoryOf } from '#lib/node/store/rows.fixture.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { appendEvent, type NewEvent } from './reviews.ts';

const cardId = allCards()[0]!.id;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('events that waited are all stored once, and give the state that one device would have', async () => {
  await fc.assert(
    fc.property(interleavings(distinctTimes), async ({ happened, arrived }) => {
      const { id: userId } = await site.db.user.create({
        data: { id: crypto.randomUUID(), createdAt: new Date(firstPress) },
      });
      for (const event of arrived) {
        const ids = { id: userId + event.id, ...(event.kind === 'undo' ? { undoes: userId + event.undoes } : {}) };
        const sent = { ...event, ...ids, cardId, seenVersion: event.seen, waited: true } as NewEvent;
        expect(await appendEvent(userId, sent, happened.at(-1)!.at + 1)).toMatchObject({ kind: 'saved' });
      }
      const row = await site.db.cardState.findFirstOrThrow({ where: { userId } });
      expect({ memory: memoryOf(row), aside: row.aside }).toEqual(onOneDevice(cardId, happened));
      expect(await site.db.reviewLog.count({ where: { userId } })).toBe(happened.length);
    }),
    { numRuns: 40 },
  );
});
