// The interviewer's hearing of clarifying questions. The wordings and their topics are model-labelled.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { topics } from '#lib/practice/interview/mock.ts';
import { maxQuestion } from '#lib/practice/mock/asking.ts';
import { hearQuestion } from '#lib/practice/mock/hear-question.ts';
import { learnTopics } from '#lib/practice/mock/topic-model.ts';
import { topicWords } from '#lib/practice/mock/wording.ts';
import { hearInquiry, labelledQuestions, linesOf } from './clarifying.ts';

const hear = (text: string) => hearInquiry({ text });

const heldOut = linesOf('held-out').map((line) => {
  const [, labels, text] = /^(.*?): (.*)/.exec(line);
  return { text, asked: topics.filter((topic) => labels.split(' ').includes(topic)) };
});

test('of questions that it has not learnt, 85 % get the right facts and at most 5 % a wrong one', () => {
  const learnt = labelledQuestions().map(({ text }) => text.toLowerCase());
  expect(heldOut.filter(({ text }) => learnt.includes(text.toLowerCase()))).toEqual([]);
  const heard = heldOut.map(({ text, asked }) => ({ asked, got: hear(text).topics }));
  const wrong = heard.filter(({ asked, got }) => got.some((topic) => !asked.includes(topic)));
  const right = heard.filter((one) => !wrong.includes(one) && one.got.length === one.asked.length);
  expect(heard.length).toBeGreaterThanOrEqual(100);
  expect(right.length / heard.length).toBeGreaterThanOrEqual(0.85);
  expect(wrong.length / heard.length).toBeLessThanOrEqual(0.05);
});

test('a question between two topics gets no fact, and both are offered', () => {
  const model = learnTopics(
    ['load', 'store'].map((label) => ({ text: 'How big is it?', label })),
    [],
  );
  const { kind, topics: asked, guesses } = hearQuestion(model, 'How big is it?');
  expect([kind, asked, guesses.toSorted()]).toEqual(['unsure', [], ['load', 'store']]);
});

test.each(topics)('the offered question about %s is understood when typed', (topic) => {
  expect(hear(topicWords[topic].question)).toMatchObject({ kind: 'asked', topics: [topic] });
});

test.each([
  ['What are we protecting, and how long does it take?', 'asked', 'what duration'],
  ['how long does it take what happens if it runs twice do we have a database', 'asked', 'duration harm store'],
  ['What about load and regions?', 'asked', 'load regions'],
  ['I would use Redis. How long does the job take?', 'asked', 'duration'],
  ['If a worker runs it twice, how bad is that?', 'asked', 'harm'],
  ['Peak traffic?', 'asked', 'load'],
  ['regions. load.', 'bare', 'regions load'],
  [
    'What goes wrong, how bad is it, how long does it take, which database, how many regions, and what can fail?',
    'crowded',
    'what',
  ],
  ['What is your budget for this?', 'open', ''],
  ['', 'none', ''],
  ['???', 'none', ''],
  ['I would take a Redis lock with a TTL of a minute.', 'none', ''],
  ['Which lock should I use?', 'none', ''],
])('“%s” is %s: %s', (text, kind, asked) => {
  expect([hear(text).kind, hear(text).topics.join(' ')]).toEqual([kind, asked]);
});

test('no text reveals more than three facts, or one twice', async () => {
  const questions = fc
    .shuffledSubarray(topics.map((topic) => topicWords[topic].question))
    .map((some) => some.join(' '));
  await fc.assert(
    fc.property(fc.oneof(questions, fc.string({ unit: 'binary', maxLength: maxQuestion })), (text) => {
      const asked = hear(text).topics;
      return asked.length <= 3 && new Set(asked).size === asked.length;
    }),
  );
});
