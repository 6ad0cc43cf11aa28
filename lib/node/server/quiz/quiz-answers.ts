// Answers to quiz questions. The server judges each answer itself, stores all, and counts the newest.
import 'server-only';
import { quizById } from '#lib/node/course/cards.ts';
import type { Predicted, Sureness } from '#lib/quiz/calibration.ts';
import { fitsQuestion, type Given, isCorrect } from '#lib/quiz/quiz.ts';
import { database } from '../db.ts';

type AnswerResult =
  | { readonly kind: 'saved'; readonly correct: boolean }
  | { readonly kind: 'no-such-question' }
  | { readonly kind: 'bad-input'; readonly message: string };

type KeptAnswer = { readonly quizId: string; readonly given: Given; readonly correct: boolean };

type Answer = {
  readonly id: string;
  readonly quizId: string;
  readonly given: Given;
  /** How certain the learner was, if the question asked. */
  readonly sureness?: Sureness | undefined;
};

/** Whether the answer is right, or why it cannot be judged. The caller brings the engine, which judges histories. */
export type Judge = (quizId: string, given: Given) => boolean | 'no-such-question' | 'no-answer';

const judgeByText: Judge = (quizId, given) => {
  const quiz = quizById(quizId);
  if (!quiz) return 'no-such-question';
  if (quiz.kind === 'trace' || !fitsQuestion(quiz, given)) return 'no-answer';
  return isCorrect(quiz, given);
};

/** Why this answer cannot be saved, or null. Checks only the course, not the database. */
export function answerFault(
  { quizId, given }: Answer,
  judge = judgeByText,
): Exclude<AnswerResult, { kind: 'saved' }> | null {
  const judged = judge(quizId, given);
  if (judged === 'no-such-question') return { kind: 'no-such-question' };
  return judged === 'no-answer' ? { kind: 'bad-input', message: 'given: not an answer to this question' } : null;
}

/** Saves an answer. The client makes the `id`; repeating it changes nothing. */
export async function storeAnswer(
  userId: string,
  input: Answer,
  now: number,
  judge = judgeByText,
): Promise<AnswerResult> {
  const { quizId } = input;
  const correct = judge(quizId, input.given);
  if (typeof correct !== 'boolean') return answerFault(input, () => correct) ?? { kind: 'no-such-question' };
  const db = await database();
  const { sureness = null } = input;
  const row = { quizId, given: JSON.stringify(input.given), correct, sureness, at: new Date(now) };
  const kept = await db.quizAnswer.upsert({
    where: { id: input.id },
    create: { id: input.id, userId, ...row },
    update: {},
    select: { userId: true, quizId: true, correct: true },
  });
  if (kept.userId !== userId || kept.quizId !== quizId) return { kind: 'bad-input', message: 'id: already used' };
  return { kind: 'saved', correct: kept.correct };
}

/** The newest answer to each question, or only to the given questions. */
export async function newestAnswers(userId: string, quizIds?: readonly string[]): Promise<readonly KeptAnswer[]> {
  const db = await database();
  const rows = await db.quizAnswer.findMany({
    where: { userId, ...(quizIds ? { quizId: { in: [...quizIds] } } : {}) },
    orderBy: { at: 'desc' },
    distinct: ['quizId'],
  });
  return rows.map((row) => ({ quizId: row.quizId, given: JSON.parse(row.given) as Given, correct: row.correct }));
}

/** Answers with a stated certainty, oldest first. */
export async function answersWithSureness(userId: string): Promise<readonly Predicted[]> {
  const db = await database();
  const rows = await db.quizAnswer.findMany({
    where: { userId, sureness: { not: null } },
    orderBy: [{ at: 'asc' }, { id: 'asc' }],
  });
  return rows.map(({ quizId, sureness, correct, at }) => ({
    key: quizId,
    sureness: sureness as Sureness,
    correct,
    at: at.getTime(),
  }));
}
