// @module-tag slow
// Which round an address goes on with, and which answers belong to it. Runs on a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { questionsNamed } from '#lib/node/course/quiz/round.ts';
import { transact } from '#lib/node/store/database.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { type RoundAddress, toAddress, usualRound } from '#lib/quiz/address.ts';
import { roundDraftName } from '#lib/sync/round-draft.ts';
import { mergeGuest } from '../account/merge-guest.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { fileOf, importHere } from '../merge/merge.fixture.ts';
import { storeDrafts } from '../sync/drafts.ts';
import { findBegun, savedAnswers, unfinishedQuiz } from './begun-round.ts';
import { storeAnswer } from './save-answer.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const at = Date.UTC(2024, 0, 10, 12);
const id = 'first';
const ask = ['redis-quiz-release', 'bathroom-key-quiz-1'];
const link: RoundAddress = { ...usualRound, seed: 1, of: ['redis'], ask };

function answer(user: string, quizId: string, isRight: boolean, round?: string): Promise<unknown> {
  const option = questionsNamed([quizId])[0].quiz.options.findIndex(({ correct }) => correct === isRight);
  return storeAnswer(user, { id: randomUUID(), quizId, given: [option], sureness: 0, round }, at);
}

async function userWith(value: unknown = { address: href, drills: [] }): Promise<string> {
  const user = await site.newUser();
  await transact(user, (tx) =>
    storeDrafts(tx, [{ name: roundDraftName, writer: id, at, value: JSON.stringify(value) }]),
  );
  return user;
}

const href = toAddress({ ...link, id });
const begunAt = async (user: string, asked: RoundAddress) => (await findBegun(user, asked))?.href;
const answersOf = (user: string) => savedAnswers(user, questionsNamed(ask), id);

test('Quiz, its chapter’s quiz and its link go on with a round until it is finished', async () => {
  const user = await userWith();
  const ways = [link, usualRound, { ...usualRound, of: ['redis'] }];
  await answer(user, ask[0], true, id);
  for (const asked of ways) expect(await begunAt(user, asked)).toBe(href);
  expect(await begunAt(user, { ...usualRound, of: ['fencing'] })).toBeUndefined();
  await answer(user, ask[1], true, id);
  for (const asked of ways) expect(await begunAt(user, asked)).toBeUndefined();
});

test('home is told how far the unfinished round has got', async () => {
  const user = await userWith();
  await answer(user, ask[0], true, id);
  expect(await unfinishedQuiz(user)).toEqual({
    href,
    title: 'Redis locks and leases',
    answered: 1,
    total: 2,
    at,
  });
});

test('a round has no answer from a lesson, from another round, or from the friend who shared its link', async () => {
  const user = await userWith();
  await answer(user, ask[0], true);
  await answer(user, ask[0], true, 'second');
  await answer(await userWith(), ask[0], true, id);
  expect(await answersOf(user)).toEqual([]);
});

test('a round goes on after a sign-in, and on another site', async () => {
  const guest = await userWith();
  const account = await site.newUser();
  const moved = await site.newUser();
  await answer(guest, ask[0], true, id);
  await importHere(moved, await fileOf(guest));
  await mergeGuest(guest, account);
  for (const user of [account, moved]) {
    expect([await begunAt(user, usualRound), await answersOf(user)]).toMatchObject([href, [{ quizId: ask[0] }]]);
  }
});

test.each([
  [true, true],
  [true, false],
  [false, true],
  [false, false],
])('of two answers in a round, right: %s and %s, one stays, and it is right only if both are', async (...both) => {
  const user = await userWith();
  for (const correct of both) expect(await answer(user, ask[0], correct, id)).toEqual({ kind: 'saved', correct });
  expect(await listQuizAnswers(user)).toMatchObject([{ correct: both.every(Boolean) }]);
});

test.each([7, { address: 'https://elsewhere.example', drills: [7] }, { address: '/quiz?seed=x', drills: null }])(
  'the damaged draft %j leads to a new round',
  async (value) => {
    const user = await userWith(value);
    expect([await begunAt(user, usualRound), await answersOf(user)]).toEqual([undefined, []]);
  },
);
