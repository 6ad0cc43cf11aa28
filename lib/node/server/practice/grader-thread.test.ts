import { afterAll, expect, test } from 'vitest';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { strongAnswer } from '#lib/node/course/practice/strong-answer.ts';
import { graderThread } from './grader-thread.ts';
import { type GraderJob, runJob } from './grading.ts';

const thread = graderThread();
afterAll(() => thread.stop());

const question = questionById('transfer')!;
const jobs: GraderJob[] = [
  { name: 'answer', args: [question.id, strongAnswer(question).join(' ')] },
  { name: 'answer', args: ['no-such-question', ''] },
  { name: 'template', args: [question.id, question.model] },
  { name: 'check', args: [question.id, question.model] },
];

test('jobs that arrive together each get the result or error that they would get in place', async () => {
  const results = await Promise.allSettled(jobs.map(thread.run));
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled', 'fulfilled']);
  expect(results).toEqual(await Promise.allSettled(jobs.map(runJob)));
});

test('after the thread has ended, the next job starts another', async () => {
  await thread.start();
  await thread.stop();
  expect(await thread.run(jobs[0])).toEqual(await runJob(jobs[0]));
});
