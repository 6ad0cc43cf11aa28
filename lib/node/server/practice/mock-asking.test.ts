// Which facts count after the asking, with the real interviewer and grader.
import { expect, test } from 'vitest';
import { linesOf } from '#lib/node/course/practice/clarifying.ts';
import { hearAnswer } from '#lib/node/course/practice/grader.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { topics } from '#lib/practice/interview/mock.ts';
import { factsAfter, isCredited } from '#lib/practice/mock/facts.ts';
import { allCases, replayAsking } from './mocks.ts';

const caseOf = (setting: string, id: string) =>
  allCases.find(({ stored, questionId }) => stored.setting === setting && questionId === id);
const rebuild = caseOf('rebuild', 'redis-lock');
const ask = (...said) =>
  replayAsking(
    rebuild,
    said.map((one) => (typeof one === 'string' ? { text: one } : one)),
  );
const credited = (facts): string =>
  facts
    .filter(isCredited)
    .map(({ topic }) => topic)
    .join(' ');
const cost = { hint: 'harm' };
const load = { hint: 'load' };
const problem = 'What exactly is the problem?';

test('a question that gets no new fact is asked back', { tags: 'slow' }, async () => {
  const exchanges = await ask(problem, problem, 'What is the budget?', 'Which lock should I use?', 'is it flurble?');
  for (const { reply } of exchanges.slice(1)) expect(reply).toMatch(/\?$/);
});

test('however a fair question is heard, saying what it meant credits its fact', { tags: 'slow' }, async () => {
  const lost = [];
  for (const line of linesOf('held-out')) {
    const [, topic, text] = /^(.*?): (.*)/.exec(line);
    if (!topics.includes(topic)) continue;
    if (!credited(factsAfter(rebuild, await ask(problem, text, { hint: topic }), [])).includes(topic)) lost.push(text);
  }
  expect(lost).toEqual([]);
});

test('with every fact given, the interviewer asks for the design', async () => {
  const exchanges = await ask(...topics.map((hint) => ({ hint })), problem);
  expect(exchanges.at(-1).reply).toMatch(/What is your design\?$/);
});

test.each([
  ['a pick after a wrong fact', [problem, cost], 'what harm'],
  ['a typed topic after the interviewer asked back', [problem, problem, 'the cost'], 'what harm'],
  ['a typed topic after an answer', [problem, 'the cost'], 'what'],
  ['two picks for one question', ['What is the budget?', cost, load], 'harm'],
  ['a hint that is then typed', ['Nice weather today.', cost, 'What does a duplicate cost?'], ''],
  [
    'too many questions at once',
    ['What goes wrong, how long does it take, which database, and what can fail?'],
    'what duration store failures',
  ],
])('after %s, only what was asked counts', async (_, said, expected) => {
  expect(credited(factsAfter(rebuild, await ask(...said), []))).toBe(expected);
});

test('a picked topic rests on the learner’s word about their question', async () => {
  const facts = factsAfter(rebuild, await ask('What is the budget?', cost), []);
  expect(facts.flatMap(({ claimed }) => claimed ?? [])).toEqual([{ source: 'question', text: 'What is the budget?' }]);
});

const harmless = 'The lock only saves work. If a pause lets two workers render, that is harmless.';

test.each([
  [harmless, 'harm', rebuild],
  [harmless, '', caseOf('twice', 'long-job')],
  ['A double render must never happen, so I take a Redis lock.', '', rebuild],
  ['I take a Redis lock. The job takes five minutes, so I renew the lease.', 'duration', rebuild],
  ['I take a Redis lock. The job takes two seconds, so I renew the lease.', '', rebuild],
  ['I take a Redis lock with a TTL of five minutes.', '', rebuild],
])('the design “%s” states: %s', (text, expected, hidden) => {
  expect(credited(factsAfter(hidden, [], hearAnswer(hidden.questionId, text).claims))).toBe(expected);
});

test('an idea that states a fact is one that the question’s rubric listens for', () => {
  for (const { questionId, statedBy = {} } of allCases)
    expect(
      rubricOf(questionId).points.map(({ idea }) => idea),
      questionId,
    ).toEqual(expect.arrayContaining(Object.values(statedBy)));
});
