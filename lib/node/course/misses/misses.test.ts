// Follows every miss that the course allows to its card.
// @module-tag slow
import { expect, test } from 'vitest';
import { targetOf } from '#content/attacks.ts';
import { generalRules, rulesByCard } from '#content/misses/findings.ts';
import { situations } from '#content/misses/predictions.ts';
import { sharedCards } from '#content/misses/shared-cards.ts';
import { retiredPredictions } from '#content/retired-predictions.ts';
import { guidOfMiss, type Miss } from '#lib/cards/miss.ts';
import { problemWith } from '#lib/cards/own-card.ts';
import { allBlanksIn, missOfBlank } from '#lib/practice/template/missed-blank.ts';
import { offeredWays } from '#lib/practice/template/options.ts';
import { blanksIn } from '#lib/practice/template/whole-answer.ts';
import { isRetiredCard } from '../cards.ts';
import { lessonBySlug } from '../lessons.ts';
import { allQuestions as allPractice } from '../practice/questions.ts';
import { allQuestions, questionById } from '../quiz/bank.ts';
import { traceQuestionOf } from '../quiz/judge.ts';
import { quizFault } from '../schema.ts';
import { missesWithOptions, missesWithoutOptions } from './all-misses.ts';
import { cardOfMiss } from './course-card.ts';
import { missText, writtenOut } from './miss-text.ts';
import { courseCardById } from './question-cards.ts';

/** With those that an old link or an earlier release's outbox can still send. */
const misses: readonly Miss[] = [
  ...missesWithOptions(),
  ...missesWithoutOptions,
  ...Object.entries(retiredPredictions).flatMap(([of, ids]) => ids.map((id): Miss => ({ kind: 'prediction', id, of }))),
  ...allPractice().flatMap(({ id: of, points, mistakes }) => [
    ...targetOf(of).threats.map((id): Miss => ({ kind: 'attack', id, of })),
    ...[...points, ...mistakes].map(({ id }): Miss => ({ kind: 'follow-up', id, of })),
  ]),
  ...[...generalRules, ...Object.values(rulesByCard).flat()].map((id): Miss => ({ kind: 'rule', id, of: 'booking' })),
];
const written = misses.filter((miss) => !cardOfMiss(miss));

test('every miss leads to a live card of the course, or has a text', () => {
  const cardIds = [...new Set(misses.flatMap((miss) => cardOfMiss(miss) ?? []))];
  expect(cardIds.filter((id) => !courseCardById(id) || isRetiredCard(id))).toEqual([]);
  expect(written.filter((miss) => !missText(miss))).toEqual([]);
});

test('a written card is sound, and equal questions have equal answers', () => {
  const answers = new Map<string, string>();
  for (const miss of written) {
    const text = missText(miss);
    expect(problemWith(text), miss.id).toBeNull();
    expect(text.front + text.back, miss.id).not.toMatch(/undefined|NaN/);
    const [answer] = text.back.split('\n');

    expect(answers.get(text.front) ?? answer, text.front).toBe(answer);
    answers.set(text.front, answer);
  }
});

test('the card of a missed question ends the answer before it gives the reason', () => {
  const { id, options } = questionById('in-process-quiz-tool').quiz;
  expect(missText({ kind: 'quiz', id }).back).toBe(`A semaphore.\n${options.find(({ correct }) => correct).why}`);
});

test('other numbers lead to the same card', () => {
  for (const miss of misses) {
    if (miss.kind !== 'drill') continue;
    const [one, other] = [1, 2].map((seed) => cardOfMiss({ ...miss, seed }) ?? missText({ ...miss, seed }).guid);
    expect(one).toBe(other);
  }
});

test('a missed history returns as a run with the same verdict, so the same wrong answer stays wrong', () => {
  for (const { id, quiz } of allQuestions().filter(({ quiz }) => quiz.kind === 'trace'))
    for (const seed of [101, 102, 103]) {
      const { history } = courseCardById(cardOfMiss({ kind: 'quiz', id, seed })).asks;
      expect(history.brokenAt === null, id).toBe(traceQuestionOf(quiz, seed).brokenAt === null);
    }
});

test('the tables name only what can be missed, and each thing once', () => {
  const idsOf = (kind: Miss['kind']): string[] => misses.filter((one) => one.kind === kind).map(({ id }) => id);
  const known = {
    demos: misses.flatMap((miss) => (miss.kind === 'prediction' ? miss.of : [])),
    puzzles: idsOf('level'),
    drills: idsOf('drill'),
  };
  const rows = [...Object.values(sharedCards), { demos: Object.keys(situations) }];
  for (const [kind, ids] of Object.entries(known)) {
    const listed = rows.flatMap((row) => row[kind] ?? []);
    expect(listed.filter((id, at) => !ids.includes(id) || listed.indexOf(id) < at)).toEqual([]);
  }
});

test('each miss with options has a card of its own, which asks it with its context', () => {
  const names = new Map();
  for (const miss of missesWithOptions()) {
    const card = courseCardById(cardOfMiss(miss));
    const { quiz, situation, paragraph } = card.asks;
    expect(names.get(card.id) ?? guidOfMiss(miss)).toBe(guidOfMiss(miss));
    names.set(card.id, guidOfMiss(miss));
    expect(card.id.length).toBeLessThanOrEqual(80);
    if (miss.kind === 'quiz') expect(quiz).toMatchObject(questionById(miss.id).quiz);
    else {
      expect(situation, card.id).toMatch(/\.$/);
      expect(quizFault(quiz), card.id).toBeNull();
      const anchors = lessonBySlug(card.lesson).headings.map(({ anchor }) => anchor);
      expect([undefined, ...anchors], card.id).toContain(paragraph.href.split('#')[1]);
    }
  }
});

test('a point returns with every flawed way that could be picked, and calls none of them right', () => {
  for (const { id: of, points } of allPractice())
    for (const point of points) {
      const { options } = courseCardById(cardOfMiss({ kind: 'point', id: point.id, of })).asks.quiz;
      const flawed = offeredWays(point).flatMap(({ says, flaw }) => (flaw ? says : []));
      expect(options.flatMap(({ text, correct }) => (correct ? [] : text))).toEqual(flawed);
    }
});

test('a question that is written out has its code and its options, and an answer', () => {
  for (const miss of missesWithOptions()) {
    const card = courseCardById(cardOfMiss(miss));
    const { kind, code, options } = card.asks.quiz;
    const { question, answer } = writtenOut(card);
    expect(question).toContain(code?.text ?? '');
    if (kind !== 'number') expect(question.match(/^- /gm) ?? [], card.id).toHaveLength(options.length);
    for (const text of [answer, card.answer]) expect(text, card.id).not.toMatch(/^$|undefined|NaN/);
  }
});

test('a blank returns with its own question and options, its tool, and the TTL that its heartbeat depends on', () => {
  for (const { id, answers } of allPractice())
    for (const { answer, blank } of allBlanksIn(answers)) {
      const { quiz, situation, remember } = courseCardById(cardOfMiss(missOfBlank(id, answer, blank))).asks;
      const wordsOf = (isRight: boolean): string[] =>
        quiz.options.flatMap(({ text, correct }) => (correct === isRight ? text : []));
      expect([wordsOf(true), wordsOf(false)]).toEqual([[blank.right.says], blank.wrong.map(({ says }) => says)]);
      expect(quiz.question).toContain(blank.cue.asks);
      expect(remember).toContain(blank.right.says);
      const asked = `${situation} ${quiz.question}`;
      expect(asked, quiz.id).not.toContain(blank.right.says);
      const needed = { lock: [], heartbeat: ['lock', 'ttl'] }[blank.name] ?? ['lock'];
      for (const { right } of blanksIn(answer).filter(({ name }) => needed.includes(name)))
        expect(asked, quiz.id).toContain(right.says);
    }
});
