// Today's cards on a real database: with and without a plan, with own cards, after an undo and after an import.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isOwnId } from '#lib/cards/card.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { transact } from '#lib/node/store/database.ts';
import { findSettings } from '#lib/node/store/plans.ts';
import { cardsIn } from '#lib/plan/types.ts';
import { storeEvents } from '../cards/card-log.ts';
import { wholeDeck } from '../cards/deck.ts';
import { importOwnCards } from '../cards/imported.fixture.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { dayPlan } from './day-plan.ts';
import { loadDeck, loadToday } from './due-cards.ts';
import { loadPlan, loadProgress, storeSettings } from './plan.ts';
import { loadTonight, startTonight } from './tonight.ts';

const now = Date.UTC(2026, 2, 21, 20);
const longAgo = Date.UTC(2026, 2, 1, 20);
const today = dayAt(now, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const asked = async (user: string): Promise<string[]> => (await loadDeck(user, today)).cards.map(({ card }) => card.id);
const put = (
  user: string,
  cardId: string,
  kind: 'grade' | 'undo' | 'bring',
  id: string = randomUUID(),
): Promise<unknown> => appendEvent(user, { id, cardId, seenVersion: 'any', kind, grade: 4 }, now);

const addOwn = (userId: string, count: number, name = 'card'): Promise<readonly string[]> =>
  importOwnCards(
    userId,
    Array.from({ length: count }, (_, at) => ({ guid: `${name}-${at}` })),
    longAgo,
  );

async function makeDue(userId: string, ids: readonly string[]): Promise<void> {
  const changes = ids.map((cardId) => {
    const easy = { id: randomUUID(), kind: 'grade', grade: 4, at: longAgo, seen: 0 } as const;
    return { cardId, log: [], added: [easy] };
  });
  await transact(userId, (tx) => storeEvents(tx, changes));
}

describe.each([
  { name: 'a plan without a date', interview: null, isBegun: false },
  { name: 'a plan with a date', interview: '2026-03-28', isBegun: false },
  { name: 'an evening that was begun', interview: '2026-03-28', isBegun: true },
])('a backlog in $name', ({ interview, isBegun }) => {
  test('is the same share at home, in the review and offline, does not refill, and lets a new own card in', async () => {
    const user = await site.newUser();
    await makeDue(user, [
      ...allCards()
        .slice(0, 100)
        .map(({ id }) => id),
      ...(await addOwn(user, 30)),
    ]);
    await storeSettings(user, { interview, minutes: 15, level: 'senior', zone: 'UTC', kept: [] }, now);
    if (isBegun) await startTonight(user, now, today);
    const [first, ...rest] = await asked(user);
    expect(rest.length).toBeLessThan(45);
    expect(rest.filter(isOwnId)).toHaveLength(Math.floor((rest.length + 1) / 3));
    await put(user, first!, 'grade');
    const { evening } = await loadTonight(user, now, today);
    expect(evening.steps[0]?.title).toBe(`Recall ${rest.length} cards`);
    const { learner } = await loadToday(user, today);
    const deck = await wholeDeck(user, today, learner);
    expect(reviewOf(deck, learner, today).cards.map(({ card }) => card.id)).toEqual(rest);
    for (const id of rest) await put(user, id, 'grade');
    expect(await asked(user)).toEqual([]);
    // This also makes the server plan again.
    const made = await addOwn(user, 1, 'made');
    await put(user, made[0]!, 'bring');
    expect(await asked(user)).toEqual(made);
  });
});

test('an undone grade and an imported one use up none of today’s new cards', async () => {
  const user = await site.newUser();
  await addOwn(user, 30);
  const [one, two] = (await asked(user)) as [string, string];
  await put(user, one, 'grade');
  expect(await asked(user)).toHaveLength(19);
  await put(user, one, 'undo');
  expect(await asked(user)).toHaveLength(20);
  await put(user, two, 'grade', 'import-1');
  expect(await asked(user)).toHaveLength(20);
});

test('the planner gets one evening of a large imported deck', async () => {
  const user = await site.newUser();
  await makeDue(user, (await addOwn(user, 600)).slice(0, 300));
  expect((await loadProgress(user, now, today)).cards).toHaveLength(75);
  expect((await loadDeck(user, today)).inDeck).toBe(600);
});

test('gaps and reversed cards come one a day, online and offline, and leave room for other new cards', async () => {
  const userId = await site.newUser();
  const gaps = Array.from({ length: 200 }, (_, at) => at + 1);
  const front = gaps.map((gap) => `{{c${gap}::a}}`).join(' ');
  const others = ['pair', 'pair#2', 'row#2', 'row#3'].map((guid) => ({ guid }));
  const own = await importOwnCards(userId, [...gaps.map((gap) => ({ guid: 'long', gap, front })), ...others], longAgo);
  const expectAsked = async (ids: readonly string[]): Promise<void> => {
    const { learner } = await loadToday(userId, today);
    const offline = reviewOf(await wholeDeck(userId, today, learner), learner, today);
    expect([await asked(userId), offline.cards.map(({ card }) => card.id)]).toEqual([ids, ids]);
  };
  await expectAsked([own[0], own[200], own[202], own[203]]);
  for (const id of [own[0], own[201]]) await put(userId, id, 'grade');
  await expectAsked([own[202], own[203]]);
});

test('the promised count is dealt and recalled, although a miss makes a card during the evening', async () => {
  const user = await site.newUser();
  const [missed, ...due] = allCards()
    .slice(0, 4)
    .map(({ id }) => id);
  await makeDue(user, due);
  await storeSettings(user, { interview: '2026-04-11', minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
  const title = async () => (await loadTonight(user, now, today)).evening.steps[0]?.title;
  expect(await title()).toBe('Recall 3 cards');
  await startTonight(user, now, today);
  await put(user, missed!, 'bring');
  expect([await title(), (await asked(user)).toSorted()]).toEqual(['Recall 3 cards', due.toSorted()]);
  for (const cardId of due)
    await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 1 }, now);
  expect(await title()).toBe('Went over 3 cards');
  const again = cardsIn((await loadPlan(user, now, today, { isExtra: true })).plan.tonight);
  expect(again.filter((id) => due.includes(id))).toEqual([]);
});

test('counting the cards plans no evening again, until the learner has done something that the plan reads', async () => {
  const user = await site.newUser();
  await storeSettings(user, { interview: '2026-04-04', minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
  await makeDue(user, [allCards()[0].id]);
  const planOf = async () => dayPlan(user, today, await findSettings(user));
  const plan = await planOf();
  expect(await planOf()).toBe(plan);
  await storeLessonRead(user, 'seat-14a', now);
  expect((await planOf()).tonight).not.toEqual(plan.tonight);
});
