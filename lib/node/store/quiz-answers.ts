// The table QuizAnswer: every answer to a quiz question.

import type { QuizResponse } from '#lib/quiz/quiz.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { connect, type Owner, type Transaction } from './database.ts';

export type QuizAnswer = {
  readonly quizId: string;
  readonly given: QuizResponse;
  readonly correct: boolean;
  /** Null if the learner was not asked. */
  readonly sureness: Sureness | null;
  readonly at: number;
};

/** Oldest first: all answers, or those to the given questions. */
export async function listQuizAnswers(owner: Owner, quizIds?: readonly string[]): Promise<readonly QuizAnswer[]> {
  const { prisma, userId } = await connect(owner);
  const where = { userId, ...(quizIds && { quizId: { in: [...quizIds] } }) };
  const rows = await prisma.quizAnswer.findMany({ where, orderBy: [{ at: 'asc' }, { id: 'asc' }] });
  return rows.map(({ quizId, given, correct, sureness, at }) => ({
    quizId,
    given: JSON.parse(given) as QuizResponse,
    correct,
    sureness: sureness as Sureness | null,
    at: at.getTime(),
  }));
}

/** Adding an id again changes nothing. Returns the stored verdict, or null if the id belongs to another answer. */
export async function addQuizAnswer(
  { prisma, userId }: Transaction,
  id: string,
  answer: QuizAnswer,
): Promise<boolean | null> {
  const create = { ...answer, id, userId, given: JSON.stringify(answer.given), at: new Date(answer.at) };
  const stored = await prisma.quizAnswer.upsert({ where: { id }, create, update: {} });
  return stored.userId === userId && stored.quizId === answer.quizId ? stored.correct : null;
}
