// The cards of a review that an address chooses, on a real database: as many as were promised, and without an error
// for any address.

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mainLessons } from '#content/path.ts';
import { comesWithReading } from '#lib/cards/card.ts';
import { startSession } from '#lib/cards/review/session-state.ts';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { transact } from '#lib/node/store/database.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { storeLessonRead } from '../../lessons/reading.ts';
import { dueCount, loadDeck } from '../../plan/due-cards.ts';
import { storeSettings } from '../../plan/plan.ts';
import { loadTonight, startTonight } from '../../plan/tonight.ts';
import { appendEvent, bringMissedCards, type NewEvent } from '../reviews.ts';
import { loadOffer, loadStudy } from './review-data.ts';

const now = Date.UTC(2026, 2, 1, 9);
const today = dayAt(now, 'UTC');
const slug = 'seat-14a';
const fromReading = allCards().filter((card) => comesWithReading(card, mainLessons));
const cards = fromReading.filter(({ lesson }) => lesson === slug);
const [first, second, third] = cards.map(({ id }) => id) as [string, string, string];
const elsewhere = allCards().find(({ lesson }) => lesson !== slug)!;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const easy = (userId: string, cardId: string, at = now) =>
  appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 4 }, at);
const put = (userId: string, kind: Exclude<NewEvent['kind'], 'grade'>, cardId: string) =>
  appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind }, now);
const ids = ({ cards }: Awaited<ReturnType<typeof loadStudy>>) => cards.map(({ card }) => card.id);

test('a review without a choice has the due cards, and no others', async () => {
  const user = await site.newUser();
  await storeLessonRead(user, slug, now);
  await easy(user, first);
  expect(await loadStudy(user, {}, today)).toEqual({
    ...(await loadDeck(user, today)),
    key: 'due',
    chosen: null,
    trouble: null,
  });
});

test('a review of a choice has its due cards, then new ones, then those not yet due, marked as ahead', async () => {
  const user = await site.newUser();
  await storeLessonRead(user, slug, now);
  await easy(user, first, now - dayMs);
  await easy(user, second, now - 400 * dayMs);
  await easy(user, elsewhere.id, now - 400 * dayMs);
  const study = await loadStudy(user, { lesson: slug }, today);
  const fresh = cards.map(({ id }) => id).filter((id) => id !== first && id !== second);
  expect(ids(study)).toEqual([second, ...fresh, first]);
  expect(study.cards.map(({ ahead }) => ahead === true)).toEqual(ids(study).map((id) => id === first));
  expect(study.chosen).toMatchObject({
    back: `/review/deck?lesson=${slug}`,
    total: cards.length,
    ahead: 1,
    othersDue: 1,
  });
});

test('a review of the deck’s list has no card that is not in the deck or is set aside', async () => {
  const user = await site.newUser();
  await easy(user, first);
  await easy(user, second);
  await put(user, 'aside', second);
  expect(ids(await loadStudy(user, { lesson: slug, of: 'all' }, today))).toEqual([first]);
  expect(ids(await loadStudy(user, { of: 'all' }, today))).toEqual([first]);
  expect(await loadStudy(user, { lesson: elsewhere.lesson, of: 'all' }, today)).toMatchObject({
    cards: [],
    chosen: null,
    trouble: 'None of your cards match this link.',
  });
  expect(await loadStudy(user, { state: 'aside' }, today)).toMatchObject({ cards: [], chosen: null });
});

test('a review has at most fifty cards, and says how many there are', { tags: 'slow' }, async () => {
  const user = await site.newUser();
  for (const lesson of allLessons()) await storeLessonRead(user, lesson.slug, now);
  const study = await loadStudy(user, { of: 'all' }, today);
  expect(study.cards.length).toBe(50);
  expect(study.chosen?.total).toBe(fromReading.length);
});

test.each([{ lesson: 'nowhere' }, { state: ['a', 'b'] }, { kind: '<script>' }])(
  'the review for the bad address %o is the ordinary one, with a message',
  async (query) => {
    const user = await site.newUser();
    await put(user, 'bring', third);
    const study = await loadStudy(user, query, today);
    expect(ids(study)).toEqual([third]);
    expect(study).toMatchObject({ chosen: null, trouble: expect.stringMatching(/\.$/) });
    // The message disappears when the learner leaves the address.
    expect(study.key).not.toBe((await loadStudy(user, {}, today)).key);
  },
);

test('a review stays the same session while its cards are graded, even if no card of the choice is left', async () => {
  const user = await site.newUser();
  await easy(user, first, now - 400 * dayMs);
  const before = await loadStudy(user, { state: 'due' }, today);
  expect(ids(before)).toEqual([first]);
  await easy(user, first);
  const after = await loadStudy(user, { state: 'due' }, today);
  expect(ids(after)).toEqual([]);
  expect(after.key).toBe(before.key);
  expect((await loadStudy(user, {}, today)).key).not.toBe(before.key);
});

test('a choice changes no data', async () => {
  const user = await site.newUser();
  await easy(user, first);
  const before = await site.everything();
  await loadStudy(user, { lesson: slug }, today);
  await loadStudy(user, { lesson: elsewhere.lesson }, today);
  expect(await site.everything()).toEqual(before);
});

const know = (userId: string, cardId: string, at = now): Promise<unknown> =>
  appendEvent(userId, { id: randomUUID(), cardId, seenVersion: 'any', kind: 'grade', grade: 3 }, at);

test('a lesson’s drill has the same cards unread and read, and as many as the navigation then counts', {
  tags: 'slow',
}, async () => {
  for (const { slug: lesson } of allLessons().filter((one) => one.cards.length > 0)) {
    const user = await site.newUser();
    const unread = ids(await loadStudy(user, { lesson }, today));
    expect(unread, lesson).not.toEqual([]);
    await storeLessonRead(user, lesson, now);
    expect(ids(await loadStudy(user, { lesson }, today)), lesson).toEqual(unread);
    if (mainLessons.includes(lesson)) expect(await dueCount(user, today), lesson).toBe(unread.length);
  }
});

test('a learner who only drills gets the next unseen cards each day, in the order of the chapters', {
  tags: 'slow',
}, async () => {
  const user = await site.newUser();
  const firstRound = ids(await loadStudy(user, {}, today));
  const unseen = fromReading.filter(({ id }) => !firstRound.includes(id));
  for (const days of [0, 1, 2]) {
    const at = now + days * dayMs;
    const then = dayAt(at, 'UTC');
    const due = await loadStudy(user, {}, then);
    const offer = await loadOffer(user, due, then);
    for (const id of ids(due)) await know(user, id, at);
    const dealt = ids(await loadStudy(user, { more: offer?.join() }, then));
    expect(dealt).toEqual(unseen.slice(days * 8, days * 8 + 8).map(({ id }) => id));
    for (const id of dealt) await know(user, id, at);
    expect(await dueCount(user, then)).toBe(0);
  }
});

test.each(['no plan', 'a plan', 'a begun evening'])(
  'with %s, all counts agree, and a card missed after its grade is asked again',
  { tags: 'slow' },
  async (name) => {
    const user = await site.newUser();
    for (const id of [first, second, third]) await know(user, id, now - dayMs);
    if (name !== 'no plan') {
      await storeSettings(user, { interview: '2026-03-15', minutes: 25, level: 'senior', zone: 'UTC', kept: [] }, now);
      expect((await loadTonight(user, now, today)).evening.steps[0]?.title).toBe('Recall 3 cards');
    }
    if (name === 'a begun evening') await startTonight(user, now, today);
    expect([await dueCount(user, today), ids(await loadStudy(user, {}, today)).length]).toEqual([3, 3]);
    for (const id of [first, second, third]) await know(user, id);
    await transact(user, (tx) => bringMissedCards(tx, [second], randomUUID(), now + 1_000));
    for (const query of [{}, { state: 'missed' }]) {
      const study = await loadStudy(user, query, today);
      expect(study.cards).toMatchObject([{ missedAt: now + 1_000 }]);
      expect(startSession(study.cards, now + 2_000, today, {}, null, study.planned).shown).toBe(second);
    }
    await know(user, second, now + 3_000);
    expect(await dueCount(user, today)).toBe(0);
  },
);
