// @module-tag slow
// Which round an address goes on with on later days, and which answers belong to it. Runs on a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { questionsNamed } from '#lib/node/course/quiz/round.ts';
import { transact } from '#lib/node/store/database.ts';
import { type RoundAddress, toAddress, usualRound } from '#lib/quiz/address.ts';
import { roundDraftName } from '#lib/quiz/round-state.ts';
import { dayMs } from '#lib/time.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeDrafts } from '../sync/drafts.ts';
import { findBegun, savedAnswers } from './begun-round.ts';
import { storeAnswer } from './save-answer.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const since = Date.UTC(2024, 0, 10, 12);
const ask = ['redis-quiz-release', 'bathroom-key-quiz-1'];
const link: RoundAddress = { ...usualRound, seed: 1, of: ['redis'], ask };

const answer = (user: string, quizId: string, option: number, at: number): Promise<unknown> =>
  storeAnswer(user, { id: randomUUID(), quizId, given: [option], sureness: 0, since }, at);

function keep(user: string, value: unknown): Promise<unknown> {
  const draft = { name: roundDraftName, writer: 'link-redis', at: since, value: JSON.stringify(value) };
  return transact(user, (tx) => storeDrafts(tx, [draft]));
}

const sinceOf = async (user: string, asked: RoundAddress, daysLater: number): Promise<number | undefined> =>
  (await findBegun(user, asked, dayAt(since + daysLater * dayMs, 'UTC')))?.since;

test('a round goes on days later, and a link to a finished one starts again on the next day', async () => {
  const user = await site.newUser();
  await keep(user, { address: toAddress({ ...link, since }), drills: [] });
  await answer(user, ask[0], 0, since + 1);
  for (const asked of [link, usualRound, { ...usualRound, of: ['redis'] }])
    expect(await sinceOf(user, asked, 9)).toBe(since);
  expect(await sinceOf(user, { ...usualRound, of: ['fencing'] }, 0)).toBeUndefined();
  expect(await sinceOf(await site.newUser(), link, 0)).toBeUndefined();
  await answer(user, ask[1], 0, since + 2);
  expect(await sinceOf(user, link, 0)).toBe(since);
  expect(await sinceOf(user, link, 1)).toBeUndefined();
  expect(await sinceOf(user, usualRound, 0)).toBeUndefined();
});

test('a round keeps its first answer, also from a browser whose clock is behind', async () => {
  const user = await site.newUser();
  for (const option of [0, 1]) await answer(user, ask[0], option, since - 60_000);
  expect(await savedAnswers(user, questionsNamed(ask), since)).toMatchObject([{ quizId: ask[0], given: [0] }]);
});

test('a wrong second answer is not taken for the right first one, which would close a mistake', async () => {
  const user = await site.newUser();
  const { options } = questionsNamed(ask)[0].quiz;
  for (const correct of [true, false]) {
    const option = options.findIndex((one) => one.correct === correct);
    expect(await answer(user, ask[0], option, since + 1)).toEqual({ kind: 'saved', correct });
  }
});

test.each([7, { address: 'https://elsewhere.example', drills: [] }, { address: '/quiz?seed=x', drills: [] }])(
  'the damaged draft %j leads to a new round',
  async (value) => {
    const user = await site.newUser();
    await keep(user, value);
    expect(await sinceOf(user, usualRound, 0)).toBeUndefined();
  },
);
