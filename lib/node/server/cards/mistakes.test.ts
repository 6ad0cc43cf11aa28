// Mistakes from the stored log to the review, on a real database.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { guidOfMiss } from '#lib/cards/miss.ts';
import { missedAtOf } from '#lib/cards/schedule/mistake.ts';
import type { GradeNumber } from '#lib/cards/schedule/schedule.ts';
import { dayAt, type LocalDay } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allPointCards } from '#lib/node/course/practice/point-cards.ts';
import { transact } from '#lib/node/store/database.ts';
import { addQuizAnswer } from '#lib/node/store/quiz-answers.ts';
import { findLog, findMistakes } from '#lib/node/store/review-log.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { choices, fileOf, importHere } from '../merge/merge.fixture.ts';
import { loadDeck, loadNextCards } from '../plan/due-cards.ts';
import { beginEvening } from '../plan/evenings.ts';
import { storeEnding, storeSettings } from '../plan/plan.ts';
import { runningEvening } from '../plan/tonight.ts';
import { loadOverview } from '../progress/overview.ts';
import { closeMistake } from '../quiz/close-mistake.ts';
import { viewerOrGuest } from '../session/viewer.ts';
import { ownCardId } from './cards.ts';
import { loadForecast } from './coming-days.ts';
import { loadMissedStatements } from './missed-statements.ts';
import { loadOpenMistakes } from './mistakes.ts';
import { appendEvent, bringCards, bringMissedCards } from './reviews.ts';
import { saveMiss } from './save-miss.ts';
import { bringText, storeText } from './texts.ts';

let site: Site;
let user: string;
beforeAll(async () => {
  site = await openSite();
});
beforeEach(async () => {
  user = await site.newUser();
});
afterAll(() => site.close());

const card = allCards().findLast(({ depth }) => depth === 'staff')!.id;
const timeOn = (day: number): number => Date.UTC(2026, 8, 1 + day, 20);
const dayOf = (day: number): LocalDay => dayAt(timeOn(day), 'UTC');
const text = { guid: 'miss:level::a:', front: 'Why?', back: 'So.', tags: [], lesson: null, changedAt: null };
const ownCard = ownCardId(text.guid, 0);

const miss = (day: number): Promise<void> =>
  transact(user, (tx) => bringMissedCards(tx, [card], randomUUID(), timeOn(day)));
const press = (grade: GradeNumber, day: number, cardId = card): Promise<unknown> =>
  appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade, seenVersion: 'any' }, timeOn(day));
const open = async (day: number, who = user): Promise<string[]> =>
  (await loadOpenMistakes(who, dayOf(day))).map((one) => one.card.id);
const first = async (day: number): Promise<string | undefined> => (await loadDeck(user, dayOf(day))).cards[0]?.card.id;

test.each(['without', 'with'])('%s a plan, a mistake comes first until it is right on a later day', async (plan) => {
  if (plan === 'with') await storeSettings(user, { ...choices, level: 'mid', kept: [] }, timeOn(0));
  await storeLessonRead(user, 'seat-14a', timeOn(0));
  await press(4, 0);
  await miss(0);
  for (const [day, grade] of ([4, 1, 4] as const).entries()) {
    expect([await first(day), await open(day)]).toEqual([card, [card]]);
    await press(grade, day);
    expect((await loadDeck(user, dayOf(day))).cards.filter(({ front }) => front)).toEqual([]);
  }
  expect(await open(2)).toEqual([]);
});

test('the next date and the forecast say tomorrow for a mistake that was easy today', async () => {
  await miss(0);
  await press(4, 0);
  expect(await loadDeck(user, dayOf(0))).toMatchObject({ cards: [], nextDue: dayOf(1).start });
  expect((await loadForecast(user, dayOf(0))).counts.slice(1, 3)).toEqual([1, 0]);
});

test('a miss counts at its own time, when it arrives late and when it follows another', async () => {
  await press(3, 1);
  await miss(0);
  expect(await open(1)).toEqual([]);
  await miss(2);
  await miss(3);
  await press(3, 3);
  expect(await open(3)).toEqual([card]);
});

test('“I missed it” opens a mistake, but not on an own card or in another program', async () => {
  const imported = allCards()[0]!.id;
  await storeText(user, { ...text, guid: 'mine' }, timeOn(0));
  await press(1, 0, ownCardId('mine', 0));
  await appendEvent(user, { id: 'import-a', cardId: imported, kind: 'grade', grade: 1, seenVersion: 'any' }, timeOn(0));
  await press(1, 0);
  await press(3, 0);
  expect(await open(1)).toEqual([card]);
  await press(3, 1);
  expect(await open(1)).not.toContain(card);
});

test('the database finds the same mistake as the whole log does, whatever order its events arrive in', async () => {
  const kinds = [
    { kind: 'miss' },
    { kind: 'undo' },
    { kind: 'bring' },
    ...[1, 3].map((grade) => ({ kind: 'grade', grade })),
  ];
  const events = fc.array(fc.tuple(fc.constantFrom(...kinds), fc.nat(80)), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(events, async (given) => {
      const who = await site.newUser();
      for (const [kind, hours] of given) {
        const event = { ...kind, id: randomUUID(), cardId: card, seenVersion: 'any', waited: true };
        await appendEvent(who, { ...event, at: timeOn(0) + hours * 3_600_000 }, timeOn(4));
      }
      expect((await findMistakes(who, dayOf(4))).get(card)).toBe(missedAtOf(card, await findLog(who, card), dayOf(4)));
    }),
    { numRuns: 60 },
  );
});

test('undoing the grade that closed a mistake opens it again', async () => {
  await miss(0);
  await press(3, 5);
  expect(await open(5)).toEqual([]);
  await appendEvent(user, { id: randomUUID(), cardId: card, kind: 'undo', seenVersion: 'any' }, timeOn(5));
  expect(await open(5)).toEqual([card]);
});

test('an own card of a miss is found behind more cards than the database shortlists', async () => {
  for (let at = 0; at < 80; at++) await storeText(user, { ...text, guid: `a${at}`, front: `${at}` }, timeOn(3));
  await bringText(user, text, randomUUID(), timeOn(0));
  await press(4, 0, ownCard);
  expect(await first(1)).toBe(ownCard);
});

test('mistakes, with those that earlier releases logged as kept, survive a data file and signing in', async () => {
  const [point, known] = allPointCards().map(({ id }) => id) as [string, string];
  await transact(user, (tx) => bringCards(tx, [point, known, allCards()[0]!.id], randomUUID(), timeOn(0)));
  await press(3, 1, known);
  await storeText(user, text, timeOn(1));
  await storeText(user, { ...text, guid: 'mine', front: 'How?' }, timeOn(1));
  await miss(2);
  const importer = await site.newUser();
  const account = await site.newUser();
  await importHere(importer, await fileOf(user));
  await mergeGuest(user, account);
  for (const who of [importer, account]) expect(await open(3, who)).toEqual([card, ownCard, point]);
});

test('a new mistake goes to the front of an evening’s opening cards, and counts among them', async () => {
  const cards = allCards()
    .slice(0, 3)
    .map(({ id }) => id);
  await beginEvening(user, dayOf(0), [{ kind: 'cards', cards, minutes: 1 }], timeOn(0));
  const shown = async () => (await runningEvening(user, dayOf(0)))!.steps[0]!;
  const { task } = await shown();
  await press(3, 0, cards[0]);
  await miss(0);
  for (const left of [[card, ...cards.slice(1)], cards.slice(1)]) {
    const deck = await loadDeck(user, dayOf(0));
    expect([deck.cards.map((one) => one.card.id), deck.planned?.cards.length]).toEqual([left, 4]);
    expect(await shown()).toMatchObject({ task, title: `Recall ${left.length} cards` });
    await press(1, 0);
  }
});

test('after a plan has stopped, only the cards that were graded since fall due', async () => {
  await storeSettings(user, { ...choices, interview: dayOf(1).date }, timeOn(0));
  await press(3, 0, allCards()[0]!.id);
  await storeEnding(user, 'well', true, dayOf(1).date, timeOn(1));
  expect(await first(2)).toBeUndefined();
  await press(3, 2);
  expect((await loadDeck(user, dayOf(3))).cards.map((one) => one.card.id)).toEqual([card]);
});

test('home says that a mistake comes first only until it was asked', async () => {
  const mistakesFirst = async () => (await loadNextCards(user, dayOf(0), timeOn(0))).mistakesFirst;
  await miss(-1);
  expect(await mistakesFirst()).toBe(1);
  await press(1, 0);
  expect(await mistakesFirst()).toBe(0);
});

test('a miss’s own card is no card of its chapter, and a missed card is known once its mistake is closed', async () => {
  const row = async (day: number) => (await loadOverview(user, [], timeOn(day), dayOf(day))).rows[0];
  const { cards } = await row(0);
  const { id } = allCards().find(({ core, lesson }) => core && lesson === 'seat-14a');
  await bringText(user, { ...text, lesson: 'seat-14a' }, randomUUID(), timeOn(0));
  await transact(user, (tx) => bringMissedCards(tx, [id], randomUUID(), timeOn(0)));
  await press(3, 0, id);
  expect(await row(0)).toMatchObject({ cards, seen: 1, recalled: 0 });
  await press(3, 1, id);
  expect(await row(1)).toMatchObject({ recalled: 1 });
});

test('a plan asks a card that was failed yesterday before more important ones that were known', async () => {
  await storeSettings(user, { ...choices, kept: [] }, timeOn(0));
  for (const { id } of allCards()
    .filter(({ core }) => core)
    .slice(0, 5))
    await press(3, -20, id);
  await press(1, 0);
  expect(await first(1)).toBe(card);
});

test('a question returns as itself beside its own card of an earlier release, and a later quiz closes both', async () => {
  user = (await viewerOrGuest()).id;
  const missed = { kind: 'quiz', id: 'sql-case-tips', isShared: true } as const;
  const wrong = { quizId: missed.id, given: [0], correct: false, sureness: null, at: timeOn(1) };
  await storeText(user, { ...text, guid: guidOfMiss(missed) }, timeOn(0));
  await transact(user, (tx) => addQuizAnswer(tx, randomUUID(), wrong));
  await saveMiss(missed, randomUUID(), timeOn(1));
  expect(await open(1)).toEqual(['missed-quiz-sql-case-tips', ownCardId(guidOfMiss(missed), 0)]);
  await closeMistake(user, { id: randomUUID(), quizId: missed.id, at: timeOn(2) }, dayOf(2));
  expect(await open(2)).toEqual([]);
});

test('the cheat sheet has today’s mistakes, then the most-missed cards, and then the other open ones', async () => {
  const [often, older, tonight, closed] = allCards();
  for (const day of [0, 1, 2]) await press(1, day, often.id);
  await press(1, 2, often.id);
  await press(3, 3, often.id);
  await press(1, 2, closed.id);
  await press(3, 3, closed.id);
  await press(1, 3, older.id);
  await press(1, 4, tonight.id);
  expect(await loadMissedStatements(user, dayOf(4))).toEqual([
    { text: tonight.remember, days: 1, isOpen: true, isOfToday: true },
    { text: often.remember, days: 3, isOpen: false, isOfToday: false },
    { text: older.remember, days: 1, isOpen: true, isOfToday: false },
  ]);
});

test('an own card opens no mistake, but is on the cheat sheet after two failed days, until it is set aside', async () => {
  await storeText(user, { ...text, guid: 'mine' }, timeOn(0));
  const id = ownCardId('mine', 0);
  for (const day of [1, 2]) await press(1, day, id);
  expect(await loadMissedStatements(user, dayOf(2))).toMatchObject([{ text: 'Why? So.', isOpen: false }]);
  await appendEvent(user, { id: randomUUID(), cardId: id, kind: 'aside', seenVersion: 'any' }, timeOn(2));
  expect(await loadMissedStatements(user, dayOf(2))).toEqual([]);
});
