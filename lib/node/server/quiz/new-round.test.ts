// @module-tag slow
// What new rounds ask over several days, and how a quiz closes its own mistakes. Runs on a real database.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mainLessons, placement } from '#content/path.ts';
import { dayAt } from '#lib/day.ts';
import { questionById } from '#lib/node/course/quiz/bank.ts';
import { questionsNamed, subjectOf } from '#lib/node/course/quiz/round.ts';
import { transact } from '#lib/node/store/database.ts';
import { type RoundAddress, roundKinds, usualRound } from '#lib/quiz/address.ts';
import { dontKnow, type Quiz, type QuizResponse } from '#lib/quiz/quiz.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { loadOpenMistakes } from '../cards/mistakes.ts';
import { appendEvent, bringMissedCards } from '../cards/reviews.ts';
import { openSite, type Site } from '../fresh-site.fixture.ts';
import { storeLessonRead } from '../lessons/reading.ts';
import { knownIdeas } from '../plan/taught.ts';
import { newRound } from './new-round.ts';
import { newestAnswers } from './quiz-answers.ts';
import { saveAnswer } from './save-answer.ts';

let site: Site;
beforeAll(async () => {
  site = await openSite();
});
afterAll(() => site.close());

const timeOn = (day: number, minutes = 0): number => Date.UTC(2026, 11, 1 + day, 9, minutes);
const lessonsOf = (ids: readonly string[]): Set<string> => new Set(ids.map((id) => questionById(id)!.lesson));
const countOpen = async (user: string, at: number): Promise<number> =>
  (await loadOpenMistakes(user, dayAt(at, 'UTC'))).length;

async function asked(
  user: string | undefined,
  at: number,
  settings: Partial<RoundAddress> = {},
): Promise<readonly string[]> {
  return (await newRound(user, { ...usualRound, ...settings }, at, dayAt(at, 'UTC'), at % 997)).ask ?? [];
}

function responseOf({ kind, answer, options }: Quiz, isRight: boolean): QuizResponse {
  if (kind === 'number') return isRight ? answer! : -1000;
  const places = [...options.keys()];
  if (kind === 'order') return isRight ? places : places.toReversed();
  return isRight
    ? places.filter((at) => options[at]!.correct)
    : [
        Math.max(
          0,
          options.findIndex(({ correct }) => !correct),
        ),
      ];
}

/** Without a sureness, it is an answer in a lesson. */
async function answer(
  user: string,
  quizId: string,
  correct: boolean,
  at: number,
  sureness: Sureness | null = 0,
): Promise<void> {
  const { quiz } = questionById(quizId)!;
  const input = { id: randomUUID(), quizId, given: responseOf(quiz, correct), sureness: sureness ?? undefined };
  expect(await saveAnswer(user, input, at, async () => dayAt(at, 'UTC'))).toEqual({ kind: 'saved', correct });
  if (correct) return;
  await transact(user, (tx) => bringMissedCards(tx, [`missed-quiz-${quizId}`], randomUUID(), at));
}

test('“I don’t know” outside the placement test is the newest answer, closes nothing, and is no such test', async () => {
  const user = await site.newUser();
  const quizId = placement[0].quiz;
  const pass = (at: number): Promise<unknown> =>
    saveAnswer(user, { id: randomUUID(), quizId, given: dontKnow, sureness: 0 }, at, async () => dayAt(at, 'UTC'));
  expect(await pass(timeOn(0))).toEqual({ kind: 'saved', correct: false });
  expect(await newestAnswers(user)).toEqual([{ quizId, given: dontKnow, correct: false }]);
  expect(await knownIdeas(user)).toBeNull();
  await answer(user, quizId, false, timeOn(1));
  await pass(timeOn(2));
  expect(await countOpen(user, timeOn(2))).toBe(1);
});

test('a newcomer gets two rounds of essentials, also after an essential card, and then the chapters', async () => {
  const user = await site.newUser();
  const at = timeOn(0);
  await appendEvent(
    user,
    { id: randomUUID(), cardId: 'recall-simplest', kind: 'grade', grade: 3, seenVersion: 'any' },
    at,
  );
  expect(await asked(user, at)).toEqual(await asked(undefined, at));
  for (const subjects of [
    ['Redlock', 'TTL', 'fencing token', 'ZooKeeper', 'etcd', 'SET NX'],
    ['Redlock', 'TTL', 'fencing token'],
  ]) {
    const ids = await asked(user, at);
    const questions = questionsNamed(ids);
    expect(subjectOf(questions, usualRound)).toBe('The essentials');
    expect(questions[0].quiz).toMatchObject({ kind: 'single', depth: 'mid' });
    const words = questions.flatMap(({ quiz }) => [quiz.question, ...quiz.options.map(({ text }) => text)]).join(' ');
    for (const subject of subjects) expect(words).toContain(subject);
    expect(placement.filter(({ quiz }) => ids.includes(quiz))).toEqual([]);
    for (const id of ids) await answer(user, id, true, at);
  }
  expect(subjectOf(questionsNamed(await asked(user, at)), usualRound)).not.toBe('The essentials');
});

test.each(roundKinds)('a new round of the kind %s names its questions', async (kind) => {
  expect(await asked(undefined, timeOn(0), { kind, of: 'all', count: 5 })).toHaveLength(5);
});

test('no history is in a newcomer’s round or in any chapter’s quiz', async () => {
  for (const of of [null, ...mainLessons.map((slug) => [slug])]) {
    const ids = await asked(undefined, timeOn(0), { of, depth: 'mid', count: 20 });
    expect(ids.length).toBeGreaterThanOrEqual(5);
    expect(ids.map((id) => questionById(id)!.quiz.kind)).not.toContain('trace');
    if (of) expect(lessonsOf(ids)).toEqual(new Set(of));
  }
});

test('a round covers what was read or drilled, and an address with a seed only what was read', async () => {
  const user = await site.newUser();
  const at = timeOn(0);
  await storeLessonRead(user, 'sagas', at);
  const cardId = 'recall-fencing-token';
  await appendEvent(user, { id: randomUUID(), cardId, kind: 'grade', grade: 3, seenVersion: 'any' }, at);
  await answer(user, 'sagas-quiz-relay', true, at, null);
  const ids = await asked(user, at, { count: 20 });
  expect(lessonsOf(ids)).toEqual(new Set(['sagas', 'fencing']));
  expect(ids).not.toContain('sagas-quiz-relay');
  const saved = { ...usualRound, seed: 9 };
  expect(await newRound(user, saved, at, dayAt(at, 'UTC'))).toEqual({ ...saved, of: ['sagas'] });
});

test('a reader moves on once a round has asked all that they have read', async () => {
  const user = await site.newUser();
  await storeLessonRead(user, 'seat-14a', timeOn(0));
  for (const id of await asked(user, timeOn(0), { count: 20 })) await answer(user, id, true, timeOn(0));
  expect(lessonsOf(await asked(user, timeOn(1)))).not.toContain('seat-14a');
});

test('one round a day opens with yesterday’s mistakes, repeats nothing else, and reaches every chapter', async () => {
  const user = await site.newUser();
  const seen = new Set<string>();
  let missed: readonly string[] = [];
  for (let day = 0; day < 13; day += 1) {
    const ids = await asked(user, timeOn(day));
    expect(ids.slice(0, missed.length)).toEqual(missed);
    expect(ids.filter((id) => seen.has(id))).toEqual(missed);
    missed = ids.slice(-2);
    for (const [place, id] of ids.entries()) {
      await answer(user, id, !missed.includes(id), timeOn(day, place));
      seen.add(id);
    }
    if (mainLessons.every((slug) => lessonsOf([...seen]).has(slug))) break;
  }
  // One of the essentials is from that reference lesson.
  expect(lessonsOf([...seen])).toEqual(new Set([...mainLessons, 'zookeeper']));
});

test('after ten mistakes the next round is fresh, and a later sitting opens with seven of them', async () => {
  const user = await site.newUser();
  const first = await asked(user, timeOn(0));
  for (const [place, id] of first.entries()) await answer(user, id, false, timeOn(0, place));
  expect((await asked(user, timeOn(0, 11))).filter((id) => first.includes(id))).toEqual([]);
  const later = await asked(user, timeOn(0, 600));
  expect(later.slice(0, 7)).toEqual(first.slice(0, 7));
  expect(later.filter((id) => !first.includes(id))).toHaveLength(3);
});

test('only a right answer in a round on a later day, which is no guess, closes the mistake', async () => {
  const user = await site.newUser();
  const id = 'fencing-quiz-enforcer';
  await answer(user, id, false, timeOn(3));
  await answer(user, id, true, timeOn(3, 5));
  await answer(user, id, true, timeOn(4), 1);
  await answer(user, id, true, timeOn(4, 5), null);
  expect(await countOpen(user, timeOn(5))).toBe(1);
  expect((await asked(user, timeOn(5)))[0]).toBe(id);
  await answer(user, id, true, timeOn(5));
  expect(await countOpen(user, timeOn(5))).toBe(0);
  expect(await asked(user, timeOn(6))).not.toContain(id);
});

test('a question that became a card of its own also returns until it is right', async () => {
  const user = await site.newUser();
  const id = 'in-process-quiz-tool';
  await answer(user, id, false, timeOn(0));
  expect((await asked(user, timeOn(1)))[0]).toBe(id);
  await answer(user, id, true, timeOn(1));
  expect(await asked(user, timeOn(2))).not.toContain(id);
});
