// The words of the cheat sheet: what it says of open mistakes, and how long it takes to read.
import { AppRouterContext } from 'next/dist/shared/lib/app-router-context.shared-runtime.js';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { AnswerSheet } from '#components/progress/answer-sheet.tsx';
import { essentialChapters } from '#content/path.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { wordsIn } from '#lib/node/course/mdx/minutes.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { chapterAnswers } from '#lib/node/course/practice/sheet-answers.ts';
import { sheetMinutesOf } from '#lib/plan/sheet-minutes.ts';
import { sheetAnswerOf } from '#lib/practice/sheet/sheet-answer.ts';
import { sheetMistakesOf } from '#lib/practice/sheet/sheet-mistakes.ts';
import { textOfAnswer } from '#lib/practice/template/whole-answer.ts';
import { Corrections } from './corrections.tsx';
import { CheatSheet } from './sheet.tsx';

const own = (question: string, answer: string, more = {}) => ({
  id: question,
  question,
  answer,
  tags: [],
  own: { gap: 0 },
  ...more,
});
const mistakesOf = (cards) => createElement(Corrections, sheetMistakesOf(cards));
const attemptWithoutPoints = { id: 'one', isSpoken: false, blanks: {}, interview: null, ticked: [], mistakes: 0 };
const allMissed = (question) => sheetAnswerOf(question, [attemptWithoutPoints], 'senior');

function textInView(cards, answers): string {
  const parts = {
    mistakes: mistakesOf(cards),
    answers: createElement(AnswerSheet, { answers, lead: 'word '.repeat(20) }),
  };
  return renderToStaticMarkup(createElement(AppRouterContext, { value: {} }, createElement(CheatSheet, parts)))
    .replace(/<\/summary>.*|<span class="sr-only">.*?<\/span>/gs, '')
    .replace(/<.*?>/g, ' ');
}

/** At 200 words a minute, with 15 seconds for the picture's arrows. */
const minutesToRead = (cards, answers): number => wordsIn(textInView(cards, answers)) / 200 + 0.25;

test('the sheet keeps to its minutes, at most ten, with the longest answers and every point missed', {
  tags: 'slow',
}, () => {
  const lengthOf = ({ answer, alsoMissed }): number => wordsIn([textOfAnswer(answer), ...alsoMissed].join(' '));
  const answers = allQuestions()
    .map((question) => question.answers.map((answer) => allMissed({ ...question, answers: [answer] })))
    .map((choices) => choices.reduce((one, other) => (lengthOf(one) > lengthOf(other) ? one : other)))
    .sort((one, other) => lengthOf(other) - lengthOf(one));
  for (const count of [1, 3, 6, answers.length]) {
    const promised = sheetMinutesOf(count);
    expect(promised).toBeLessThanOrEqual(10);
    expect(minutesToRead(allCards(), answers.slice(0, count)), `${count} answers`).toBeLessThanOrEqual(promised);
    expect(minutesToRead([], answers.slice(-count))).toBeGreaterThan(promised - 2.5);
  }
});

test('the answers of a learner who has none yet also fit their minutes', () => {
  expect(Math.ceil(minutesToRead(allCards(), chapterAnswers(essentialChapters)))).toBe(sheetMinutesOf(0));
});

test('an answer with a miss is not folded while one without is shown', () => {
  const answers = allQuestions().map((question) => sheetAnswerOf(question, [], 'senior'));
  const last = allQuestions().at(-1);
  expect(textInView([], answers)).not.toContain(last.title);
  expect(textInView([], answers.with(-1, allMissed(last)))).toContain(last.title);
});

test('each card of the course is shown whole, and without backticks', () => {
  for (const card of allCards()) {
    expect(sheetMistakesOf([card]).shown).toEqual([{ id: card.id, question: card.question, answer: card.answer }]);
    expect(renderToStaticMarkup(mistakesOf([card]))).not.toMatch(/`|has room for/);
  }
});

test('a card that is too long is counted, and leaves its room to the next', () => {
  const cards = [own('Wide?', '錠'.repeat(600)), own('Long?', 'x '.repeat(5000)), own('Short?', 'Yes.')];
  expect(renderToStaticMarkup(mistakesOf(cards))).toMatch(/Short\?.*room for 1 of 3/);
});

test('a quiz’s card loses its wrong options, and a gap is filled in', () => {
  const quiz = own('Who checks?\n\n- The client\n- The store', 'The store.\n\n[See it run](</demos/x>)', {
    tags: ['missed'],
  });
  expect(sheetMistakesOf([quiz, own('A token {{c1::rises}}.', '', { own: { gap: 1 } })]).shown).toMatchObject([
    { question: 'Who checks?', answer: 'The store.' },
    { question: 'A token rises.', answer: '' },
  ]);
});

test('a learner’s markup stays text', () => {
  expect(renderToStaticMarkup(mistakesOf([own('<img src=x>', '<h1>Big</h1>')]))).toMatch(/&lt;img.*&lt;h1/);
});
