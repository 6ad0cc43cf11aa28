// A round as a value: where it goes on, and its results.
import { expect, test } from 'vitest';
import { dontKnow, type Quiz, verdictWords } from './quiz.ts';
import {
  answersTo,
  byLesson,
  certaintyWords,
  isRight,
  missedOf,
  type RoundAnswer,
  type RoundQuestion,
} from './round-state.ts';

const option = (text: string, correct = false) => ({ text, correct, why: 'because' });
const quiz = (id: string, more: Partial<Quiz> = {}): Quiz => ({
  id,
  kind: 'single',
  question: `${id}?`,
  card: 'c',
  depth: 'mid',
  options: [option('yes', true), option('no')],
  ...more,
});
const question = (id: string, lesson: string, more: Partial<Quiz> = {}): RoundQuestion => ({
  quiz: quiz(id, more),
  lesson: { slug: lesson, title: lesson.toUpperCase() },
  paragraph: { href: `/lessons/${lesson}`, title: lesson.toUpperCase() },
  history: null,
});
const questions = [question('a', 'one'), question('b', 'two'), question('c', 'one')];
const answer = (correct: boolean, sureness: RoundAnswer['sureness'] = 2): RoundAnswer => ({
  quizId: 'a',
  sureness,
  correct,
});

test.each(['single', 'several', 'order', 'number', 'predict', 'trace', 'drill'] as const)(
  '“I don’t know” to the kind %s is a miss, and is not called wrong',
  (kind) => {
    const sum = kind === 'drill' ? { asked: [{ label: 'TTL', answer: 0 }], seed: 1 } : undefined;
    const asked = { ...question('a', 'one', { kind, answer: 0, sum }), history: { seed: 1, right: 0 } };
    expect(isRight(asked, dontKnow)).toBe(false);
    expect(verdictWords(asked.quiz, dontKnow, false)).toBe('You didn’t know. Here is the answer.');
  },
);

test('wrong answers are sorted by certainty, the most certain first', () => {
  const missed = missedOf(questions, [answer(false, 1), answer(false, 3), answer(true, 3)]);
  expect(missed.map((one) => one.question.quiz.id)).toEqual(['b', 'a']);
});

test('results are sorted by lesson, the weakest first', () => {
  expect(byLesson(questions, [answer(true), answer(false), answer(true)])).toEqual([
    { slug: 'two', title: 'TWO', right: 0, asked: 1 },
    { slug: 'one', title: 'ONE', right: 2, asked: 2 },
  ]);
});

test.each([
  [[answer(true, 3), answer(true, 3)], 'You were certain twice, and right each time.'],
  [[answer(false, 3), answer(true, 3), answer(true, 3)], 'You were certain 3 times, and wrong once.'],
  [[answer(false, 3)], 'You were certain once, and that answer was wrong.'],
  [[answer(true, 3)], 'You were certain once, and that answer was right.'],
  [
    [answer(true, 1), answer(true, 1), answer(false, 1)],
    'You guessed 3 times and were right twice. You know more than you think.',
  ],
  [[answer(false, 1), answer(true, 2)], 'You marked no answer as certain in this round.'],
  [[answer(false, 0), answer(true, 0)], ''],
])('certainty is told truly (%#)', (answers, words) => {
  expect(certaintyWords(answers)).toBe(words);
});

test('a round goes on at its first question without an answer, and first answers count', () => {
  const [b, c] = ['b', 'c'].map((quizId) => ({ ...answer(true), quizId }));
  expect(answersTo(questions, [c, answer(false), answer(true)])).toEqual([answer(false)]);
  expect(answersTo(questions, [c, answer(false), b])).toEqual([answer(false), b, c]);
});

test('an answer to a history is right if it selects what the engine found', () => {
  const history = {
    right: 1,
    options: [{ text: 'Safe' }, { text: 'Not safe' }],
    seed: 5,
  } as unknown as RoundQuestion['history'];
  const asked = { ...question('h', 'one', { kind: 'trace', options: [] }), history };
  expect(isRight(asked, [5, 1])).toBe(true);
  expect(isRight(asked, [5, 0])).toBe(false);
});
