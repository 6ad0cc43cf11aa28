// The mocks of a simulated learner who follows the real plan.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { listScores } from '#lib/node/store/attempts.ts';
import { maxCommonRank } from '#lib/practice/mock/choose.ts';
import { countedPoints } from '#lib/practice/verdict/score.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { followPlan } from '../plan/learner/life.fixture.ts';
import { stepsOf } from '../plan/learner/promise.fixture.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { storeAttempt } from './attempts.ts';
import { caseByKey, nextMock } from './mocks.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test.each([14, 12])('the last of %i evenings has a mock on a common case, and the next ones are new', async (days) => {
  const level = 'senior';
  const lived = await followPlan({ days, minutes: 25, level });
  const { userId } = lived;
  const answered = new Set(stepsOf(lived).flatMap(({ question }) => question ?? []));
  const mocks = (await listScores(userId)).filter(({ isMock }) => isMock);
  expect(lived.evenings.at(-1).steps.map(({ kind }) => kind)).toContain('mock');

  const untaught = await untaughtPoints(userId);
  const untaughtIn = (questionId: string) =>
    countedPoints(rubricOf(questionId), level).filter(({ id }) => untaught.get(questionId).includes(id));
  const [{ questionId: first }] = mocks;
  expect(questionById(first).rank).toBeLessThanOrEqual(maxCommonRank);
  expect(untaughtIn(first)).toEqual([]);

  // These are what “Another mock” opens.
  for (const maxUntaught of [0, 1]) {
    const { questionId } = caseByKey((await nextMock(userId)).key);
    expect(answered).not.toContain(questionId);
    expect(untaughtIn(questionId).length).toBeLessThanOrEqual(maxUntaught);
    answered.add(questionId);
    await storeAttempt(userId, { id: randomUUID(), questionId, level, choices: {}, seconds: 1 }, Date.now());
  }
});
