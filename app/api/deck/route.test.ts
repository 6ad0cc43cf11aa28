// @module-tag slow

import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { DeckCopy } from '#lib/browser/deck-copy.ts';
import { reviewOf } from '#lib/cards/schedule/review.ts';
import { type GradeNumber, newMemory } from '#lib/cards/schedule/schedule.ts';
import { dayAt } from '#lib/day.ts';
import { allCards, retiredCards } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { missesWithOptions, missesWithoutOptions } from '#lib/node/course/misses/all-misses.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { allPointCards } from '#lib/node/course/practice/point-cards.ts';
import { ownCardId } from '#lib/node/server/cards/cards.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { beginEvening } from '#lib/node/server/plan/evenings.ts';
import { startSession } from '#lib/node/server/session/session.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { saveOperation } from '#lib/node/server/sync/save-operation.ts';
import { withCourseOf } from '#lib/sync/deck-by-ids.ts';
import type { Change } from '#lib/sync/operation.ts';
import { caughtUp } from '#lib/sync/stored-deck.ts';
import { GET } from './route.ts';

let site: Site;
let userId: string;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
async function newLearner(): Promise<void> {
  userId = await site.newUser();
  await startSession(userId);
}
beforeEach(newLearner);

const today = dayAt(Date.now(), 'UTC');
const get = async (query = '') => (await GET(new Request(`http://localhost/api/deck${query}`))).text();
const copy = async (query = '') => JSON.parse(await get(query));
const save = async (change: Change): Promise<unknown> =>
  saveOperation(await viewer(), { ...change, reviewId: change.id, waited: true }, Date.now());
const read = (slug: string): Change => ({ id: randomUUID(), kind: 'read', input: { slug } });
const easy = (cardId: string): Change => ({ id: randomUUID(), kind: 'grade', grade: 4, cardId, seenVersion: 0 });

function asked(stored: DeckCopy, changes: readonly Change[]): DeckCopy['deck'] {
  const { deck, learner } = caughtUp(stored, changes, Date.now(), today);
  return reviewOf(deck, learner, today).cards;
}

test('the deck stays the same until it is changed, and is sent only to its owner', async () => {
  const own = { userId, id: ownCardId('1', 0), guid: '1', gap: 0, front: 'a', back: 'b', createdAt: new Date(0) };
  const changes = [
    () => save(read('leases')),
    () => save(easy('fencing-who-checks')),
    () => site.db.ownCard.create({ data: { ...own, changedAt: new Date(0) } }),
    () => site.db.ownCard.updateMany({ data: { front: 'c', changedAt: new Date(1) } }),
    () => site.db.note.create({ data: { userId, about: 'lesson:leases', text: 'mine', changedAt: new Date() } }),
    () => site.cookies.clear(),
  ];
  for (const change of changes) {
    const before = await get();
    expect((await get()) === before).toBe(true);
    await change();
    expect((await get()) === before).toBe(false);
  }
  const { deck, notes, others } = await copy();
  expect([deck, notes, others.length, site.cookies.size]).toEqual([[], {}, allCards().length, 0]);
});

test('an old copy and the ids make the whole copy, after each kind of change', async () => {
  const own = { id: ownCardId('2', 0), guid: '2', gap: 0, front: 'a', back: 'b', lesson: 'leases' };
  const times = { createdAt: new Date(0), changedAt: new Date(0) };
  const changes = [
    () => startSession(userId),
    () => save(read('leases')),
    () => save(easy('fencing-who-checks')),
    () => save(easy(allPointCards()[0].id)),
    () => site.db.ownCard.create({ data: { userId, ...own, ...times } }),
    () => site.db.ownCard.updateMany({ where: { userId }, data: { lesson: null } }),
    () => site.db.ownCard.deleteMany({ where: { userId } }),
  ];
  site.cookies.clear();
  let stored = await copy();
  for (const change of changes) {
    await change();
    const sent = await copy(`?course=${stored.course}`);
    expect(JSON.stringify(sent).length).toBeLessThan(JSON.stringify(stored).length / 10);
    stored = withCourseOf(stored, sent);
    expect(stored).toEqual(await copy());
  }
  expect(await copy('?course=older')).toEqual(stored);
});

/** Reads three lessons, then answers the cards as they come. */
function study(stored: DeckCopy, presses: readonly (GradeNumber | 'aside' | 'undone')[]): readonly Change[] {
  const changes = ['leases', 'fencing', 'clocks'].map(read);
  for (const [place, press] of presses.entries()) {
    const { card, version, memory } = asked(stored, changes)[0]!;
    const base = { id: randomUUID(), cardId: card.id, seenVersion: version, at: today.start + place };
    changes.push(
      press === 'aside' ? { ...base, kind: press } : { ...base, kind: 'grade', grade: press === 'undone' ? 4 : press },
    );
    const undo = {
      id: randomUUID(),
      seenVersion: version + 1,
      undoes: base.id,
      restores: memory ?? newMemory(base.at),
    };
    if (press === 'undone') changes.push({ ...base, ...undo, kind: 'undo' });
  }
  return changes;
}

test('a copy with its changes asks what the server would, whether they are unsent, answered or already in it', async () => {
  const presses = fc.array(fc.constantFrom(1, 2, 3, 4, 'aside', 'undone'), { minLength: 6, maxLength: 10 });
  const states = (stored: DeckCopy, changes: readonly Change[]): object =>
    Object.fromEntries(asked(stored, changes).map(({ card, memory, version }) => [card.id, { memory, version }]));
  const property = fc.property(presses, async (pressed) => {
    await newLearner();
    const before = await copy();
    const changes = study(before, [...pressed, 'undone']);
    const answered: Change[] = [];
    for (const change of changes) answered.push({ ...change, answer: await save(change) } as Change);
    const after = await copy();
    expect(states(before, changes)).toEqual(states(after, []));
    expect(states(before, answered)).toEqual(states(after, []));
    expect(states(after, changes)).toEqual(states(after, []));
  });
  await fc.assert(property, { numRuns: 6 });
});

test.each(['question', 'course', 'own'])(
  'a copy and the server agree on a mistake of the %s cards, over days',
  async (origin) => {
    const input =
      origin === 'question'
        ? missesWithOptions()[0]
        : missesWithoutOptions.find((miss) => Boolean(cardOfMiss(miss)) === (origin === 'course'));
    const miss = (at: number): Change => ({ id: randomUUID(), kind: 'miss', input, at });
    const states = (stored: DeckCopy, changes: readonly Change[]): object => ({
      open: caughtUp(stored, changes, Date.now(), today).deck.map(({ missedAt, memory }) => [missedAt, memory]),
      asked: asked(stored, changes).map((one) => [one.card.id, 'front' in one]),
    });
    const hour = 3_600_000;
    // Only the server can write an own card.
    if (origin === 'own') await save(miss(today.start - 99 * hour));
    const before = await copy();
    const cardId = cardOfMiss(input) ?? before.deck[0].card.id;
    const changes: Change[] = [];
    const answered: Change[] = [];
    for (const [grade, hoursAgo] of [
      [0, 60],
      [4, 59],
      [1, 30],
      [4, 29],
      [4, 9],
      // Again opens a mistake only on a card of the course.
      [origin === 'question' ? 1 : 0, 8],
      [4, 0],
    ] as const) {
      const at = today.start - hoursAgo * hour;
      const change: Change = grade
        ? { id: randomUUID(), kind: 'grade', grade, cardId, seenVersion: changes.length, at }
        : miss(at);
      changes.push(change);
      answered.push({ ...change, answer: await save(change) } as Change);
      const after = withCourseOf(before, await copy(`?course=${before.course}`));
      expect(after.deck[0].missedAt === undefined).toBe([9, 0].includes(hoursAgo));
      for (const found of [states(before, changes), states(before, answered), states(after, changes)])
        expect(found).toEqual(states(after, []));
    }
  },
);

test('an evening goes on to its next cards, and then to the core cards of a lesson outside it', async () => {
  const first = 'fencing-who-checks';
  const second = 'fencing-random';
  await beginEvening(
    userId,
    today,
    [first, second].map((id) => ({ kind: 'cards', cards: [id], minutes: 1 })),
    today.start,
  );
  const stored = await copy();
  const idsAfter = (...changes: Change[]): string[] => asked(stored, changes).map(({ card }) => card.id);
  expect(idsAfter()).toEqual([first]);
  expect(idsAfter(easy(first))).toEqual([second]);
  expect(idsAfter(easy(first), read('fencing'), easy(second))).toEqual([]);
  expect(idsAfter(read('leases'))).toEqual([first]);
  expect(idsAfter(easy(first), easy(second), read('leases'))).toEqual([
    ...lessonBySlug('leases')!.cards.flatMap(({ id, core }) => (core ? [id] : [])),
  ]);
});

test('a retired card is in the copy, with all that its review needs, once a waiting first grade arrives', async () => {
  const before = await copy();
  const cards = retiredCards();
  expect(cards.filter(({ id }) => before.others.some((card) => card.id === id))).toEqual([]);
  for (const { id } of cards) await save(easy(id));
  const after = withCourseOf(before, await copy(`?course=${before.course}`));
  expect(after.deck.map(({ card }) => card)).toEqual(cards);
  expect(cards.filter(({ id, sum }) => !after.backings[id] || (sum && !after.faces[id]))).toEqual([]);
});
