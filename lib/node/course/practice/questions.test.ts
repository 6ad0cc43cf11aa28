// The practice questions: strict front matter, model answers that can be said, and references that exist.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sourceByKey } from '#content/sources.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { elements, parse, plainText, splitFrontMatter } from '../mdx/mdx.ts';
import { render } from '../mdx/render.ts';
import { allQuestions, questionById, readQuestion } from './questions.ts';
import { readWholeAnswers, wholeAnswersSchema } from './whole-answers.ts';

const questions = allQuestions();
const lessons = existsSync('content/lessons')
  ? readdirSync('content/lessons').map((name) => name.replace(/^\d{3}-|\.mdx$/g, ''))
  : [];

test('the six use cases and the choice of a lock come first, and no two questions share a rank', () => {
  expect(questions.slice(0, 7).map(({ id }) => id)).toEqual([
    'booking',
    'payments',
    'leader',
    'cron',
    'rate-limit',
    'which-lock',
    'file',
  ]);
  expect(new Set(questions.map(({ rank }) => rank)).size).toBe(questions.length);
});

describe.each(questions.map((question) => [question.id, question] as const))('%s', (_, question) => {
  test('says why the weak answer fails', async () => {
    const headings = (parse(question.body).children ?? []).filter(({ type }) => type === 'heading');
    expect(headings.map(plainText)).toEqual(['The weak answer, and why it fails']);
    expect(elements(parse(question.body), 'Cite')).toEqual([]);
    await expect(render(question.body)).resolves.toBeTypeOf('function');
  });

  test('cites known sources and links lessons that exist', () => {
    expect(question.cites.filter((key) => sourceByKey(key) === undefined)).toEqual([]);
    expect(question.lessons.filter((slug) => !lessons.includes(slug))).toEqual([]);
  });
});

test('an unknown id gives no question', () => {
  expect(questionById('nope')).toBeUndefined();
});

test('a misspelt field is refused with the name of the file', () => {
  expect(() => readQuestion('x.mdx', '---\ntitle: X\nabuot: booking\n---\n')).toThrow(/^x\.mdx: .*abuot/);
});

describe('a damaged whole answer', () => {
  const file = readFileSync('content/questions/redis-lock.mdx', 'utf8');

  test.each([
    ['(safe-release=one-step)', '(safe-release=two-calls)', 'a right way'],
    ['(safe-release=one-step)', '(safe-release=one-step', 'not closed'],
    ['(ttl=30)', '(ttl)', 'needs an id'],
    ['form: To release it, I [do what].', '', 'needs a cue'],
    ['heartbeat: A third', 'heartbeet: A third', 'needs a reason'],
    ['two-calls:', 'watch:', 'is a right way'],
  ])('with %s changed to %s is refused', (from, to, reason) => {
    expect(() => readQuestion('redis-lock.mdx', file.replace(from, to))).toThrow(
      new RegExp(`^redis-lock.mdx: .*${reason}`),
    );
  });

  test('is read without a stray mark, or refused with a reason', async () => {
    const { answers, cues, why, wrong } = wholeAnswersSchema.loose().parse(splitFrontMatter(file).data);
    const { text } = answers[0];
    const property = fc.property(fc.nat(text.length), fc.nat(9), fc.constantFrom(...'[]()= \n'), (at, cut, sign) => {
      const damaged = { ...answers[0], text: text.slice(0, at) + sign + text.slice(at + cut) };
      try {
        return !/[[\]]/.test(
          textOfAnswer(readWholeAnswers('x', questionById('redis-lock'), { answers: [damaged], cues, why, wrong })[0]),
        );
      } catch (error) {
        return error.cause.name === 'Error';
      }
    });
    await fc.assert(property, { seed: 75, numRuns: 300 });
  });
});
