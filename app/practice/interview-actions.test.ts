// The interview's actions, with the real grader and a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { openSite, type Site } from '#lib/node/server/fresh-site.fixture.ts';
import { beginEvening, eveningNow } from '#lib/node/server/plan/evenings.ts';
import { setReader } from '#lib/node/server/practice/grader-jobs.ts';
import { readInPlace } from '#lib/node/server/practice/grading.ts';
import { viewerOrGuest } from '#lib/node/server/session/viewer.ts';
import { saversFor } from '#lib/node/server/sync/work.ts';
import { transact } from '#lib/node/store/database.ts';
import { no, pick, yes } from '#lib/practice/interview/interview.fixture.ts';
import type { InterviewMove } from '#lib/practice/interview/moves.ts';
import { GET } from '../api/attempt/route.ts';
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
const sendMove = (attemptId: string, move: InterviewMove, { waited = true, id = randomUUID(), at = 1 } = {}) =>
  saversFor(id, Date.now(), waited).move({ questionId, attemptId, id, at, move });
/** As a page of an earlier release does. */
const send = (attemptId: string, version: number, move: InterviewMove, id: string = randomUUID(), follows?: string) =>
  savers().move({ questionId, attemptId, id, version, move, follows });
const cardsOf = async (id: string) =>
  (await site.db.cardState.findMany({ where: { userId: (await row(id)).userId } })).map(({ cardId }) => cardId).join();
const get = async (query: string) => (await GET(new Request(`http://localhost/?question=booking${query}`))).json();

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
  expect(await answer(randomUUID())).toBe(id);
  const other = await answer(id, `${text} Half an emoji: \ud83d`);
  expect(other).not.toBe(id);
  expect(await answer(id, `${text} Half an emoji: \ud83d`)).toBe(other);
  expect((await row(id)).paragraph).toBe(text);
});

test('another learner can neither read nor change an interview', async () => {
  const id = await answer();
  expect(await get('')).toEqual({ href: `/practice/booking/${id}` });
  expect(await get(`&id=${id}`)).toMatchObject({ interview: { answer: { text } } });
  site.cookies.clear();
  expect(await get(`&id=${id}`)).toEqual({});
  expect(await answer(id)).not.toBe(id);
  expect(await get(`&id=${id}`)).toEqual({});
  expect(await send(id, 0, { kind: 'finish' })).toEqual({ kind: 'no-such-attempt' });
});

const missing = ['no-lock-first', 'unique-constraint', 'payment-order'];
const picks: InterviewMove[] = [
  { kind: 'next' },
  { kind: 'next' },
  pick('conditional-update'),
  pick('expiring-hold', 'other'),
  ...missing.map((id) => pick(id, 'missing')),
];
const whyNot: InterviewMove = { kind: 'next', to: 'why-not' };
async function play(id: string, moves: InterviewMove[]): Promise<void> {
  for (const [at, move] of moves.entries()) expect(await send(id, at, move)).toMatchObject({ kind: 'saved' });
}

test('each miss brings its card, the last pick brings the score, and a change to worse brings its card', async () => {
  const id = await answer();
  await play(id, picks.slice(0, -1));
  expect(await row(id)).toMatchObject({ ticked: '[]', mistakes: null });
  expect(await cardsOf(id)).toBe('missed-point-booking-no-lock-first,missed-point-booking-unique-constraint');
  await send(id, picks.length - 1, picks.at(-1));
  expect(await row(id)).toMatchObject({ ticked: '[1,3]', mistakes: 0 });
  expect(await send(id, picks.length, { kind: 'repair', text: 'asdf' })).toEqual({ kind: 'too-little' });
  expect(await cardsOf(id)).toContain('missed-point-booking-unique-constraint');
  expect(await cardsOf(id)).not.toMatch(/expiring-hold|conditional-update/);
  await send(id, picks.length, pick('conditional-update', 'flawed'));
  expect(await row(id)).toMatchObject({ ticked: '[3]', mistakes: 1 });
  expect(await cardsOf(id)).toContain('conditional-update');
});

test('a No takes its point from the score and brings its card, and taking it back restores the score', async () => {
  const id = await answer();
  await play(id, [...picks, whyNot]);
  await sendMove(id, no('conditional-update'), { at: Date.now() + 1000 });
  expect(await row(id)).toMatchObject({ ticked: '[3]', mistakes: 0 });
  await sendMove(id, yes('conditional-update', ''), { at: Date.now() + 2000 });
  expect(await row(id)).toMatchObject({ ticked: '[1,3]', mistakes: 0 });
  expect(await cardsOf(id)).toContain('conditional-update');
});

const stored = async (id: string) => JSON.parse((await row(id)).interview);

test('a value has the id of its move, and the time at which the learner made it', async () => {
  const attemptId = await answer();
  await savers().move({ questionId, attemptId, id: 'skip', at: 1234, version: 0, move: { kind: 'next' } });
  const { replies, whatIfs } = await stored(attemptId);
  expect(replies).toEqual([{ id: 'skip', at: 1234, to: whatIfs[0], turn: null }]);
});

test('a return does not ask “Why not …?” twice', async () => {
  const first = await answer();
  await play(first, [...picks, whyNot]);
  const gapsOf = async (id) => (await stored(id)).whatIfs.map(({ gap }) => gap);
  expect((await gapsOf(first)).at(-1)).toBe('why-not');
  expect(await gapsOf(await answer())).toEqual((await gapsOf(first)).slice(0, -1));
});

test('an empty answer is saved only if the learner has said it aloud', async () => {
  const empty = { id: randomUUID(), questionId, text: ' ', seconds: 80 };
  expect(await saveAnswer(empty)).toEqual({ kind: 'too-little' });
  expect(await saveAnswer({ ...empty, text: 'asdf', isAloud: true })).toEqual({ kind: 'too-little' });
  expect(await saveAnswer({ ...empty, isAloud: true })).toMatchObject({ kind: 'saved' });
  expect(await row(empty.id)).toMatchObject({ paragraph: '', seconds: 80 });
});

test('a chain of waiting moves through both former formats is saved, and the learner goes on with picks', {
  tags: 'slow',
}, async () => {
  const id = await answer();
  const former = {
    version: 0,
    stage: 'findings',
    answer: (await stored(id)).answer,
    followUps: [],
    rounds: [],
    cards: null,
  };
  await site.db.attempt.update({ where: { id }, data: { interview: JSON.stringify(former) } });
  await play(id, [
    { kind: 'resume' },
    { kind: 'next' },
    { kind: 'say', text },
    ...picks.slice(2).map(({ point }) => ({ kind: 'check', id: point, result: 'yes', sentence: 0 })),
    { kind: 'keep' },
    { kind: 'object', id: 'lock-alone', text: 'Misread.' },
    { kind: 'repair', text: `${text} It expires.` },
    { kind: 'continue' },
    ...picks.slice(2),
  ]);
  expect(await stored(id)).toMatchObject({
    stage: 'end',
    answer: { checks: { 'expiring-hold': { result: 'yes' } }, objections: { 'lock-alone': 'Misread.' } },
    replies: [{ turn: { text } }],
    repairs: [{ text: `${text} It expires.` }],
    needsYes: true,
    hasSeenWays: true,
  });
});

test('a former move changes nothing in a conversation', async () => {
  const id = await answer();
  for (const move of [
    { kind: 'finish' },
    { kind: 'correct', id: 'expiring-hold', said: true },
    { kind: 'resume' },
    { kind: 'check', id: 'expiring-hold', result: 'yes' },
  ])
    expect(await send(id, 0, move)).toEqual({ kind: 'bad-input' });
});

test('a repeated move counts once, and of two skips that name no question only one is saved', async () => {
  const id = await answer();
  const first = await send(id, 0, { kind: 'next' }, 'same');
  expect(await send(id, 0, { kind: 'next' }, 'same')).toEqual(first);
  expect(await send(id, 1, { kind: 'say', text: ' … ', threat: null })).toEqual({ kind: 'too-little' });
  const both = await Promise.all([send(id, 1, { kind: 'next' }), send(id, 1, { kind: 'next' })]);
  expect(both.map(({ kind }) => kind).sort()).toEqual(['saved', 'stale']);
});

test('a batch of moves that is sent again counts once', async () => {
  const id = await answer();
  const batch = async () => [
    await send(id, 0, { kind: 'next' }, 'first'),
    await send(id, 1, { kind: 'next' }, 'second', 'first'),
  ];
  await batch();
  const before = await row(id);
  expect(await batch()).toMatchObject([{ kind: 'saved' }, { kind: 'saved' }]);
  expect(await row(id)).toEqual(before);
});

test('a skip that names no question is refused if the move before it lost against another window', async () => {
  const id = await answer();
  await send(id, 0, { kind: 'next' }, 'other-window');
  expect(await send(id, 0, { kind: 'next' }, 'first')).toMatchObject({ kind: 'stale' });
  expect(await send(id, 1, { kind: 'next' }, 'second', 'first')).toMatchObject({ kind: 'stale' });
});

test.each(['finishes', 'moves on'])(
  'tonight’s step stays open until the learner %s, and only a pick brings a card',
  async (how) => {
    const { id: userId } = await viewerOrGuest();
    const day = dayAt(Date.now(), 'UTC');
    const state = async () => (await eveningNow(userId, day))?.steps[0]?.state;
    await beginEvening(userId, day, [{ kind: 'answer', question: questionId, minutes: 8 }], day.start);
    const id = await answer();
    expect(await state()).toBe('open');
    await (how === 'finishes'
      ? play(id, [...picks, whyNot])
      : savers().step({ date: day.date, at: 0, outcome: 'moved' }));
    expect(await state()).toBe('done');
    expect((await cardsOf(id)).includes('missed-point-booking-unique-constraint')).toBe(how === 'finishes');
  },
);

test('a reply to the attack on a former template is saved, and the score stays', async () => {
  const id = await answer();
  await site.db.attempt.update({ where: { id }, data: { blanks: '{"lock":"redis"}', interview: null, ticked: '[2]' } });
  const { interview: _, ...before } = await row(id);
  expect(await send(id, 0, { kind: 'say', text, threat: 'pause' })).toMatchObject({
    interview: { rounds: [{ text }] },
  });
  expect(await row(id)).toMatchObject(before);
});

const reply = { kind: 'say', text, threat: null } as const;

/** Runs `meanwhile` during each job of the grader. Returns a list that gets the texts that it reads. */
function watchGrader(meanwhile = async (): Promise<unknown> => null): readonly string[] {
  const texts: string[] = [];
  setReader(async (job) => {
    texts.push(job.text);
    await meanwhile();
    return readInPlace(job);
  });
  onTestFinished(() => setReader(readInPlace));
  return texts;
}

test('a reply that has no question, is stale or is repeated is not graded', async () => {
  const id = await answer();
  const jobs = watchGrader();
  expect(await sendMove(id, { kind: 'say', to: 'unknown', text })).toEqual({ kind: 'kept-as-draft' });
  await send(id, 0, { kind: 'next' });
  expect(await send(id, 0, reply)).toMatchObject({ kind: 'stale' });
  expect(jobs).toEqual([]);
  for (const _ of [1, 2]) expect(await send(id, 1, reply, 'twice')).toMatchObject({ kind: 'saved' });
  expect(jobs).toEqual([text]);
});

test('two replies to one question are both saved, in the order of their times, also if they are graded together', async () => {
  const id = await answer();
  const to = (await stored(id)).whatIfs[0].gap;
  await Promise.all([2, 1].map((at) => sendMove(id, { kind: 'say', to, text: `asdf ${at}` }, { at })));
  expect((await stored(id)).replies).toMatchObject([{ turn: { text: 'asdf 1' } }, { turn: { text: 'asdf 2' } }]);
});

const draftsOf = async (id: string) =>
  (await site.db.draft.findMany({ where: { name: `${id}.unused` } })).map(({ value }) => JSON.parse(value).text);

test('outdated words of an earlier release are saved, or become a draft if they do not name their question', async () => {
  const id = await answer();
  const to = (await stored(id)).whatIfs[0].gap;
  await sendMove(id, { kind: 'next', to });
  expect(await send(id, 0, reply)).toMatchObject({ kind: 'stale' });
  expect(await draftsOf(id)).toEqual([text]);
  await send(id, 7, { kind: 'say', to, text });
  await send(id, 8, { kind: 'repair', text });
  expect(await stored(id)).toMatchObject({ replies: [{}, { to: { gap: to }, turn: { text } }], repairs: [{ text }] });
});

test('a text past the limit and an unusable paste that waited become drafts, once each', async () => {
  const id = await answer();
  const to = (await stored(id)).whatIfs[0].gap;
  for (const at of [1, 2, 3, 4, 5]) await sendMove(id, { kind: 'next', to }, { at });
  expect(await sendMove(id, { kind: 'paste', text: 'live' }, { waited: false })).toMatchObject({ kind: 'unusable' });
  const moves = [
    { kind: 'say', to, text: 'sixth' },
    { kind: 'paste', text: 'prose' },
  ];
  for (const move of [...moves, ...moves])
    expect(await sendMove(id, move, { id: move.text })).toMatchObject({ kind: 'kept-as-draft' });
  expect((await draftsOf(id)).sort()).toEqual(['prose', 'sixth']);
});

test('an answer, a reply and a repair are each read once, while the learner’s lock is free', {
  tags: 'slow',
}, async () => {
  const { id: userId } = await viewerOrGuest();
  const texts = watchGrader(() => transact(userId, async () => {}));
  const id = await answer();
  const repair = { kind: 'repair', text: `${text} Tickets are unique on flight and seat.` } as const;
  await play(id, [reply, ...picks.slice(1), repair]);
  expect(texts).toEqual([text, text, repair.text]);
  expect(JSON.parse((await row(id)).interview).repairs[0].hearing).toEqual(
    await readInPlace({ questionId, ...repair }),
  );
});
