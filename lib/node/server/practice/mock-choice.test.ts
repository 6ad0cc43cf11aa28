// The mocks of a simulated learner who follows the real plan. Their history is stored in a real database.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { live } from '#lib/node/course/learner.fixture.ts';
import { turnOf } from '#lib/node/course/practice/grader.fixture.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { beginInterview } from '#lib/practice/interview/begin.ts';
import { maxCommonRank } from '#lib/practice/mock/choose.ts';
import { countedPoints } from '#lib/practice/verdict/score.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeSettings } from '../plan/plan.ts';
import { untaughtPoints } from '../plan/taught.ts';
import { storeInterview } from '../practice/answers.fixture.ts';
import { storeAttempt } from './attempts.ts';
import { caseByKey, mockOf, nextMock } from './mocks.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test.each([14, 12])('the last of %i evenings has a mock on a common case, and the next ones are new', async (days) => {
  const level = 'senior';
  const userId = await site.newUser();
  const { evenings } = live({ days, minutes: 25, level, start: 365 });
  await storeSettings(userId, { interview: null, minutes: 25, level, zone: 'UTC', kept: [] }, evenings[0].progress.now);
  const answered = new Set<string>();
  async function answer(questionId: string): Promise<void> {
    answered.add(questionId);
    await storeAttempt(userId, { id: randomUUID(), questionId, level, choices: {}, seconds: 1 }, Date.now());
  }
  for (const { progress, plan } of evenings) {
    const chapters = plan.tonight.filter(({ kind }) => kind === 'lesson');
    const steps = JSON.stringify(chapters.map((step) => ({ ...step, outcome: 'done' })));
    await site.db.evening.create({
      data: { userId, date: progress.today.date, startedAt: new Date(progress.now), steps },
    });
    for (const step of plan.tonight) if (step.kind === 'answer') await answer(step.question);
  }
  expect(evenings.at(-1).plan.tonight.map(({ kind }) => kind)).toContain('mock');

  const untaught = await untaughtPoints(userId);
  const untaughtIn = (questionId: string) =>
    countedPoints(rubricOf(questionId), level).filter(({ id }) => untaught.get(questionId).includes(id));
  const first = caseByKey((await nextMock(userId)).key);
  expect(questionById(first.questionId).rank).toBeLessThanOrEqual(maxCommonRank);
  expect(untaughtIn(first.questionId)).toEqual([]);
  const turn = turnOf(first.questionId, 'One conditional update takes the row.');
  const mock = mockOf(first, [], { ...turn, id: '' });
  const interview = beginInterview(questionById(first.questionId), turn, level, { mock });
  await storeInterview(userId, first.questionId, Date.now(), interview);

  // These are what “Another mock” opens.
  for (const maxUntaught of [0, 1]) {
    const { questionId } = caseByKey((await nextMock(userId)).key);
    expect(answered).not.toContain(questionId);
    expect(untaughtIn(questionId).length).toBeLessThanOrEqual(maxUntaught);
    await answer(questionId);
  }
});
