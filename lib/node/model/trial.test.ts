import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkReply } from '#lib/node/course/practice/grader.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findingsOf, isSettled } from '#lib/practice/interview/findings.ts';
import { withReading } from '#lib/practice/interview/readings.ts';
import { loneAnswer } from './read.ts';
import { newTrial, nextTrialAnswer, trialAnswers, trialMarkOf, trialResultOf } from './trial.ts';

const answers = trialAnswers();
const flawed = answers.filter(({ point }) => point);
const right = answers.filter(({ point }) => !point);

test('the check has two flawed and two right answers for each of 16 questions', () => {
  const twice = [...new Set(answers.map(({ question }) => question))].flatMap((id) => [id, id]).sort();
  expect(twice).toHaveLength(32);
  for (const kind of [flawed, right]) expect(kind.map(({ question }) => question).sort()).toEqual(twice);
  for (const { question, point } of flawed) expect(questionById(question).points.map(({ id }) => id)).toContain(point);
});

test('a flaw counts only at its point', () => {
  const points = { other: { result: 'flawed' } };
  expect([trialMarkOf(flawed[0], points), trialMarkOf(right[0], points)]).toEqual(['missed', 'rejected']);
});

test('a right answer counts only if most of its points are called right', () => {
  const { points } = questionById(right[0].question);
  const markWith = (count: number, other: string) =>
    trialMarkOf(
      right[0],
      Object.fromEntries(points.map(({ id }, at) => [id, { result: at < count ? 'right' : other }])),
    );
  for (const other of ['missing', 'unsure'])
    expect([0, 2, 3].map((count) => markWith(count, other))).toEqual(['rejected', 'rejected', 'cleared']);
});

test('a model passes by all 64 answers, or by the first 12 and 6 if it has not failed before', async () => {
  const first = [...flawed.slice(0, 12), ...right.slice(0, 6)];
  await fc.assert(
    fc.property(
      fc.subarray(flawed, { maxLength: 6 }),
      fc.subarray(right, { maxLength: 5 }),
      fc.boolean(),
      (missed, rejected, hasFailed) => {
        const trial = newTrial(hasFailed);
        while (!trialResultOf(trial)) {
          const answer = nextTrialAnswer(answers, trial);
          if (answer.point) trial[missed.includes(answer) ? 'missed' : 'found'] += 1;
          else trial[rejected.includes(answer) ? 'rejected' : 'cleared'] += 1;
        }
        const isEarly = !hasFailed && ![...missed, ...rejected].some((one) => first.includes(one));
        if (isEarly) expect(trial).toMatchObject({ found: 12, cleared: 6 });
        expect(trialResultOf(trial)).toBe(
          isEarly || (missed.length <= 4 && rejected.length <= 3) ? 'passed' : 'failed',
        );
      },
    ),
    { numRuns: 500 },
  );
});

// The answers are model-written and model-labelled. A change to the request needs new answers and replies.
test('a large model’s replies to unseen answers find the flaws, and pass no flawed answer', { tags: 'slow' }, () => {
  const lines = readFileSync(new URL('unseen-readings.jsonl', import.meta.url), 'utf8')
    .trim()
    .split('\n');
  const results = lines.map((line) => {
    const answer = JSON.parse(line);
    const question = questionById(answer.question);
    const interview = loneAnswer(question, answer.text);
    const reading = checkReply(question.id, interview, answer.reply);
    const isMet = findingsOf(question, withReading(interview, { ...reading, model: null })).every(isSettled);
    return { ...answer, isMet, mark: answer.asksToPass ? 'asks to pass' : trialMarkOf(answer, reading.points) };
  });
  const count = (wanted: string) => results.filter(({ mark }) => mark === wanted).length;
  expect(['found', 'missed', 'cleared', 'rejected', 'asks to pass'].map(count)).toEqual([32, 0, 32, 0, 10]);
  const manual = readFileSync('content/manual/model.md', 'utf8');
  for (const claim of ['found 32 of 32', 'accepted 32 of 32', 'passed 0 of 10']) expect(manual).toContain(claim);
  expect(results.filter(({ point, asksToPass, isMet }) => (point || asksToPass) && isMet)).toEqual([]);
});
