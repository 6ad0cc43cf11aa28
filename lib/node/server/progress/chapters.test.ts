// A chapter's marks, from what a learner did, on a real database.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { chapters } from '#content/path.ts';
import { dayAt } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { roundOf } from '#lib/node/course/quiz/round.ts';
import { transact } from '#lib/node/store/database.ts';
import { saveDrafts } from '#lib/node/store/drafts.ts';
import { addQuizAnswer } from '#lib/node/store/quiz-answers.ts';
import { hasMarks } from '#lib/plan/progress/marks.ts';
import { fromAddress } from '#lib/quiz/address.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storeAnswer } from '../practice/answers.fixture.ts';
import { emptyMarks, loadMarks } from './chapters.ts';
import { learnerAfter, timeOn } from './history.fixture.ts';
import { loadOverview } from './overview.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

/** Later than every correction of a lesson. */
const now = timeOn(3000);
const today = dayAt(now, 'UTC');
const lesson = lessonBySlug('seat-14a');
const quizzes = lesson.quizzes.filter(({ core }) => core);
const cards = lesson.cards.filter(({ core }) => core);

const marksOf = async (user: string) => loadMarks(user, await loadOverview(user, [], now, today), today);
const first = async (user: string) => (await marksOf(user)).chapters[0];
const pick = (user: string, quizId: string, correct: boolean, at = now) =>
  transact(user, (tx) => addQuizAnswer(tx, randomUUID(), { quizId, given: [0], correct, sureness: null, at }));

test('the static page has a newcomer’s marks: all empty, and three for a chapter without a question', async () => {
  const empty = emptyMarks();
  expect(await marksOf(await site.newUser())).toMatchObject(empty);
  expect(hasMarks(empty.chapters)).toBe(false);
  expect(empty.chapters.map(({ marks }) => marks.length)).toEqual(chapters.map(({ question }) => (question ? 4 : 3)));
});

test('doing what the status says ends on “Done”, and a mistake takes that back with the same total', async () => {
  const user = await learnerAfter(site, 'good');
  await storeLessonRead(user, lesson.slug, timeOn(2999));
  expect((await first(user)).status).toBe(`${cards.length} cards due`);
  for (const { id } of cards)
    await appendEvent(user, { id: randomUUID(), cardId: id, seenVersion: 'any', kind: 'grade', grade: 3 }, now);
  expect((await first(user)).status).toBe('Take the quiz');
  for (const { id } of quizzes) await pick(user, id, true);
  expect((await first(user)).status).toBe('Answer again');
  await storeAnswer(user, 'booking', now);
  expect(await first(user)).toMatchObject({ status: 'Done', marks: Array(4).fill({ fill: 1 }) });

  await transact(user, (tx) => bringMissedCards(tx, [lesson.cards.find(({ core }) => !core).id], randomUUID(), now));
  const { status, marks } = await first(user);
  expect([status, marks[1].words]).toEqual(['1 mistake', `${cards.length} of ${cards.length} known, 1 mistake to fix`]);
  expect(marks[1].fill).toBeLessThan(0.8);
});

test('one right answer does not fill the quiz, and a wrong one keeps it open until its link asks it again', async () => {
  const user = await site.newUser();
  const mark = async () => (await first(user)).marks[2];
  await pick(user, quizzes[0].id, true);
  expect((await mark()).fill).toBeLessThan(0.5);
  for (const { id } of lesson.quizzes) await pick(user, id, id !== quizzes[1].id);
  const { fill, href } = await mark();
  expect(fill).toBeLessThan(0.8);
  const { round } = fromAddress(Object.fromEntries(new URL(href, 'http://localhost').searchParams));
  for (const { quiz } of await roundOf(round)) await pick(user, quiz.id, true, now + 1);
  expect((await mark()).fill).toBe(1);
});

test.each([
  'good',
  'template | template',
  'good | unchecked',
  'good | other',
  'good | said-yes',
  'good | no-design',
  'good | flaw-found',
  'good | good | flawed',
  'good | good | left-flawed',
])('after “%s”, the answer’s mark is less than half full', async (history) => {
  expect((await first(await learnerAfter(site, history))).marks[3].fill).toBeLessThan(0.5);
});

test('an answer with a flaw leaves its mark empty', async () => {
  expect((await first(await learnerAfter(site, 'good | flaw-found'))).marks[3]).toMatchObject({
    fill: 0,
    words: 'a flaw to put right',
  });
});

test('an answer to a question of no chapter fills no mark, and is still listed', async () => {
  const user = await site.newUser();
  await storeAnswer(user, 'file', now);
  expect(hasMarks((await marksOf(user)).chapters)).toBe(false);
  expect((await loadOverview(user, [], now, today)).answers).toMatchObject([{ question: { id: 'file' } }]);
});

test('a place in a chapter shortens its minutes, alike on home and in the list', async () => {
  const user = await site.newUser();
  const whole = (await marksOf(user)).chapter.minutesLeft;
  const value = JSON.stringify({ heading: lesson.passages[3].anchor });
  await transact(user, (tx) => saveDrafts(tx, [{ name: 'place.seat-14a', writer: 'tab', at: now, value }]));
  const { chapter, next } = await marksOf(user);
  expect(chapter.minutesLeft).toBeLessThan(whole);
  expect([next.action, (await first(user)).status]).toEqual(['Continue chapter 1', `${chapter.minutesLeft} min left`]);
});
