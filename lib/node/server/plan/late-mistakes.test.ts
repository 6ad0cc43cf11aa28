// A sitting's step for its misses, on a real database.
// @module-tag slow

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addDays, dayAt } from '#lib/day.ts';
import { transact } from '#lib/node/store/database.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { currentStep } from '#lib/plan/shown.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { loadDeck } from './due-cards.ts';
import { endStepAt } from './end-step.fixture.ts';
import { storeSettings } from './plan.ts';
import { loadTonight, missesHref, replanTonight, runningEvening, startTonight } from './tonight.ts';

const zone = 'Europe/Berlin';
const start = Date.UTC(2027, 2, 2, 19);
const today = dayAt(start, zone);
const minute = (count: number): number => start + count * 60_000;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const miss = (user: string, id: string, at: number) =>
  transact(user, (tx) => bringMissedCards(tx, [id], randomUUID(), at));
const grade = (user: string, cardId: string, given: 1 | 3, at: number) =>
  appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: given, seenVersion: 'any' }, at);
const asked = async (user: string) => (await loadDeck(user, today)).cards.map(({ card }) => card.id);

async function current(user: string): Promise<string | undefined> {
  const evening = (await runningEvening(user, today))!;
  return evening.steps[currentStep(evening)]?.name;
}

async function sit(user: string): Promise<void> {
  await storeSettings(user, { interview: addDays(today.date, 1), minutes: 30, level: 'senior', zone, kept: [] }, start);
  await startTonight(user, start, today);
}

async function reachMisses(user: string): Promise<void> {
  const { steps } = (await runningEvening(user, today))!;
  for (const at of steps.slice(0, -2).keys()) await endStepAt(user, today, at, 'done', minute(20));
}

test('it asks what was missed before and during the sitting, once each, and then the sheet follows', async () => {
  const user = await site.newUser();
  await miss(user, 'recall-redlock', minute(-5));
  await sit(user);
  await grade(user, 'recall-simplest', 3, minute(1));
  await grade(user, 'recall-fencing-token', 1, minute(2));
  await miss(user, 'fencing-who-checks', minute(3));
  await grade(user, 'pauses-gap', 1, minute(4));
  await reachMisses(user);
  const missed = ['recall-redlock', 'recall-fencing-token', 'fencing-who-checks', 'pauses-gap'];
  for (const [at, id] of missed.entries()) {
    expect(await current(user)).toBe('Your misses');
    expect(new Set(await asked(user))).toEqual(new Set(missed.slice(at)));
    await grade(user, id, at % 2 ? 3 : 1, minute(21 + at));
  }
  expect(await current(user)).toBe('Cheat sheet');
});

test('it keeps the misses when the length of the sitting is changed', async () => {
  const user = await site.newUser();
  await sit(user);
  await grade(user, 'recall-fencing-token', 1, minute(2));
  await storeSettings(user, { ...(await findSettings(user))!, minutes: 60 }, minute(3));
  await replanTonight(user, minute(3), today);
  await startTonight(user, minute(3), today);
  await reachMisses(user);
  expect(await missesHref(user, today)).toBe('/review');
  expect(await asked(user)).toEqual(['recall-fencing-token']);
});

test('it stays ahead while nothing is missed, and is passed over if that remains so', async () => {
  const user = await site.newUser();
  await sit(user);
  expect((await runningEvening(user, today))!.steps.at(-2)).toMatchObject({ state: 'open', minutes: 3 });
  await reachMisses(user);
  expect(await missesHref(user, today)).toBe('/cheat-sheet');
  expect(await current(user)).toBe('Cheat sheet');
});

test('a miss after the sheet does not open the sitting again, and more work has no second sheet', async () => {
  const user = await site.newUser();
  await sit(user);
  await reachMisses(user);
  await endStepAt(user, today, 7, 'done', minute(25));
  await miss(user, 'fencing-who-checks', minute(26));
  expect(await current(user)).toBeUndefined();
  const { more } = await loadTonight(user, minute(27), today);
  const added = more!.steps.filter(({ state }) => state === 'open').map(({ name }) => name);
  // They graded none of the essential cards in their lessons.
  expect([...added.slice(0, 2), added.at(-1)]).toEqual(['Cards', 'Seat 14A: the race', 'Your misses']);
});
