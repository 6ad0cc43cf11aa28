// A mock and the untaught points, with the real grader and a real database.

import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { cases } from '#content/mock-cases.ts';
import { allExercises, exerciseById } from '#content/puzzles/exercises.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { storeAttempt } from '#lib/node/server/practice/attempts.ts';
import { nextMockCode } from '#lib/node/server/practice/mock-code.ts';
import { allCases, caseByKey, nextMock } from '#lib/node/server/practice/mocks.ts';
import { viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { saversFor } from '#lib/node/server/sync/work.ts';
import { findMock, findMockBefore, listScores } from '#lib/node/store/attempts.ts';
import { exerciseKindOf } from '#lib/practice/code/kinds.ts';
import { emptyBlanks } from '#lib/practice/template/template.ts';
import { saveAnswer } from './interview-actions.ts';
import { askInterviewer, saveMockDesign } from './mock-actions.ts';

vi.mock('next/headers', () => import('#lib/node/server/request/next-headers.fixture.ts'));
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
const finish = (attemptId: string) =>
  saversFor(randomUUID(), Date.now(), false).move({
    questionId,
    attemptId,
    id: 'move',
    version: 0,
    move: { kind: 'finish' },
  });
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
  ['Which isolation level do we use?', /^I have told you all I know about the store. Assume what you like/],
  ['Is it MySQL?', /^PostgreSQL. Beyond that/],
  ['What is the budget?', /^Assume what you like/],
])('after the fact on the store, “%s” does not get all of it again', async (text, reply) => {
  expect((await askInterviewer({ caseKey, inquiry: { text }, known: ['store'] })).reply).toMatch(reply);
});

test('first mocks vary between visitors, and between learners who have been taught nothing', async () => {
  for (const id of Object.keys(cases))
    untaught.set(
      id,
      rubricOf(id).points.map((point) => point.id),
    );
  const learners = Array.from({ length: 30 }, (_, at) => `learner ${at}`);
  for (const users of [learners, learners.map(() => null)]) {
    const mocks = await Promise.all(users.map((user) => nextMock(user)));
    expect(new Set(mocks.map(({ key }) => caseByKey(key).questionId)).size).toBeGreaterThan(4);
  }
});

test('a design for no case is refused', async () => {
  const result = await saveMockDesign({ id: randomUUID(), caseKey: 'gone', inquiries: [], text, seconds: 1 });
  expect(result.kind).toBe('bad-input');
});

test('a mock is an attempt that remembers the questions, and the next one has another case', async () => {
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
  const later = new Date(Date.now() + 1000);
  expect(await findMockBefore(user, later)).toBeNull();
  await finish(id);
  expect((await findMockBefore(user, later))?.id).toBe(id);
  const following = await nextMock(user);
  expect(await nextMock(user)).toEqual(following);
  expect(following.number).toBe(2);
  expect(caseByKey(following.key)?.questionId).not.toBe(questionId);
});

async function mockAtAttack() {
  const id = randomUUID();
  await saveMockDesign({ id, caseKey, inquiries: [], text, seconds: 1 });
  const read = async () => (await findMock((await viewerOrGuest()).id, id)).interview;
  async function press(move) {
    const sent = { questionId, attemptId: id, id: randomUUID(), version: (await read()).version, move };
    return (await saversFor(randomUUID(), Date.now(), false).move(sent)).kind;
  }
  expect(await press({ kind: 'open-code' })).toBe('bad-input');
  while ((await read()).stage !== 'attack') await press({ kind: 'next' });
  return { read, press };
}

test('a mock ends with an exercise that is not passed, and keeps its first review and the attack’s result', async () => {
  const open = allExercises.at(-1).id;
  for (const { id } of allExercises)
    if (id !== open) await saversFor(randomUUID(), Date.now(), false)['code-pass']({ exercise: id });
  const { read, press } = await mockAtAttack();
  expect(await press({ kind: 'pass-code' })).toBe('bad-input');
  await press({ kind: 'open-code', hasHeld: true });
  for (const outcome of ['missed', 'found']) await press({ kind: 'review-code', outcome });
  await press({ kind: 'pass-code' });
  expect((await read()).stage).toBe('code');
  await press({ kind: 'finish' });
  const code = { exercise: open, outcome: 'missed', isPassed: true };
  expect(await read()).toMatchObject({ stage: 'end', mock: { hasHeld: true, code } });
});

test.each([
  ['sql', ['booking', 'transfer', 'hotel-stay', 'flash-sale', 'payments', 'cron']],
  ['redis', ['redis-lock', 'long-job', 'leader', 'file', 'cache-stampede', 'rate-limit']],
])('a mock ends with a review of %s code after %j', async (kind, questions) => {
  const user = (await viewerOrGuest()).id;
  for (const question of questions) {
    const code = await nextMockCode(user, question, Date.now());
    expect(exerciseKindOf(exerciseById(code.exercise)), question).toBe(kind);
  }
});

test('a design that was left broken stays so after the exercise is skipped', async () => {
  const { read, press } = await mockAtAttack();
  await press({ kind: 'open-code', isBroken: true });
  await press({ kind: 'finish', isBroken: false, hasHeld: true });
  const { stage, isBroken, mock } = await read();
  expect([stage, isBroken, mock.hasHeld, mock.code.outcome]).toEqual(['end', true, undefined, undefined]);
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

test.each(['aloud', 'in the template'])('an untaught point makes no card, %s', async (how) => {
  untaught.set(questionId, ['expiring-hold']);
  const id = randomUUID();
  const user = (await viewerOrGuest()).id;
  if (how === 'aloud') {
    await saveAnswer({ id, questionId, text, seconds: 1 });
    await finish(id);
  } else await storeAttempt(user, { id, questionId, blanks: { ...emptyBlanks, reason: text }, seconds: 1 }, Date.now());
  expect(await listScores(user)).toMatchObject([
    { isMock: false, isSpoken: how === 'aloud', untaught: ['expiring-hold'] },
  ]);
  expect(await cardsOf(user)).toContain('unique-constraint');
  expect(await cardsOf(user)).not.toContain('expiring-hold');
});
