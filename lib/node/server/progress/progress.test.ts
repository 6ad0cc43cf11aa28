// Reads back what a learner did, on a real database, and checks that only that learner can read it.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { dayAt } from '#lib/day.ts';
import { allCards } from '#lib/node/course/cards.ts';
import { allLessons } from '#lib/node/course/lessons.ts';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import { findAttempt, listAttempts } from '#lib/node/store/attempts.ts';
import type { Quiz, QuizKind, QuizResponse } from '#lib/quiz/quiz.ts';
import { dayMs } from '#lib/time.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { appendEvent } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { dueCount, loadDeck } from '../plan/due-cards.ts';
import { resultsByQuestion, storeAttempt, storeTicks } from '../practice/attempts.ts';
import { answersWithSureness, newestAnswers } from '../quiz/quiz-answers.ts';
import { storeAnswer } from '../quiz/save-answer.ts';
import { keptCards, loadCounts, readSlugs } from './progress.ts';

const now = Date.UTC(2026, 2, 1, 9);
const lessons = allLessons();
const quizzes = lessons.flatMap((lesson) => lesson.quizzes);
const ofKind = (kind: QuizKind): Quiz => quizzes.find((quiz) => quiz.kind === kind)!;

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

function right(quiz: Quiz): QuizResponse {
  if (quiz.kind === 'number') return quiz.answer!;
  if (quiz.kind === 'order') return quiz.options.map((_, at) => at);
  return quiz.options.flatMap((option, at) => (option.correct ? [at] : []));
}
function wrong(quiz: Quiz): QuizResponse {
  if (quiz.kind === 'number') return quiz.answer! + (quiz.tolerance ?? 0) + 1;
  if (quiz.kind === 'order') return quiz.options.map((_, at) => at).reverse();
  return quiz.options.flatMap((option, at) => (option.correct ? [] : [at])).slice(0, 1);
}
const answer = (quiz: Quiz, given: QuizResponse) => ({ id: randomUUID(), quizId: quiz.id, given });

describe('a lesson that was read', () => {
  test('is saved once, with the first time', async () => {
    const user = await site.newUser();
    expect(await storeLessonRead(user, 'fencing', now)).toEqual({ kind: 'saved' });
    expect(await storeLessonRead(user, 'seat-14a', now + 1)).toEqual({ kind: 'saved' });
    expect(await storeLessonRead(user, 'fencing', now + dayMs)).toEqual({ kind: 'saved' });
    expect(await readSlugs(user)).toEqual(['fencing', 'seat-14a']);
  });

  test('is saved once when two tabs send it at the same time', async () => {
    const user = await site.newUser();
    const results = await Promise.all([1, 2, 3, 4].map(() => storeLessonRead(user, 'fencing', now)));
    expect(results).toEqual(results.map(() => ({ kind: 'saved' })));
    expect(await readSlugs(user)).toEqual(['fencing']);
  });

  test.each(['nowhere', '', '__proto__', '../fencing'])('is not “%s”', async (slug) => {
    const user = await site.newUser();
    expect(await storeLessonRead(user, slug, now)).toEqual({ kind: 'no-such-lesson' });
    expect(await readSlugs(user)).toEqual([]);
  });
});

describe('an answer to a quiz question', () => {
  test.each<QuizKind>(['single', 'several', 'order', 'number', 'predict'])(
    'of kind %s is judged by the server, and read back as it was given',
    async (kind) => {
      const user = await site.newUser();
      const quiz = ofKind(kind);
      expect(await storeAnswer(user, answer(quiz, wrong(quiz)), now)).toEqual({ kind: 'saved', correct: false });
      expect(await newestAnswers(user)).toEqual([{ quizId: quiz.id, given: wrong(quiz), correct: false }]);
      expect(await storeAnswer(user, answer(quiz, right(quiz)), now + 1)).toEqual({ kind: 'saved', correct: true });
      expect(await newestAnswers(user)).toEqual([{ quizId: quiz.id, given: right(quiz), correct: true }]);
      expect(await site.db.quizAnswer.count({ where: { userId: user } })).toBe(2);
    },
  );

  test('is saved once if it is repeated, even many times at once, with the same response', async () => {
    const user = await site.newUser();
    const quiz = ofKind('single');
    const input = answer(quiz, right(quiz));
    const results = await Promise.all([1, 2, 3, 4, 5].map(() => storeAnswer(user, input, now)));
    expect(results).toEqual(results.map(() => ({ kind: 'saved', correct: true })));
    expect(await storeAnswer(user, { ...input, given: wrong(quiz) }, now + 1)).toEqual({
      kind: 'saved',
      correct: true,
    });
    expect(await site.db.quizAnswer.count({ where: { userId: user } })).toBe(1);
  });

  test('with the id of another answer, from the same or another learner, is not reported as saved', async () => {
    const user = await site.newUser();
    const stranger = await site.newUser();
    const quiz = ofKind('single');
    const input = answer(quiz, right(quiz));
    await storeAnswer(user, input, now);
    const before = await site.everything();
    const other = ofKind('number');
    expect(await storeAnswer(stranger, input, now)).toMatchObject({ kind: 'bad-input' });
    expect(await storeAnswer(user, { ...input, quizId: other.id, given: 1 }, now)).toMatchObject({ kind: 'bad-input' });
    expect(await site.everything()).toEqual(before);
  });

  test('that does not fit its question, or has none, is refused with the reason and not saved', async () => {
    const user = await site.newUser();
    const before = await site.everything();
    const misfits: readonly (readonly [Quiz, QuizResponse])[] = [
      [ofKind('predict'), []],
      [ofKind('single'), 0],
      [ofKind('several'), [0, 0]],
      [ofKind('order'), [0]],
      [ofKind('number'), [1]],
      [ofKind('number'), Number.NaN],
      [ofKind('predict'), [99]],
    ];
    for (const [quiz, given] of misfits) {
      expect(await storeAnswer(user, answer(quiz, given), now)).toMatchObject({ kind: 'bad-input' });
    }
    const nowhere = { id: randomUUID(), quizId: '__proto__', given: [0] };
    expect(await storeAnswer(user, nowhere, now)).toEqual({ kind: 'no-such-question' });
    expect(await site.everything()).toEqual(before);
  });

  test('is returned only for the requested questions', async () => {
    const user = await site.newUser();
    const one = ofKind('single');
    const two = ofKind('order');
    for (const quiz of [one, two]) await storeAnswer(user, answer(quiz, right(quiz)), now);
    expect((await newestAnswers(user, [two.id])).map((kept) => kept.quizId)).toEqual([two.id]);
    expect(await newestAnswers(user, [])).toEqual([]);
  });

  test('includes the learner’s certainty if the question asked for it, and only they can read it', async () => {
    const user = await site.newUser();
    const stranger = await site.newUser();
    const first = ofKind('single');
    const second = ofKind('order');
    const third = ofKind('number');
    await storeAnswer(user, { ...answer(first, wrong(first)), sureness: 3 }, now);
    await storeAnswer(user, { ...answer(second, right(second)), sureness: 1 }, now + 1);
    await storeAnswer(user, answer(third, right(third)), now + 2);
    await storeAnswer(stranger, { ...answer(third, right(third)), sureness: 2 }, now);
    expect(await answersWithSureness(user)).toEqual([
      { key: first.id, sureness: 3, correct: false, at: now },
      { key: second.id, sureness: 1, correct: true, at: now + 1 },
    ]);
  });
});

test('an account counts each question answered once, every attempt, and what is due', { tags: 'slow' }, async () => {
  const user = await site.newUser();
  const today = dayAt(now, 'UTC');
  expect(await loadCounts(user, today)).toEqual({ due: 0, read: 0, answered: 0, attempts: 0 });
  const quiz = ofKind('single');
  for (const given of [wrong(quiz), right(quiz)]) await storeAnswer(user, answer(quiz, given), now);
  const choices = Object.fromEntries(
    rubricOf('booking').points.map(({ id, ways }) => [id, ways.find(({ flaw }) => flaw)!.id]),
  );
  for (const id of [randomUUID(), randomUUID()]) {
    await storeAttempt(user, { id, questionId: 'booking', level: 'senior' as const, choices, seconds: 1 }, now);
  }
  await storeLessonRead(user, 'seat-14a', now);
  const { length } = allCards().filter((card) => card.lesson === 'seat-14a' && card.core);
  // The missed points wait for tomorrow.
  expect(await loadCounts(user, today)).toEqual({ due: length, read: 1, answered: 1, attempts: 2 });
  // Both attempts missed the same points.
  expect(await loadOpenMistakes(user, today)).toHaveLength(rubricOf('booking').points.length);
});

describe('two users', { tags: 'slow' }, () => {
  const quiz = ofKind('single');
  const [card] = allCards();

  /** Everything that can be read about a user. */
  const readAll = async (user: string) => ({
    read: await readSlugs(user),
    kept: await keptCards(user),
    deck: await loadDeck(user, dayAt(now + 400 * dayMs, 'UTC')),
    due: await dueCount(user, dayAt(now + 400 * dayMs, 'UTC')),
    answers: [await newestAnswers(user), await newestAnswers(user, [quiz.id])],
    attempts: await listAttempts(user, 'booking'),
    resultsByQuestion: await resultsByQuestion(user),
    counts: await loadCounts(user, dayAt(now + 400 * dayMs, 'UTC')),
  });

  /** Does everything that a learner can do, and returns the ids. */
  async function live(user: string) {
    const reviewId = randomUUID();
    const answerId = randomUUID();
    const attemptId = randomUUID();
    await storeLessonRead(user, card!.lesson, now);
    await appendEvent(user, { id: reviewId, cardId: card!.id, seenVersion: 0, kind: 'grade', grade: 1 }, now);
    await storeAnswer(user, { id: answerId, quizId: quiz.id, given: wrong(quiz) }, now);
    const attempt = {
      id: attemptId,
      questionId: 'booking',
      level: 'senior' as const,
      choices: { lock: 'etcd' },
      seconds: 60,
    };
    expect(await storeAttempt(user, attempt, now)).toMatchObject({ kind: 'saved' });
    await storeTicks(user, { id: attemptId, questionId: 'booking', ticked: [0] }, Date.now());
    return { reviewId, answerId, attemptId };
  }

  test('see nothing of each other, whatever either of them does', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    const nothing = await readAll(two);
    await live(one);
    expect(await readAll(two)).toEqual(nothing);
    const ofOne = await readAll(one);
    expect(JSON.stringify(ofOne)).toContain('an etcd lock');
    await live(two);
    expect(await readAll(one)).toEqual(ofOne);
  });

  test('cannot change each other’s data by using their ids', async () => {
    const one = await site.newUser();
    const two = await site.newUser();
    const { reviewId, answerId, attemptId } = await live(one);
    const before = await site.everything();
    await appendEvent(two, { id: reviewId, cardId: card!.id, seenVersion: 0, kind: 'grade', grade: 4 }, now + dayMs);
    await storeAnswer(two, { id: answerId, quizId: quiz.id, given: right(quiz) }, now + dayMs);
    expect(await storeTicks(two, { id: attemptId, questionId: 'booking', ticked: [1] }, Date.now())).toEqual({
      kind: 'no-such-attempt',
    });
    expect(await findAttempt(two, 'booking', attemptId)).toBeNull();
    const attempt = {
      id: attemptId,
      questionId: 'booking',
      level: 'senior' as const,
      choices: { lock: 'etcd' },
      seconds: 1,
    };
    expect((await storeAttempt(two, attempt, now)).kind).not.toBe('saved');
    expect(await site.everything()).toEqual(before);
  });
});
