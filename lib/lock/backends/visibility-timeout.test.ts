// What is particular to a queue with a visibility timeout: a job runs at least once, so its effect must be idempotent.
import { expect, test } from 'vitest';
import { outcomesIn, sentBy, storyOf, verdictOf } from '../questions.fixture.ts';

const WORKERS = '--lock visibility-timeout --property no-double-effect';
const SLOW = '--hold 50 --recheck no';

test('one worker does the job, and the other finds the queue empty', () => {
  const story = storyOf(WORKERS);
  expect(sentBy('A', story)).toEqual(['ReceiveMessage, hide for 30', 'DeleteMessage A1']);
  expect(outcomesIn(story)).toEqual({ A: 'done', B: 'taken' });
  expect(verdictOf(WORKERS)).toBe('holds');
});

test.each(['--fault crash:1', SLOW])('with %s the job runs twice, unless its effect is idempotent', (trouble) => {
  expect(verdictOf(`${WORKERS} ${trouble}`)).toBe('violated: A and B both succeeded, but only one should.');
  expect(verdictOf(`${WORKERS} ${trouble} --fence compare`)).toBe('holds');
});

test('a heartbeat hides the job through slow work, but does not help after a crash', () => {
  expect(verdictOf(`${WORKERS} ${SLOW} --renew third`)).toBe('holds');
  expect(verdictOf(`${WORKERS} --fault crash:1 --renew third`)).toMatch(/^violated/);
});

test('a delete with an old receipt succeeds and deletes nothing', () => {
  const story = storyOf(`${WORKERS} ${SLOW} --clients 3 --stagger 35`);
  expect(story.failures).toEqual([]);
  expect(story.beliefs.map(({ who }) => who)).toEqual(['A', 'B', 'C']);
});

test('a late worker still does the job, and its delete counts if no other has received the message', () => {
  const story = storyOf(`${WORKERS} --hold 50 --stagger 60`);
  expect(sentBy('A', story)).toEqual(['ReceiveMessage, hide for 30', 'DeleteMessage A1']);
  expect(story.beliefs.map(({ who }) => who)).toEqual(['A']);
});
