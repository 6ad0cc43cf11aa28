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
import { isAnyBegun, shareReadOf } from '#lib/progress/marks.ts';
import { fromAddress } from '#lib/quiz/address.ts';
import { dayMs } from '#lib/time.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { storeAnswer } from '../practice/answers.fixture.ts';
import { emptyMarks, loadMarks } from './chapters.ts';
import { learnerAfter, timeOn } from './history.fixture.ts';
import { loadOpenWork } from './open-work.ts';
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

async function marksOf(user: string, time = now) {
  const day = dayAt(time, 'UTC');
  return loadMarks(user, await loadOverview(user, [], time, day), day);
}
const first = async (user: string) => (await marksOf(user)).chapters[0];
const pick = (user: string, quizId: string, correct: boolean, at = now) =>
  transact(user, (tx) => addQuizAnswer(tx, randomUUID(), { quizId, given: [0], correct, sureness: null, at }));

test('the static page has a newcomer’s marks: all empty, and three for a chapter without a question', async () => {
  const empty = emptyMarks();
  expect(await marksOf(await site.newUser())).toMatchObject(empty);
  expect(isAnyBegun(empty.chapters)).toBe(false);
  expect(empty.chapters.map(({ marks }) => marks.length)).toEqual(chapters.map(({ question }) => (question ? 4 : 3)));
});

test('doing what the status says ends on “Done”, and a mistake takes that back with the same total', async () => {
  const user = await learnerAfter(site, 'good');
  await storeLessonRead(user, lesson.slug, timeOn(2999));
  expect(await first(user)).toMatchObject({ status: 'Review cards', href: '/review?lesson=seat-14a' });
  for (const { id } of cards)
    await appendEvent(user, { id: randomUUID(), cardId: id, seenVersion: 'any', kind: 'grade', grade: 3 }, now);
  expect(await first(user)).toMatchObject({ status: 'Take the quiz', href: '/quiz?of=seat-14a' });
  for (const { id } of quizzes) await pick(user, id, true);
  expect(await first(user)).toMatchObject({ status: 'Answer again', href: '/practice/booking' });
  await storeAnswer(user, 'booking', now);
  expect(await first(user)).toMatchObject({ status: 'Done', href: null, marks: Array(4).fill({ fill: 1 }) });
  for (const [kind, status] of [
    ['aside', '1 card set aside'],
    ['back', 'Done'],
  ] as const) {
    await appendEvent(user, { id: randomUUID(), cardId: cards[0].id, seenVersion: 'any', kind }, now);
    expect((await first(user)).status).toBe(status);
  }

  await transact(user, (tx) => bringMissedCards(tx, [lesson.cards.find(({ core }) => !core).id], randomUUID(), now));
  const { status, href, marks } = await first(user);
  expect([status, href]).toEqual(['Fix 1 mistake tomorrow', null]);
  expect(marks[1].words).toBe(`${cards.length} of ${cards.length} known, 1 mistake to fix`);
  expect(marks[1].fill).toBeLessThan(0.8);
  const [next] = (await marksOf(user, now + dayMs)).chapters;
  expect(next).toMatchObject({ status: 'Fix 1 mistake', href: '/review?lesson=seat-14a&state=missed' });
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
  expect((await marksOf(user)).chapters).toEqual(emptyMarks().chapters);
  expect((await loadOverview(user, [], now, today)).answers).toMatchObject([{ question: { id: 'file' } }]);
});

test('a place in a chapter fills its post and shortens its minutes, alike on home and in the list', async () => {
  const user = await site.newUser();
  const onHome = async () => (await loadOpenWork(user, await loadOverview(user, [], now, today), today)).reading;
  async function readTo(passage: number) {
    const value = JSON.stringify({ heading: lesson.passages[passage].anchor });
    await transact(user, (tx) => saveDrafts(tx, [{ name: 'place.seat-14a', writer: 'tab', at: now + passage, value }]));
    return first(user);
  }
  const whole = (await onHome()).minutesLeft;
  const early = await readTo(1);
  const later = await readTo(4);
  const { minutesLeft, section } = await onHome();
  expect(minutesLeft).toBeLessThan(whole);
  expect(section).toBe(lesson.headings.find(({ anchor }) => anchor === lesson.passages[4].anchor).text);
  expect([(await marksOf(user)).next.action, later.status]).toEqual(['Continue chapter 1', `${minutesLeft} min left`]);
  const shares = [0, shareReadOf(early), shareReadOf(later), 1];
  expect([...new Set(shares)].sort()).toEqual(shares);
});

test('cards and quiz questions fill no post', async () => {
  const user = await site.newUser();
  await pick(user, quizzes[0].id, true);
  await appendEvent(user, { id: randomUUID(), cardId: cards[0].id, seenVersion: 'any', kind: 'grade', grade: 3 }, now);
  expect(isAnyBegun((await marksOf(user)).chapters)).toBe(false);
});
