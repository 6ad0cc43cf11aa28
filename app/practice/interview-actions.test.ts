// The interview's actions, with the real grader and a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { beginEvening, eveningNow } from '#lib/node/server/plan/evenings.ts';
import { storeAttempt } from '#lib/node/server/practice/attempts.ts';
import { runJob, setGrader } from '#lib/node/server/practice/grading.ts';
import { viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { saversFor } from '#lib/node/server/sync/work.ts';
import { transact } from '#lib/node/store/database.ts';
import type { InterviewMove } from '#lib/practice/interview/moves.ts';
import { emptyBlanks } from '#lib/practice/template/template.ts';
import { postAnswer, saveAnswer } from './interview-actions.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());
beforeEach(() => site.cookies.clear());

const questionId = 'booking';
const text = 'I use one update that takes the seat only if it is still free, and check how many rows changed.';
const row = (id: string) => site.db.attempt.findUniqueOrThrow({ where: { id } });
const savers = () => saversFor(randomUUID(), Date.now(), false);
const send = (attemptId: string, version: number, move: InterviewMove, id: string = randomUUID(), follows?: string) =>
  savers().move({ questionId, attemptId, id, version, move, follows });
const cardsOf = async (id: string) =>
  (await site.db.cardState.findMany({ where: { userId: (await row(id)).userId } })).map(({ cardId }) => cardId).join();

async function answer(id: string = randomUUID(), words = text): Promise<string> {
  const result = await saveAnswer({ id, questionId, text: words, seconds: 20 });
  if (result.kind !== 'saved') throw new Error(result.kind);
  return result.href.slice(-id.length);
}

test.each([
  ['Say what you would build, and why.', 'asdf'],
  ['Too long: 6,001 characters. Shorten it to 6,000.', 'x'.repeat(6001)],
])('“%s” returns the text and saves nothing', async (message, words) => {
  const form = new FormData();
  for (const [name, value] of Object.entries({ id: randomUUID(), questionId, text: words })) form.set(name, value);
  const before = await site.everything();
  expect(await postAnswer(null, form)).toEqual({ message, text: words });
  expect(await site.everything()).toEqual(before);
});

test('a repeated answer is saved once, and another one under its id becomes a new attempt', async () => {
  const id = await answer();
  expect(await answer(id)).toBe(id);
  expect(await answer(id, `${text} Half an emoji: \ud83d`)).not.toBe(id);
  expect((await row(id)).paragraph).toBe(text);
});

test('another learner can neither read nor change an interview', async () => {
  const id = await answer();
  site.cookies.clear();
  expect(await answer(id)).not.toBe(id);
  expect(await send(id, 0, { kind: 'finish' })).toEqual({ kind: 'no-such-attempt' });
});

test('corrections reach the score, and the cards are made after them', async () => {
  const id = await answer();
  await send(id, 0, { kind: 'correct', id: 'expiring-hold', said: true });
  await send(id, 1, { kind: 'correct', id: 'coarse-lock', said: true });
  expect(await row(id)).toMatchObject({ ticked: '[1,3]', mistakes: 1 });
  expect(await cardsOf(id)).toBe('');
  await send(id, 2, { kind: 'finish' });
  expect(await cardsOf(id)).toContain('unique-constraint');
  expect(await cardsOf(id)).not.toContain('expiring-hold');
});

test('a picked option reaches the score, and cannot be picked again', async () => {
  const id = await answer();
  await send(id, 0, { kind: 'pick', id: 'expiring-hold', option: 0 });
  await send(id, 1, { kind: 'pick', id: 'payment-order', option: 1 });
  expect(await send(id, 2, { kind: 'pick', id: 'payment-order', option: 0 })).toEqual({ kind: 'bad-input' });
  expect(await row(id)).toMatchObject({ ticked: '[1,3]', mistakes: 0 });
});

test('an interview without claims keeps its findings, and is attacked with the design that they show', async () => {
  const id = await answer(randomUUID(), 'I take a Redis lock with a TTL of 20 seconds, and then something clever.');
  const { level: _, ...stored } = JSON.parse((await row(id)).interview);
  const points = [
    { id: 'unique-constraint', sure: true, evidence: [{ start: 55, end: 71, text: 'something clever' }] },
  ];
  const hearing = { score: 0.4, points, mistakes: [], tooLittle: false };
  const followUps = ['conditional-update', 'expiring-hold', 'no-lock-first'].map((gap) => ({ gap, reply: null }));
  const interview = JSON.stringify({ ...stored, stage: 'reply', answer: { ...stored.answer, hearing }, followUps });
  await site.db.attempt.update({ where: { id }, data: { interview } });
  expect(await send(id, 0, { kind: 'next' })).toMatchObject({
    interview: {
      level: 'senior',
      answer: { hearing },
      rounds: [{ design: { lock: 'redis', leaseSeconds: 20, check: 'unique' } }],
    },
  });
});

test('a repeated move counts once, and of two moves on one version only one is saved', async () => {
  const id = await answer();
  const first = await send(id, 0, { kind: 'next' }, 'same');
  expect(await send(id, 0, { kind: 'next' }, 'same')).toEqual(first);
  expect(await send(id, 1, { kind: 'say', text: ' … ', threat: null })).toEqual({ kind: 'too-little' });
  const both = await Promise.all([send(id, 1, { kind: 'next' }), send(id, 1, { kind: 'finish' })]);
  expect(both.map(({ kind }) => kind).sort()).toEqual(['saved', 'stale']);
});

test('a batch of moves that is sent again counts once', async () => {
  const id = await answer();
  const batch = async () => [
    await send(id, 0, { kind: 'correct', id: 'expiring-hold', said: true }, 'first'),
    await send(id, 1, { kind: 'next' }, 'second', 'first'),
  ];
  await batch();
  const before = await row(id);
  expect(await batch()).toMatchObject([{ kind: 'saved' }, { kind: 'saved' }]);
  expect(await row(id)).toEqual(before);
});

test('a move is refused if the move before it lost against another window', async () => {
  const id = await answer();
  await send(id, 0, { kind: 'next' }, 'other window');
  expect(await send(id, 0, { kind: 'next' }, 'first')).toMatchObject({ kind: 'stale' });
  expect(await send(id, 1, { kind: 'finish' }, 'second', 'first')).toMatchObject({ kind: 'stale' });
});

test.each(['finishes', 'moves on'])(
  'tonight’s step stays open until the learner %s, which brings the cards',
  async (how) => {
    const { id: userId } = await viewerOrGuest();
    const day = dayAt(Date.now(), 'UTC');
    const state = async () => (await eveningNow(userId, day))?.steps[0]?.state;
    await beginEvening(userId, day, [{ kind: 'answer', question: questionId, minutes: 8 }], day.start);
    const id = await answer();
    expect(await state()).toBe('open');
    await (how === 'finishes'
      ? send(id, 0, { kind: 'finish' })
      : savers().step({ date: day.date, at: 0, outcome: 'moved' }));
    expect(await state()).toBe('done');
    expect(await cardsOf(id)).toContain('unique-constraint');
  },
);

test('an answer in the template is attacked with its chosen design, and keeps its score', async () => {
  const id = randomUUID();
  const blanks = { ...emptyBlanks, lock: 'redis', ttlSeconds: 30, reason: 'ZooKeeper costs more' } as const;
  await storeAttempt((await viewerOrGuest()).id, { id, questionId, blanks, seconds: 0 }, Date.now());
  const { interview: _, ...before } = await row(id);
  const rounds = ['none', 'conditional'].map((check) => ({ design: { lock: 'redis', leaseSeconds: 30, check } }));
  expect(await send(id, 0, { kind: 'say', text, threat: 'pause' })).toMatchObject({ interview: { rounds } });
  expect(await row(id)).toMatchObject(before);
});

const reply = { kind: 'say', text, threat: null } as const;

/** Runs `meanwhile` during each job of the grader. Returns a list that gets the names of the jobs. */
function watchGrader(meanwhile = async (): Promise<unknown> => null): readonly string[] {
  const names: string[] = [];
  setGrader(async (job) => {
    names.push(job.name);
    await meanwhile();
    return runJob(job);
  });
  onTestFinished(() => setGrader(runJob));
  return names;
}

test('a reply that is out of turn, stale or repeated is not graded', async () => {
  const id = await answer();
  const jobs = watchGrader();
  expect(await send(id, 0, reply)).toEqual({ kind: 'bad-input' });
  await send(id, 0, { kind: 'next' });
  expect(await send(id, 0, reply)).toMatchObject({ kind: 'stale' });
  expect(jobs).toEqual([]);
  for (const _ of [1, 2]) expect(await send(id, 1, reply, 'twice')).toMatchObject({ kind: 'saved' });
  expect(jobs).toEqual(['answer']);
});

test('a move that another tab saves while a reply is graded stays, and the reply is stale', async () => {
  const id = await answer();
  await send(id, 0, { kind: 'next' });
  watchGrader(() => send(id, 1, { kind: 'finish' }));
  expect(await send(id, 1, reply)).toMatchObject({ kind: 'stale', interview: { stage: 'end', version: 2 } });
});

test('the learner’s lock is free while an answer, a template or a move on it is graded', async () => {
  const { id: userId } = await viewerOrGuest();
  const jobs = watchGrader(() => transact(userId, async () => {}));
  const id = randomUUID();
  await answer();
  await storeAttempt(userId, { id, questionId, blanks: { ...emptyBlanks, notes: text }, seconds: 1 }, Date.now());
  expect(await send(id, 0, reply)).toMatchObject({ kind: 'saved' });
  expect(new Set(jobs)).toEqual(new Set(['answer', 'template']));
});
