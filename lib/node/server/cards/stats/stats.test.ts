// @module-tag slow

import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CardEvent } from '#lib/cards/schedule/fold.ts';
import { graded, newMemory } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { transact } from '#lib/node/store/database.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { dueCount } from '../../plan/due-cards.ts';
import { storeSettings } from '../../plan/plan.ts';
import { storeEvents } from '../card-log.ts';
import { loadForecast } from '../coming-days.ts';
import { importMemories } from '../imported.fixture.ts';
import { appendEvent, bringMissedCards } from '../reviews.ts';
import { allSeries, cardHistory } from './history.ts';
import { loadStatistics } from './stats.ts';

const now = Date.UTC(2027, 0, 20, 20);
const today = dayAt(now, 'Europe/Berlin');
const cardIds = allCards().map(({ id }) => id);
const cardId = cardIds[0]!;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function importCard(userId: string, cardId: string, due: number, lapses = 0): Promise<void> {
  const at = now - 30 * dayMs;
  const memory = { ...graded(cardId, newMemory(at), 4, at), due, lapses };
  await importMemories(userId, [[cardId, memory]]);
}

test('the statistics see the same grades as a card’s history, in whatever order grades and undos arrived', async () => {
  const step = fc.record({
    at: fc.constantFrom(now, now + 1, now - 999, now - dayMs),
    seen: fc.nat(3),
    grade: fc.constantFrom(1, 2, 3, 4),
    kind: fc.constantFrom('grade', 'grade', 'undo', 'bring'),
    target: fc.nat(9),
  });
  const property = fc.property(fc.array(step), async (steps) => {
    const userId = await site.newUser();
    const events = steps.map((one, at): CardEvent => ({ ...one, id: userId + at, undoes: userId + one.target }));
    await transact(userId, (tx) => storeEvents(tx, [{ cardId, log: [], added: events }]));
    const history = await cardHistory(userId, cardId);
    const grades = history.flatMap(({ event }) =>
      event.kind === 'grade' ? [{ at: event.at, grade: event.grade }] : [],
    );
    expect((await allSeries(userId)).flatMap(({ reviews }) => reviews)).toEqual(grades);
  });
  await fc.assert(property, { numRuns: 40 });
});

test('the forecast of a backlog is what the review then asks, evening by evening', async () => {
  const userId = await site.newUser();
  for (const id of cardIds.slice(0, 160)) await importCard(userId, id, now - 5 * dayMs);
  await importCard(userId, cardIds[160]!, today.end + 3 * dayMs);
  const forecast = await loadForecast(userId, today);
  const asked = [await dueCount(userId, today), await dueCount(userId, dayAt(now + dayMs, today.zone))];
  expect(forecast.counts.slice(0, 6)).toEqual([...asked, 10, 0, 1, 0]);
  // A plan keeps a part of each evening for lessons and answers.
  await storeSettings(
    userId,
    { interview: '2027-02-10', minutes: 25, level: 'senior', zone: today.zone, kept: [] },
    now,
  );
  const planned = (await loadForecast(userId, today)).counts[1];
  expect(planned).toBeGreaterThan(0);
  expect(planned).toBeLessThan(asked[1]!);
});

test('cards that are set aside or gone from the course are neither forecast nor hardest', async () => {
  const userId = await site.newUser();
  expect(await loadStatistics(userId, today)).toBeNull();
  for (const [lapses, id] of [...cardIds.slice(0, 4), 'retired'].entries())
    await importCard(userId, id, now + dayMs, lapses);
  await appendEvent(userId, { id: randomUUID(), cardId: cardIds[3]!, seenVersion: 'any', kind: 'aside' }, now);
  const forecast = await loadForecast(userId, today);
  const { hardest } = (await loadStatistics(userId, today))!;
  expect(forecast.counts[1]).toBe(3);
  expect(hardest.map(({ card }) => card.id)).toEqual([cardIds[2], cardIds[1]]);
});

test('a miss before a card’s first grade does not change its day afterwards', async () => {
  const userId = await site.newUser();
  const [cardId] = cardIds;
  await transact(userId, (tx) => bringMissedCards(tx, [cardId], randomUUID(), now - dayMs));
  await appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 3 }, now);
  const { days, known, missed } = (await loadStatistics(userId, today))!;
  expect([[...days.keys()], known, missed]).toEqual([[0], 1, 0]);
});
