// The start of an interview, on a real database.
// @module-tag slow
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { interviewSchema } from '#lib/node/data-file/interview.ts';
import { listAttempts } from '#lib/node/store/attempts.ts';
import { nothingHeard } from '#lib/practice/interview/moves.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { startInterview } from './interviews.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

test('an answer that was said aloud is saved once if it is sent twice, and fits a data file', async () => {
  const user = await site.newUser();
  const answer = { questionId: 'cron', text: '', seconds: 1, hearing: nothingHeard };
  for (const id of [randomUUID(), randomUUID()]) await startInterview(user, { ...answer, id }, Date.now());
  const stored = (await listAttempts(user)).map(({ interview }) => interviewSchema.parse(interview));
  expect(stored).toMatchObject([{ stage: 'follow-up', answer: { text: '' } }]);
});
