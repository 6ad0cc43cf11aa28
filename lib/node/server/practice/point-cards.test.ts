// Cards for missed points on a real database: which ones enter the deck, and that they then work like any card.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Card, Depth } from '#lib/cards/card.ts';
import { addDays, dayAt } from '#lib/day.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { transact } from '#lib/node/store/database.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { deckCards } from '../cards/deck.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { loadDeck } from '../plan/due-cards.ts';
import { storeSettings } from '../plan/plan.ts';
import { startTonight } from '../plan/tonight.ts';
import { loadReadiness } from '../progress/readiness.ts';
import { bringPointCards } from './point-cards.ts';

const now = Date.UTC(2026, 2, 2, 19);
const today = dayAt(now, 'UTC');
const everyPoint = questionById('cron')!.points.map(({ id }) => id);
const runKey = 'practice-cron-run-key';
const eachMail = 'practice-cron-each-mail';
const lockGap = 'practice-cron-lock-gap';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

async function newLearner(level: Depth = 'senior'): Promise<string> {
  const user = await site.newUser();
  await storeSettings(user, { interview: addDays(today.date, 21), minutes: 25, level, zone: 'UTC', kept: [] }, now);
  return user;
}

const miss = async (user: string, points: readonly string[], attempt: string = randomUUID()) =>
  (await transact(user, (tx) => bringPointCards(tx, 'cron', points, attempt, now))).map(({ id }) => id);
const idsOf = (deck: readonly { readonly card: Card }[] | null) => (deck ?? []).map(({ card }) => card.id);
const due = async (user: string, day = today) =>
  idsOf((await loadDeck(user, day)).cards.filter(({ memory }) => memory));
const know = (user: string, cardId: string) =>
  appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 4, seenVersion: 'any' }, now);

test('the three heaviest missed points become cards, and none above the learner’s level', async () => {
  const user = await newLearner();
  expect(await miss(user, everyPoint)).toEqual([runKey, eachMail, lockGap]);
  expect((await due(user)).toSorted()).toEqual([eachMail, lockGap, runKey]);
  expect(await miss(await newLearner('mid'), everyPoint)).toEqual([runKey, eachMail]);
  expect(await miss(user, ['no-promise', 'no-such-point'])).toEqual([]);
  expect(await transact(user, (tx) => bringPointCards(tx, 'no-such-question', everyPoint, randomUUID(), now))).toEqual(
    [],
  );
});

test('repeating it changes nothing, but missing the point in another attempt makes its card due again', async () => {
  const user = await newLearner();
  const attempt = randomUUID();
  await miss(user, ['run-key'], attempt);
  await know(user, runKey);
  const before = await site.everything();
  expect(await miss(user, ['run-key'], attempt)).toEqual([runKey]);
  expect(await site.everything()).toEqual(before);
  // In a plan, a card that was graded today waits for tomorrow.
  const tomorrow = dayAt(today.end, 'UTC');
  expect(await due(user, tomorrow)).toEqual([]);
  await miss(user, ['run-key']);
  expect(await due(user, tomorrow)).toEqual([runKey]);
});

test('reading brings no such card, and tonight asks a missed point before hundreds of other new cards', {
  tags: 'slow',
}, async () => {
  const user = await newLearner();
  for (const { slug } of allLessons()) await storeLessonRead(user, slug, now);
  expect((await deckCards(user, today)).filter(({ card }) => card.practice)).toEqual([]);
  await miss(user, ['run-key']);
  await startTonight(user, now, today, []);
  expect(idsOf((await loadDeck(user, today)).cards)[0]).toBe(runKey);
  await know(user, runKey);
  expect(await due(user)).not.toContain(runKey);
});

test('a guest’s cards move to their account, and one that was set aside stays aside', async () => {
  const guest = await site.newUser();
  const account = await newLearner();
  await miss(guest, ['run-key', 'each-mail']);
  await miss(account, ['run-key']);
  await appendEvent(guest, { id: randomUUID(), cardId: eachMail, kind: 'aside', seenVersion: 1 }, now);
  await mergeGuest(guest, account);
  expect(idsOf(await deckCards(account, today))).toEqual([runKey, eachMail]);
  expect(await due(account)).toEqual([runKey]);
});

test('the card of a missed point changes no figure of readiness', async () => {
  const user = await newLearner();
  const before = await loadReadiness(user, [], now, today);
  await miss(user, ['run-key']);
  await know(user, runKey);
  expect((await loadReadiness(user, [], now, today)).rows).toEqual(before.rows);
});
