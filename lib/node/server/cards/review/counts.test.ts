// Follows a learner from a quiz with misses to Cards and to the next day, and compares what each screen counts.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { storedStudy } from '#lib/browser/deck-now.ts';
import { questionCardId } from '#lib/cards/miss.ts';
import type { Study } from '#lib/cards/review/pick-study.ts';
import { cardsLeft, startSession } from '#lib/cards/review/session-state.ts';
import { dayAt, type LocalDay } from '#lib/day.ts';
import { allCards, recallTable } from '#lib/node/course/cards.ts';
import { transact } from '#lib/node/store/database.ts';
import type { Query } from '#lib/query.ts';
import { openSite, type Site } from '../../fresh-site.fixture.ts';
import { storeLessonRead } from '../../lessons/reading.ts';
import { dueCount, loadNextCards, loadToday } from '../../plan/due-cards.ts';
import { storeEnding, storeSettings } from '../../plan/plan.ts';
import { startTonight } from '../../plan/tonight.ts';
import { readLessons } from '../../request/reads.ts';
import { loadForecast } from '../coming-days.ts';
import { wholeDeck } from '../deck.ts';
import { loadDeckPage } from '../list/deck-page.ts';
import { loadOpenMistakes } from '../mistakes.ts';
import { appendEvent, bringMissedCards } from '../reviews.ts';
import { loadOffer, loadStudy } from './review-data.ts';

let site: Site;
let user: string;
beforeAll(async () => {
  site = await openSite();
});
beforeEach(async () => {
  user = await site.newUser();
});
afterAll(() => site.close());

const timeOn = (day: number): number => Date.UTC(2026, 8, 1 + day, 20);
const dayOf = (day: number): LocalDay => dayAt(timeOn(day), 'UTC');
const essentials = recallTable().map(({ id }) => id);
const questions = ['in-process-quiz-tool', 'sql-case-houses', 'sql-case-tips'].map((id) =>
  questionCardId({ kind: 'quiz', id }),
);
const recallCard = 'options-db-hot-row';

const miss = (ids: readonly string[], day: number): Promise<void> =>
  transact(user, (tx) => bringMissedCards(tx, ids, randomUUID(), timeOn(day) - 1_000));

async function put(cardId: string, what: 1 | 3 | 'aside', day: number): Promise<void> {
  const event = what === 'aside' ? ({ kind: what } as const) : ({ kind: 'grade', grade: what } as const);
  await appendEvent(user, { id: randomUUID(), cardId, seenVersion: 'any', ...event }, timeOn(day));
}

const plan = (interviewOn: number): Promise<void> =>
  storeSettings(
    user,
    { interview: dayOf(interviewOn).date, minutes: 25, level: 'mid', zone: 'UTC', kept: [] },
    timeOn(-9),
  );

/** The cards that a round asks, in order. A browser that is offline must deal the same. */
async function roundOn(day: number, query: Query = {}): Promise<readonly string[]> {
  const now = timeOn(day);
  const today = dayOf(day);
  const { learner } = await loadToday(user, today);
  const deck = await wholeDeck(user, today, learner);
  const others = allCards().filter((card) => deck.every((one) => one.card !== card));
  const read = [...(await readLessons(user)).keys()];
  const copy = { deck, others, learner, today, read, lessonTitles: { sql: 'SQL' } };
  const idsLeft = ({ cards, planned }: Study): readonly string[] =>
    cardsLeft(startSession(cards, now, today, {}, null, planned), now).map(({ id }) => id);
  const online = idsLeft(await loadStudy(user, query, today));
  expect(idsLeft(storedStudy(copy, query))).toEqual(online);
  return online;
}

/** The round at `/review`, after checking that the bar, home and the forecast count and begin as it does. */
async function countedRound(day: number): Promise<readonly string[]> {
  const ids = await roundOn(day);
  const { left, first } = await loadNextCards(user, dayOf(day), timeOn(day));
  const { counts } = await loadForecast(user, dayOf(day));
  expect([await dueCount(user, dayOf(day)), left, counts[0], first?.id]).toEqual([
    ...Array(3).fill(ids.length),
    ids[0],
  ]);
  return ids;
}

async function expectMistakes(day: number, count: number): Promise<void> {
  const { tally } = await loadDeckPage(user, {}, 1, dayOf(day));
  const lists = [await loadOpenMistakes(user, dayOf(day)), await roundOn(day, { state: 'missed' })];
  expect([tally.all.state.get('missed'), ...lists.map(({ length }) => length)]).toEqual([count, count, count]);
}

test('a newcomer gets the essentials after a quiz, and its questions first on the next day', async () => {
  expect(await dueCount(user, dayOf(0))).toBe(0);
  await miss([...questions, recallCard], 0);
  expect(await countedRound(0)).toEqual([...essentials, recallCard]);
  await expectMistakes(0, 4);

  await put(essentials[0], 3, 0);
  await put(essentials[1], 1, 0);
  expect(await countedRound(0)).toEqual([...essentials.slice(2), recallCard, essentials[1]]);
  expect(await loadNextCards(user, dayOf(0), timeOn(0))).toMatchObject({
    mistakesFirst: 0,
    essentials: { grades: ['knew', 'missed'], total: 9 },
  });
  for (const id of await countedRound(0)) await put(id, 3, 0);
  expect(await countedRound(0)).toEqual([]);
  const offer = await loadOffer(user, await loadStudy(user, {}, dayOf(0)), dayOf(0));
  expect(offer?.filter((id) => questions.includes(id))).toEqual([]);

  const tomorrow = await countedRound(1);
  expect(tomorrow.slice(0, 3)).toEqual(questions);
  expect((await loadForecast(user, dayOf(0))).counts[1]).toBe(tomorrow.length);
  expect(await loadNextCards(user, dayOf(1), timeOn(1))).toMatchObject({ mistakesFirst: 5, essentials: null });
  await expectMistakes(1, 5);

  await put(questions[0], 1, 1);
  expect(await countedRound(1)).toHaveLength(tomorrow.length);
  await put(questions[0], 'aside', 1);
  expect(await countedRound(1)).toEqual(tomorrow.slice(1));
  await expectMistakes(1, 4);
});

test('the essentials are an offer after a quiz or a card of a chapter, and count once one is graded', async () => {
  await miss(questions, 0);
  await put(recallCard, 3, 0);
  expect(await roundOn(0)).toEqual(essentials);
  expect(await loadNextCards(user, dayOf(0))).toMatchObject({ left: 0, unmet: essentials.length });
  await put(essentials[0], 3, 0);
  expect(await countedRound(0)).toEqual(essentials.slice(1));
});

test('after a quiz alone, tomorrow’s round is as forecast, and the essentials follow it', async () => {
  await miss(questions, 0);
  expect((await loadForecast(user, dayOf(0))).counts.slice(0, 2)).toEqual([0, questions.length]);
  expect(await countedRound(1)).toEqual(questions);
  await put(questions[0], 1, 1);
  for (const id of questions.slice(1)) await put(id, 3, 1);
  expect(await countedRound(1)).toEqual([questions[0]]);
  await put(questions[0], 3, 1);
  expect(await roundOn(1)).toEqual(essentials);
});

test('a reader gets yesterday’s question first, and today’s only in a round of mistakes', async () => {
  await storeLessonRead(user, 'sql', timeOn(0));
  const cards = await countedRound(0);
  const [, earlier, fresh] = questions;
  await miss([earlier], -1);
  await miss([fresh], 0);
  expect(await countedRound(0)).toEqual([earlier, ...cards]);
  expect(await roundOn(0, { lesson: 'sql' })).toEqual([earlier, ...cards]);
  expect(await roundOn(0, { state: 'missed' })).toEqual([earlier, fresh]);
});

test('with a plan, today’s question waits or comes last until the evening begins with it', async () => {
  await plan(14);
  await miss([questions[0]], 0);
  expect(await roundOn(0)).toEqual(essentials);
  await put(recallCard, 3, -1);
  expect(await countedRound(0)).toEqual([recallCard, questions[0]]);
  await startTonight(user, timeOn(0), dayOf(0));
  expect(await countedRound(0)).toEqual([questions[0], recallCard]);
});

test('on the day of the interview, today’s question does not wait for tomorrow', async () => {
  await plan(0);
  await startTonight(user, timeOn(0) - 60_000, dayOf(0));
  for (const id of await roundOn(0)) await put(id, 3, 0);
  await miss([questions[0]], 0);
  expect(await countedRound(0)).toContain(questions[0]);
});

test('after a plan has ended, the forecast has only the cards that then come', async () => {
  await plan(0);
  await put(recallCard, 3, -1);
  await storeEnding(user, null, true, dayOf(0).date, timeOn(0) - 60_000);
  await put(essentials[0], 3, 0);
  expect((await loadForecast(user, dayOf(0))).counts.slice(0, 2)).toEqual([0, (await countedRound(1)).length]);
  expect(await countedRound(1)).toEqual([essentials[0]]);
});
