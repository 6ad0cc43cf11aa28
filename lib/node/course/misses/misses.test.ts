// Follows every miss that the course allows to its card.
// @module-tag slow
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { generalRules, rulesByCard } from '#content/misses/findings.ts';
import { situations } from '#content/misses/predictions.ts';
import { quizzesWithoutCard, sharedCards } from '#content/misses/shared-cards.ts';
import { retiredPredictions } from '#content/retired-predictions.ts';
import type { Miss } from '#lib/cards/miss.ts';
import { problemWith } from '#lib/cards/own-card.ts';
import { cardById, isRetiredCard, quizById } from '../cards.ts';
import { allQuestions as allPractice } from '../practice/questions.ts';
import { questionById } from '../quiz/bank.ts';
import { allRetired } from '../retired.ts';
import { allMisses } from './all-misses.ts';
import { cardOfMiss } from './course-card.ts';
import { missText } from './miss-text.ts';

/** With those that an old link or an earlier release's outbox can still send. */
const misses: readonly Miss[] = [
  ...allMisses(),
  ...allRetired().flatMap(({ id, quiz }): Miss[] => (quiz ? [{ kind: 'quiz', id }] : [])),
  ...Object.entries(retiredPredictions).flatMap(([of, ids]) => ids.map((id): Miss => ({ kind: 'prediction', id, of }))),
  ...allPractice().flatMap(({ id: of, points }) => [
    ...targetOf(of).threats.map((id): Miss => ({ kind: 'attack', id, of })),
    ...points.map(({ id }): Miss => ({ kind: 'follow-up', id, of })),
  ]),
  ...[...generalRules, ...Object.values(rulesByCard).flat()].map((id): Miss => ({ kind: 'rule', id, of: 'booking' })),
];
const written = misses.filter((miss) => !cardOfMiss(miss));

test('every miss leads to a live card of the course, or has a text', () => {
  const cardIds = [...new Set(misses.flatMap((miss) => cardOfMiss(miss) ?? []))];
  expect(cardIds.filter((id) => !cardById(id) || isRetiredCard(id))).toEqual([]);
  expect(written.filter((miss) => !missText(miss))).toEqual([]);
});

test('a written card is sound, and equal questions have equal answers', () => {
  const answers = new Map<string, string>();
  for (const miss of written) {
    const text = missText(miss);
    expect(problemWith(text), miss.id).toBeNull();
    expect(text.front + text.back, miss.id).not.toMatch(/undefined|NaN/);
    const [answer] = text.back.split('\n');
    if (miss.kind === 'prediction') expect(text.front.split(' ').length, text.front).toBeLessThan(55);
    expect(answers.get(text.front) ?? answer, text.front).toBe(answer);
    answers.set(text.front, answer);
  }
});

test('the card of a missed question ends the answer before it gives the reason', () => {
  const { id, options } = quizById('in-process-quiz-tool');
  expect(missText({ kind: 'quiz', id }).back).toBe(`A semaphore.\n${options.find(({ correct }) => correct).why}`);
});

test('no history is written on a card', () => {
  expect(written.filter(({ kind, id }) => kind === 'quiz' && questionById(id).quiz.kind === 'trace')).toEqual([]);
});

test('other numbers lead to the same card', () => {
  for (const miss of misses) {
    if (miss.kind !== 'drill' && miss.kind !== 'quiz') continue;
    const [one, other] = [1, 2].map((seed) => cardOfMiss({ ...miss, seed }) ?? missText({ ...miss, seed }).guid);
    expect(one).toBe(other);
  }
});

test('a quiz, a prediction, an exercise, a puzzle and two answers about a safe release share one card', () => {
  const sharing = misses.filter((miss) => cardOfMiss(miss) === 'options-release').map(({ kind }) => kind);
  expect(sharing).toEqual(expect.arrayContaining(['quiz', 'prediction', 'exercise', 'level']));
  expect(sharing.filter((kind) => kind === 'point')).toHaveLength(2);
});

test('the points of one question have different cards, since its verdict counts them', () => {
  for (const { id: of, points } of allPractice())
    expect(new Set(points.map(({ id }) => cardOfMiss({ kind: 'point', id, of }))).size, of).toBe(points.length);
});

test('the tables name only what can be missed, and each thing once', () => {
  const idsOf = (kind: Miss['kind']): string[] => misses.filter((one) => one.kind === kind).map(({ id }) => id);
  const known = {
    demos: misses.flatMap((miss) => (miss.kind === 'prediction' ? miss.of : [])),
    puzzles: idsOf('level'),
    drills: idsOf('drill'),
    quizzes: idsOf('quiz'),
    points: misses.flatMap((miss) => (miss.kind === 'point' ? `${miss.of}-${miss.id}` : [])),
    mistakes: allPractice().flatMap(({ mistakes }) => mistakes.map(({ idea }) => idea)),
  };
  const rows = [...Object.values(sharedCards), { quizzes: quizzesWithoutCard, demos: Object.keys(situations) }];
  for (const [kind, ids] of Object.entries(known)) {
    const listed = rows.flatMap((row) => row[kind] ?? []);
    expect(listed.filter((id, at) => !ids.includes(id) || listed.indexOf(id) < at)).toEqual([]);
  }
});

test.each([
  ['seat-14a-case-servers', /^A mutex/],
  ['leader-election-case-three', /^It keeps leading/],
])('%s comes back with its own answer, not with that of the opposite case', (id, answer) => {
  expect(cardOfMiss({ kind: 'quiz', id })).toBeUndefined();
  expect(missText({ kind: 'quiz', id }).back).toMatch(answer);
});
