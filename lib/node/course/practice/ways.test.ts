// The ways, tests and trap of every question, and what the conversation makes of real answers.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { faultsIn } from '#lib/practice/interview/findings.ts';
import { finish } from '#lib/practice/interview/interview.fixture.ts';
import { beginInterview } from '#lib/practice/interview/moves.ts';
import { verdictOf } from '#lib/practice/interview/verdict.ts';
import { hasAny } from '#lib/practice/ways/read-ways.ts';
import { turnOf } from './grader.fixture.ts';
import { allQuestions, questionById } from './questions.ts';
import { strongAnswer } from './strong-answer.ts';

const folder = new URL('checks/', import.meta.url);

/** Model-labelled answers that the model has not learnt from, in a file for each question. */
const answers = readdirSync(folder).flatMap((name) =>
  readFileSync(new URL(name, folder), 'utf8')
    .trim()
    .split('\n')
    .map((line) => ({ id: name.replace('.jsonl', ''), ...JSON.parse(line) })),
);

describe.each(allQuestions().map((question) => [question.id, question] as const))('%s', (id, question) => {
  const begin = (text: string) => beginInterview(question, turnOf(id, text), 'senior');

  test.each(question.points)('$id has a right way first, and usual wrong ones', ({ ways, needs }) => {
    expect(ways[0].flaw).toBeUndefined();
    expect(ways.filter(({ flaw }) => flaw).length).toBeGreaterThanOrEqual(2);
    expect(new Set(ways.map((way) => way.id)).size).toBe(ways.length);
    const patterns = [...needs, ...ways.flatMap(({ words, also, unless }) => [...words, ...also, ...unless])];
    expect(patterns.filter((pattern) => hasAny({ words: [] }, [pattern]))).toEqual([]);
  });

  test('each test asks one or two questions, and no negative one', () => {
    for (const point of question.points) {
      expect(point.test).toMatch(/^([^?]+\?){1,2}[^?]*$/);
      expect(point.test).not.toMatch(/If not|n’t/);
    }
  });

  test('the trap fits a senior’s design, with or without a lock', () => {
    const { level, onlyWith } = question.points.find((point) => point.id === question.trap.point);
    expect(level).not.toBe('staff');
    expect(onlyWith).toBeUndefined();
    expect(question.trap.ask).toMatch(/^What if/);
  });

  test('the strong answer earns nothing unchecked, and meets the bar once it is checked', () => {
    const begun = begin(strongAnswer(question).join('\n\n'));
    expect(verdictOf(question, begun).earned).toEqual([]);
    expect(verdictOf(question, finish(question, begun)).isMet).toBe(true);
  });

  test('three other right designs meet the bar without claiming a sentence', { tags: 'slow' }, () => {
    const lockless = Object.fromEntries(question.points.flatMap((one) => (one.onlyWith ? [[one.id, 'no-lock']] : [])));
    const passing = answers
      .filter((answer) => answer.id === id && answer.kind === 'other-design')
      .map(({ text }) => begin(text))
      .map((begun) => finish(question, begun, begun.answer.hearing.hasLock === false ? lockless : {}))
      .filter((finished) => verdictOf(question, finished).isMet);
    expect(passing.length).toBeGreaterThanOrEqual(3);
  });
});

test.each([
  ['other-design', 0, 0],
  ['wrong-detail', 0.65, 1],
])(
  'answers of the kind %s have a fault named at a rate from %d to %d',
  { tags: 'slow', timeout: 60_000 },
  (kind, min, max) => {
    const own = answers.filter((answer) => answer.kind === kind);
    const rate =
      own.filter(({ id, text }) => faultsIn(questionById(id), turnOf(id, text)).length > 0).length / own.length;
    expect(rate).toBeGreaterThanOrEqual(min);
    expect(rate).toBeLessThanOrEqual(max);
  },
);

test('a flawed condition is named with the row that it gets wrong', () => {
  const turn = turnOf('transfer', 'The debit is UPDATE accounts SET balance = balance - amount WHERE balance > 0.');
  expect(faultsIn(questionById('transfer'), turn)).toMatchObject([
    { point: 'guarded-debit', label: 'Ann has 1 and sends 100: your condition lets that through.' },
  ]);
});
