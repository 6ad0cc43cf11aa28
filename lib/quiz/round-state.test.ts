// A round as a value: its results, and what it accepts from the browser's storage.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { dontKnow, type Quiz, verdictWords } from './quiz.ts';
import {
  byLesson,
  certaintyWords,
  emptyRound,
  fromStore,
  isRight,
  missedOf,
  questionIndexOf,
  type RoundAnswer,
  type RoundQuestion,
  toStore,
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
  id: 'x',
  given: [correct ? 0 : 1],
  sureness,
  correct,
  late: false,
  kept: false,
});
const of = (...answers: readonly RoundAnswer[]) => ({ answers, explaining: false });

test.each(['single', 'several', 'order', 'number', 'predict', 'trace', 'drill'] as const)(
  '“I don’t know” to the kind %s is a miss, also after a reload, and is not called wrong',
  (kind) => {
    const sum = kind === 'drill' ? { asked: [{ label: 'TTL', answer: 0 }], seed: 1 } : undefined;
    const asked = { ...question('a', 'one', { kind, answer: 0, sum }), history: { seed: 1, right: 0 } };
    const passed = { ...answer(false, 0), given: dontKnow };
    expect(isRight(asked, dontKnow)).toBe(false);
    expect(fromStore([asked], toStore([asked], of(passed)))).toEqual(of(passed));
    expect(verdictWords(asked.quiz, dontKnow, false)).toBe('You didn’t know. Here is the answer.');
  },
);

test('wrong answers are sorted by certainty, the most certain first', () => {
  const missed = missedOf(questions, of(answer(false, 1), answer(false, 3), answer(true, 3)));
  expect(missed.map((one) => one.question.quiz.id)).toEqual(['b', 'a']);
});

test('results are sorted by lesson, the weakest first', () => {
  expect(byLesson(questions, of(answer(true), answer(false), answer(true)))).toEqual([
    { slug: 'two', title: 'TWO', right: 0, asked: 1 },
    { slug: 'one', title: 'ONE', right: 2, asked: 2 },
  ]);
});

test('a new round that drew the same questions starts empty, and one stored without a seed goes on', () => {
  const state = of(answer(true));
  expect(fromStore(questions, toStore(questions, state, 1), 2)).toBe(emptyRound);
  for (const seed of [2, undefined]) expect(fromStore(questions, toStore(questions, state, seed), 2)).toEqual(state);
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
  expect(certaintyWords(of(...answers))).toBe(words);
});

test('the current question is the one being explained, or the next', () => {
  expect(questionIndexOf(emptyRound)).toBe(0);
  expect(questionIndexOf({ answers: [answer(true)], explaining: true })).toBe(0);
  expect(questionIndexOf({ answers: [answer(true)], explaining: false })).toBe(1);
});

describe('the stored answers', () => {
  test('are restored and judged again', () => {
    fc.assert(
      fc.property(fc.array(fc.boolean(), { maxLength: 3 }), fc.boolean(), (rights, explaining) => {
        const answers = rights.map((right) => answer(right));
        const state = { answers, explaining: explaining && answers.length > 0 };
        expect(fromStore(questions, toStore(questions, state))).toEqual(state);
        const forged = toStore(questions, { ...state, answers: answers.map((one) => ({ ...one, correct: true })) });
        expect(fromStore(questions, forged)).toEqual(state);
      }),
    );
  });

  test('are dropped if the round now has other questions, or if they cannot be read', () => {
    const kept = toStore(questions, of(answer(true)));
    expect(fromStore(questions.slice(1), kept)).toEqual(emptyRound);
    for (const text of [
      null,
      '',
      '{}',
      '[]',
      'null',
      kept.replace('[0]', '[9]'),
      kept.replace('"sureness":2', '"sureness":9'),
    ]) {
      expect(fromStore(questions, text)).toEqual(emptyRound);
    }
    fc.assert(
      fc.property(fc.json(), (text) => {
        expect(fromStore(questions, text)).toEqual(emptyRound);
      }),
    );
  });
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
