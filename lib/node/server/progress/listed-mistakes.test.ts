import { expect, test } from 'vitest';
import { allCards } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { cardOfMiss } from '#lib/node/course/misses/course-card.ts';
import { courseCardById } from '#lib/node/course/misses/question-cards.ts';
import { allQuestions } from '#lib/node/course/practice/questions.ts';
import { allBlanksIn, missOfBlank } from '#lib/practice/template/missed-blank.ts';
import { listedMistakesOf } from './listed-mistakes.ts';

const cardsOfPoints = ({ id: of, points }) =>
  points.map(({ id }) => courseCardById(cardOfMiss({ kind: 'point', id, of })));

test('the mistakes of one answer differ within their first eight words', () => {
  for (const question of allQuestions()) {
    const starts = listedMistakesOf(cardsOfPoints(question)).map(({ text }) => text.split(' ', 8).join(' '));
    expect(new Set(starts).size, starts.join('\n')).toBe(question.points.length);
  }
});

test('the missed blanks of a template do not begin with the title of their question', () => {
  for (const { id, title, answers } of allQuestions()) {
    const cards = allBlanksIn(answers).map(({ answer, blank }) =>
      courseCardById(cardOfMiss(missOfBlank(id, answer, blank))),
    );
    for (const { text } of listedMistakesOf(cards)) expect(text.startsWith(title), text).toBe(false);
  }
});

test('no statement of the course is cut, and each leads to a section that exists', () => {
  for (const { text, href } of listedMistakesOf([...allCards(), ...allQuestions().flatMap(cardsOfPoints)])) {
    const [slug, anchor] = href.replace('/lessons/', '').split('#');
    expect(text).not.toMatch(/…$/);
    expect([undefined, ...lessonBySlug(slug).headings.map((heading) => heading.anchor)], href).toContain(anchor);
  }
});

test('a statement is listed once, with the number of its mistakes, and a long own card is cut', () => {
  const [card] = allCards();
  const own = {
    ...card,
    id: 'own_1',
    remember: undefined,
    own: { gap: 0 },
    kind: 'question',
    question: 'x '.repeat(5000),
  };
  const [twice, long] = listedMistakesOf([card, own, { ...card, id: 'twin' }]);
  expect([twice.count, long.count, long.href]).toEqual([2, 1, '/review/cards/own_1']);
  expect(long.text.length).toBeLessThan(400);
});
