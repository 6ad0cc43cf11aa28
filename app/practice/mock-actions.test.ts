// A mock and the untaught points, with the real grader and a real database.
// @module-tag slow

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { cases } from '#content/mock-cases.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { storeAttempt } from '#lib/node/server/practice/attempts.ts';
import { allCases, caseByKey, nextMock } from '#lib/node/server/practice/mocks.ts';
import { viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { saversFor } from '#lib/node/server/sync/work.ts';
import { findAttempt, findMock, listScores } from '#lib/node/store/attempts.ts';
import { findingsOf, isOpen } from '#lib/practice/interview/findings.ts';
import { asFormer, pick } from '#lib/practice/interview/interview.fixture.ts';
import { conversationOf } from '#lib/practice/interview/stored-format.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { saveAnswer } from './interview-actions.ts';
import { askInterviewer, saveMockDesign } from './mock-actions.ts';

vi.mock('next/headers', () => import('#lib/node/server/request/next-headers.fixture.ts'));
// A test dictates which points are untaught. plan/taught.test.ts follows them from real evenings.
const untaught = vi.hoisted(() => new Map<string, readonly string[]>());
vi.mock('#lib/node/server/plan/taught.ts', async (original) => ({
  ...(await original<object>()),
  untaughtPoints: async () => untaught,
}));

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => {
  site.cookies.clear();
  untaught.clear();
});

const questionId = 'booking';
const { key: caseKey, facts: told } = allCases.find((one) => one.questionId === questionId)!;
const text = 'I use one update that takes the seat only if it is still free, and check how many rows changed.';
const read = async (id: string) => conversationOf(await findAttempt((await viewerOrGuest()).id, questionId, id));

async function press(attemptId: string, move): Promise<string> {
  const { version } = await read(attemptId);
  const sent = { questionId, attemptId, id: randomUUID(), version, move };
  return (await saversFor(randomUUID(), Date.now(), false).move(sent)).kind;
}

/** Skips the what-ifs, and says that each point was left out. */
async function finish(attemptId: string): Promise<void> {
  const interview = await read(attemptId);
  if (interview.stage === 'end') return;
  const { point } = findingsOf(rubricOf(questionId), interview).find(isOpen);
  const move = interview.stage === 'follow-up' ? { kind: 'next' } : pick(point.id, 'missing');
  expect(await press(attemptId, move)).toBe('saved');
  await finish(attemptId);
}

const cardsOf = async (userId: string) =>
  (await site.db.cardState.findMany({ where: { userId } })).map(({ cardId }) => cardId).join();

test('the interviewer gives only the fact that was asked for, and makes no guest', async () => {
  expect(await askInterviewer({ caseKey, inquiry: { text: 'How long does it take?' } })).toMatchObject({
    reply: told.duration,
    facts: [{ topic: 'duration', text: told.duration }],
  });
  expect(await askInterviewer({ caseKey: questionId, inquiry: { hint: 'what' } })).toEqual({ kind: 'bad-input' });
  expect(site.cookies.size).toBe(0);
});

test.each([
  ['Which isolation level do we use?', /^That is all I know about the store. Or did you mean/],
  ['Is it MySQL?', /^PostgreSQL. Or did you mean/],
  ['What is the budget?', /^You can assume what you like there. Or did you mean/],
])('after the fact on the store, “%s” does not get all of it again', async (text, reply) => {
  expect((await askInterviewer({ caseKey, inquiry: { text }, known: ['store'] })).reply).toMatch(reply);
});

test('first mocks are common cases, which vary between visitors, and between learners who have been taught nothing', async () => {
  for (const id of Object.keys(cases))
    untaught.set(
      id,
      rubricOf(id).points.map((point) => point.id),
    );
  const learners = Array.from({ length: 300 }, (_, at) => `learner ${at}`);
  for (const users of [learners, learners.map(() => null)]) {
    const mocks = await Promise.all(users.map((user) => nextMock(user)));
    expect(new Set(mocks.map(({ key }) => caseByKey(key).questionId))).toEqual(
      new Set(['booking', 'payments', 'leader', 'cron', 'rate-limit', 'which-lock']),
    );
  }
});

test('a design for no case is refused', async () => {
  const result = await saveMockDesign({ id: randomUUID(), caseKey: 'gone', inquiries: [], text, seconds: 1 });
  expect(result.kind).toBe('bad-input');
});

test('a mock is an attempt that remembers the questions, and the next one has another case', {
  tags: 'slow',
}, async () => {
  const id = randomUUID();
  const inquiries = [{ text: 'What went wrong?' }, { hint: 'store' }] as const;
  expect(await saveMockDesign({ id, caseKey, inquiries, text, seconds: 1 })).toEqual({
    kind: 'saved',
    href: `/practice/mock/${id}`,
  });
  const user = (await viewerOrGuest()).id;
  const facts = (await findMock(user, id))?.interview?.mock?.facts.filter(({ isDeciding }) => isDeciding);
  expect(facts?.map(({ found }) => found)).toEqual(['asked', 'no', 'hinted']);
  expect(await findMock(randomUUID(), id)).toBeNull();
  expect(await listScores(user)).toMatchObject([{ questionId, isMock: true, untaught: [] }]);
  await finish(id);
  const following = await nextMock(user);
  expect(await nextMock(user)).toEqual(following);
  expect(following.number).toBe(2);
  expect(caseByKey(following.key)?.questionId).not.toBe(questionId);
});

test('a waiting claim of a fact is saved, and a data file keeps it', async () => {
  const id = randomUUID();
  await saveMockDesign({ id, caseKey, inquiries: [{ text: 'Any\0budget?' }, { hint: 'load' }], text, seconds: 1 });
  const former = JSON.stringify(asFormer(await read(id), 2));
  await site.db.attempt.updateMany({ where: { id }, data: { interview: former } });
  const claim = (text: string) =>
    press(id, { kind: 'claim-fact', topic: 'store', claimed: { source: 'question', text } });
  expect(await claim('Any budget?')).toBe('saved');
  const interview = await read(id);
  expect(interview.mock.facts.find(({ topic }) => topic === 'store').claimed.text).toBe('Any budget?');
  expect(interviewSchema.parse(interview).mock).toEqual(interview.mock);
});

test('a mock takes the case that has been taught', async () => {
  for (const id of Object.keys(cases)) if (id !== 'cron') untaught.set(id, [rubricOf(id).points[0].id]);
  expect(caseByKey((await nextMock((await viewerOrGuest()).id)).key)?.questionId).toBe('cron');
});

test('a mock on a chosen question has its case, taught or not', async () => {
  untaught.set('leader', [rubricOf('leader').points[0].id]);
  const user = (await viewerOrGuest()).id;
  for (const id of Object.keys(cases)) expect(caseByKey((await nextMock(user, id)).key)?.questionId).toBe(id);
});

const wrongChoices = Object.fromEntries(
  blanksIn(questionById(questionId).answers[0]).map(({ name, right, wrong }) => [
    name,
    (name === 'lock' ? right : wrong[0]).id,
  ]),
);

test.each(['aloud', 'in the template'])('an untaught point makes a card only by a flawed pick, %s', async (how) => {
  untaught.set(questionId, ['expiring-hold']);
  const id = randomUUID();
  const user = (await viewerOrGuest()).id;
  if (how === 'aloud') {
    await saveAnswer({ id, questionId, text, seconds: 1 });
    await finish(id);
  } else
    await storeAttempt(
      user,
      { id, questionId, level: 'senior' as const, choices: wrongChoices, seconds: 1 },
      Date.now(),
    );
  expect(await listScores(user)).toMatchObject([
    { isMock: false, isSpoken: how === 'aloud', untaught: how === 'aloud' ? ['expiring-hold'] : [] },
  ]);
  expect(await cardsOf(user)).toContain('missed-point-booking-unique-constraint');
  // Aloud it is left out, and in the template a flawed way is picked.
  expect((await cardsOf(user)).includes('missed-point-booking-expiring-hold')).toBe(how !== 'aloud');
});

test('a design that is sent again after a reload is one mock', async () => {
  const send = () => saveMockDesign({ id: randomUUID(), caseKey, inquiries: [], text, seconds: 9 });
  const { href } = await send();
  for (let repeats = 0; repeats < 8; repeats += 1) expect(await send()).toEqual({ kind: 'saved', href });
});
