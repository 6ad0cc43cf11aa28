// Everything that the cheat sheet can list as a mistake makes sense there, far from its question.
// @module-tag slow
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import type { Card } from '#lib/cards/card.ts';
import { guidOfMiss, type Miss } from '#lib/cards/miss.ts';
import { allCards, retiredCards } from '../cards.ts';
import { quizzes } from '../course.fixture.ts';
import { allPointCards } from '../practice/point-cards.ts';
import { allQuestions } from '../practice/questions.ts';
import { allRetired } from '../retired.ts';
import { missesWithOptions, missesWithoutOptions } from './all-misses.ts';
import { questionCardOf } from './question-cards.ts';
import { statementOfMissed } from './statement.ts';

const own = (question: string, answer: string, more = {}): Card =>
  ({ id: 'own_a-0', kind: 'question', question, answer, own: { gap: 0 }, ...more }) as Card;
const writtenFor = (miss: Miss): Card =>
  own('Which statements hold? Choose all that apply.\n\n- One\n- Two', 'Two.', { siblingKey: guidOfMiss(miss) });

const retiredIds = new Set(allRetired().map(({ id }) => id));
const isRetired = ({ kind, id }: Miss): boolean =>
  kind === 'quiz' && retiredIds.has(id) && !quizzes.some((quiz) => quiz.id === id);
const attacks = allQuestions().flatMap(({ id: of }) =>
  targetOf(of).threats.map((id): Miss => ({ kind: 'attack', id, of })),
);

const leansOnItsQuestion =
  /^(?:Yes|No|Neither|Both|Otherwise|Because|It|Its|They|This|That|These|Those|He|She)\b[.,]?(?! (?:lock|job) )/;
const leansOnItsStory = /\b(?:Ann|Ana|Ben|Bob|14A)\b|\b[BC]\b|(?<=[a-z,] )A\b|\bA’s/;
const leansOnOptions = /Choose all|Which statements?|of the following|____|undefined/;

test('each card, question, prediction, point, puzzle and drill has a statement that makes sense alone', () => {
  const misses = [...missesWithOptions().filter((miss) => !isRetired(miss)), ...missesWithoutOptions, ...attacks];
  const cards = [
    ...allCards(),
    ...allPointCards(),
    ...misses.flatMap((miss) => [questionCardOf(miss) ?? [], writtenFor(miss)].flat()),
  ];
  const faulty = cards.filter((card) => {
    const text = statementOfMissed(card) ?? '';
    const faults = [/\?/, leansOnItsQuestion, leansOnItsStory, leansOnOptions];
    return !/^[A-Z`].{20,180}\.$/.test(text) || faults.some((fault) => fault.test(text));
  });
  expect(faulty.map((card) => `${card.siblingKey ?? card.id}: ${statementOfMissed(card)}`)).toEqual([]);
});

test('what has left the course keeps its question before its answer, with no options and no gap', () => {
  const cards = [...retiredCards(), ...missesWithOptions().filter(isRetired).map(questionCardOf)];
  const texts = cards.map((card) => statementOfMissed(card));
  expect(texts.filter((text) => leansOnOptions.test(text) || text.endsWith('?'))).toEqual([]);
});

test('an own card gives its question and answer, and its gaps are filled in', () => {
  expect(statementOfMissed(own('Who **checks**?', 'The store.'))).toBe('Who checks? The store.');
  expect(statementOfMissed(own('A token {{c1::rises}}.', '', { own: { gap: 1 } }))).toBe('A token rises.');
});

test('a card that was written for a question that is gone has no statement', () => {
  expect(statementOfMissed(writtenFor({ kind: 'quiz', id: 'gone' }))).toBeUndefined();
});
