// When a question is ready and which answer is kept, on a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import type { Step } from '#lib/plan/types.ts';
import { begin, check, finish, next, play, repair, rubric, textOn } from '#lib/practice/interview/interview.fixture.ts';
import { countedPoints } from '#lib/practice/interview/score.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { beginEvening } from '../plan/evenings.ts';
import { storeAnswer, storeInterview } from '../practice/answers.fixture.ts';
import { loadKeptAnswers } from './kept-answers.ts';
import { loadAnswers } from './spoken.ts';

const start = Date.UTC(2026, 11, 18, 20);
const hourMs = 3_600_000;
const today = dayAt(start, 'UTC');

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const all = countedPoints(rubric, 'senior').map(({ id }) => id);
const weak = finish(rubric, begin(...all.slice(1)));
const edited = play(weak, repair(...all));
const interviews = {
  good: finish(rubric, begin(...all)),
  weak,
  edited,
  repaired: finish(rubric, edited),
  unchecked: begin(...all),
  abandoned: play(begin(...all), next, next, ...all.map((id) => check(id, 'no'))),
};
const lesson: Step = { kind: 'lesson', slug: 'seat-14a', passages: ['intro'], minutes: 5 };
const answer: Step = { kind: 'answer', question: 'booking', minutes: 5 };
const evenings = {
  'lesson-first': [lesson, answer],
  'sheet-first': [{ kind: 'sheet', minutes: 2 }, answer],
  'answer-first': [answer, lesson],
};

function act(userId: string, event: string, time: number): Promise<unknown> {
  if (event in interviews) return storeInterview(userId, 'booking', time, interviews[event]);
  if (event in evenings) return beginEvening(userId, dayAt(time, 'UTC'), evenings[event], time);
  if (event === 'read') return storeLessonRead(userId, 'seat-14a', time);
  const template = { blanks: '{"lock":""}', paragraph: '', seconds: 1, ticked: '[0,1,2,3,4,5]', mistakes: 0 };
  return site.db.attempt.create({
    data: { ...template, id: randomUUID(), userId, questionId: 'booking', createdAt: new Date(time) },
  });
}

/** A bar separates the days. */
async function learnerAfter(history: string): Promise<string> {
  const user = await site.newUser();
  for (const [day, events] of history.split(' | ').entries())
    for (const [at, event] of events.split(' ').entries()) await act(user, event, start + (24 * day + at) * hourMs);
  return user;
}

test.each([
  ['template | template', 'template'],
  ['unchecked', 'unfinished'],
  ['good', 'once'],
  ['template | good', 'once'],
  ['unchecked | good', 'once'],
  ['good | template', 'once'],
  ['good | unchecked', 'once'],
  ['good good', 'again'],
  ['good | repaired', 'again'],
  ['good | template good', 'again'],
  ['good | unchecked good', 'again'],
  ['good | read good', 'again'],
  ['good | lesson-first good', 'again'],
  ['good | sheet-first good', 'again'],
  ['good | good | weak', 'again'],
  ['good | good | weak good', 'again'],
  ['weak | good', 'ready'],
  ['good | answer-first good read', 'ready'],
  ['good | good lesson-first good', 'ready'],
  ['good | good | template unchecked abandoned edited', 'ready'],
])('after “%s” the state is %s', async (history, state) => {
  expect(await loadAnswers(await learnerAfter(history), 'senior', today)).toMatchObject([{ state }]);
});

test('the learner’s own day decides what is later', async () => {
  const user = await learnerAfter('good good');
  expect(await loadAnswers(user, 'senior', dayAt(start, 'Asia/Bangkok'))).toMatchObject([{ state: 'ready' }]);
});

test('a higher level needs a new answer, and the verdict stays as the learner saw it', async () => {
  expect(await loadAnswers(await learnerAfter('good | good'), 'staff', today)).toMatchObject([
    { state: 'again', last: { heading: 'All five points for a senior', basis: 'You checked the details yourself.' } },
  ]);
});

test.each([
  ['template unchecked abandoned', []],
  ['weak | repaired | template unchecked abandoned edited', [{ text: textOn(...all), isMet: true }]],
  [
    'good | weak',
    [{ isMet: true, verdict: expect.stringContaining('later answer fell short'), toFix: [rubric.points[0].advice] }],
  ],
  ['weak | weak', [{ isMet: false, toFix: [rubric.points[0].advice] }]],
  ['edited', [{ isMet: false, verdict: expect.stringContaining('Not checked') }]],
])('after “%s” the sheet has the latest kept answer', async (history, expected) => {
  expect((await loadKeptAnswers(await learnerAfter(history))).map(({ kept }) => kept)).toMatchObject(expected);
});

test('the sheet has the chapters’ questions first, and only the learner’s own answers', async () => {
  const user = await site.newUser();
  for (const id of ['double-charge', 'lock-service', 'booking']) await storeAnswer(user, id, start);
  const questions = (await loadKeptAnswers(user)).map(({ href }) => href.split('/')[2]);
  expect(questions).toEqual(['booking', 'lock-service', 'double-charge']);
  expect(await loadKeptAnswers(await site.newUser())).toEqual([]);
});
