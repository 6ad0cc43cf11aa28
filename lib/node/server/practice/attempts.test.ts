// Attempts in a real SQLite file: each id is saved once, and no learner reads another's answers.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import { subjectOf } from '#lib/practice/interview/interview.ts';
import { assemble, type Blanks, emptyBlanks } from '#lib/practice/template/template.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { resultsByQuestion, storeAttempt, storeTicks } from './attempts.ts';
import { openInterview } from './open-attempt.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const newUser = () => site.newUser();

const blanks: Blanks = {
  ...emptyBlanks,
  useCase: 'selling each seat once',
  lock: 'redis',
  reason: 'it is fast;\nand we have it',
  ttlSeconds: 30,
  heartbeatSeconds: 0,
  fencing: 'none',
};
const answer = (more: Partial<{ id: string; questionId: string; blanks: Blanks; seconds: number }> = {}) => ({
  id: randomUUID(),
  questionId: 'booking',
  blanks,
  seconds: 61,
  ...more,
});

test('an attempt is read back unchanged, with its paragraph', async () => {
  const user = await newUser();
  const input = answer();
  expect(await storeAttempt(user, input, 1_000)).toEqual({ kind: 'saved', id: input.id, questionId: 'booking' });
  expect(await findAttempt(user, 'booking', input.id)).toMatchObject({
    isSpoken: false,
    interview: null,
    id: input.id,
    questionId: 'booking',
    blanks,
    paragraph: assemble(blanks, { resource: 'the seats table' }),
    seconds: 61,
    ticked: [],
    at: new Date(1_000),
  });
});

test('heard points start ticked, and missed points become cards once', async () => {
  const userId = await newUser();
  const check = 'I update the seat only if it is still free, and check whether a row changed';
  const input = answer({ blanks: { ...emptyBlanks, cost: 'harm', check, outage: 'stop' } });
  await storeAttempt(userId, input, 1);
  await storeAttempt(userId, input, 2);
  expect(await findAttempt(userId, 'booking', input.id)).toMatchObject({
    blanks: input.blanks,
    ticked: expect.arrayContaining([1]),
  });
  const cards = (await site.db.reviewLog.findMany({ where: { userId } })).map(({ cardId }) => cardId);
  expect(cards.filter((id) => id.endsWith('expiring-hold'))).toHaveLength(1);
  expect(cards.join()).not.toContain('conditional-update');
});

test('saving the same id twice, even at the same moment, keeps one attempt with its first text', async () => {
  const user = await newUser();
  const input = answer();
  const results = await Promise.all([1, 2, 3].map((now) => storeAttempt(user, input, now)));
  expect(results.map((result) => result.kind)).toEqual(['saved', 'saved', 'saved']);
  const other = { ...input, blanks: { ...blanks, reason: 'something else' } };
  expect(await storeAttempt(user, other, 9)).toEqual({ kind: 'id-taken' });
  const kept = await listAttempts(user, 'booking');
  expect(kept).toHaveLength(1);
  expect(kept[0]?.blanks.reason).toBe(blanks.reason);
});

test('other users can neither read, tick nor overwrite an attempt', async () => {
  const owner = await newUser();
  const stranger = await newUser();
  const input = answer();
  await storeAttempt(owner, input, 1);
  expect(await findAttempt(stranger, 'booking', input.id)).toBeNull();
  expect(await listAttempts(stranger, 'booking')).toEqual([]);
  expect(await storeTicks(stranger, { id: input.id, questionId: 'booking', ticked: [0] }, Date.now())).toEqual({
    kind: 'no-such-attempt',
  });
  expect(await storeAttempt(stranger, input, 2)).toEqual({ kind: 'id-taken' });
  expect(await resultsByQuestion(stranger)).toEqual({});
  expect((await findAttempt(owner, 'booking', input.id))?.ticked).toEqual([]);
});

test('an attempt is found only under its own question, and an unknown question saves nothing', async () => {
  const user = await newUser();
  const input = answer();
  await storeAttempt(user, input, 1);
  expect(await findAttempt(user, 'payments', input.id)).toBeNull();
  expect(await storeAttempt(user, answer({ questionId: 'nope' }), 1)).toEqual({ kind: 'no-such-question' });
  expect(await site.db.attempt.count({ where: { userId: user } })).toBe(1);
});

test('ticks are stored in order and once each, without points that do not exist', async () => {
  const user = await newUser();
  const input = answer();
  await storeAttempt(user, input, 1);
  expect(await storeTicks(user, { id: input.id, questionId: 'booking', ticked: [3, 0, 3, 40] }, Date.now())).toEqual({
    kind: 'saved',
  });
  expect((await findAttempt(user, 'booking', input.id))?.ticked).toEqual([0, 3]);
  expect(await storeTicks(user, { id: input.id, questionId: 'booking', ticked: [] }, Date.now())).toEqual({
    kind: 'saved',
  });
  expect((await findAttempt(user, 'booking', input.id))?.ticked).toEqual([]);
});

test('the result counts attempts and takes the best and the latest', async () => {
  const user = await newUser();
  const first = answer();
  const second = answer();
  await storeAttempt(user, first, 1_000);
  await storeAttempt(user, second, 2_000);
  await storeAttempt(user, answer({ questionId: 'leader' }), 500);
  await storeTicks(user, { id: first.id, questionId: 'booking', ticked: [0, 1, 2] }, Date.now());
  await storeTicks(user, { id: second.id, questionId: 'booking', ticked: [5] }, Date.now());
  expect(await resultsByQuestion(user)).toEqual({
    booking: { attempts: 2, best: 3, last: new Date(2_000), help: 'template', isWeak: true },
    leader: { attempts: 1, best: null, last: new Date(500), help: 'template', isWeak: true },
  });
  expect((await listAttempts(user, 'booking')).map((one) => one.id)).toEqual([second.id, first.id]);
});

async function firstRound(given: Partial<Blanks>, beside = 'none') {
  const user = await newUser();
  const saved = { ...answer({ blanks: { ...blanks, ...given } }), beside };
  await storeAttempt(user, saved, 1000);
  const subject = subjectOf(questionById('booking'), targetOf('booking'));
  return (await openInterview(subject, await findAttempt(user, 'booking', saved.id), 'senior')).rounds[0];
}

test('a saved answer is attacked with the check that was chosen beside its lock', async () => {
  expect(await firstRound({ fencing: 'not-needed' }, 'conditional')).toMatchObject({
    source: 'chosen',
    design: { lock: 'redis', check: 'conditional' },
  });
});

test('a token without a lock is not attacked, since the attack would supply the lock', async () => {
  expect(await firstRound({ lock: 'none', fencing: 'writes' })).toMatchObject({ source: 'unread' });
});
