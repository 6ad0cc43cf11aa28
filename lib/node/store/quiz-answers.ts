// The table QuizAnswer: every answer to a quiz question.

import type { QuizResponse } from '#lib/quiz/quiz.ts';
import type { Sureness } from '#lib/quiz/sureness.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { idList, inMs } from './sql.ts';

export type QuizAnswer = {
  readonly quizId: string;
  readonly given: QuizResponse;
  readonly correct: boolean;
  /** Null if the learner was not asked. */
  readonly sureness: Sureness | null;
  readonly at: number;
};

/** Raw SQL, since a learner can have 10,000 answers, and Prisma blocks other requests while it maps them. */
const select = `SELECT quizId, given, correct, sureness, ${inMs('at')} FROM QuizAnswer WHERE userId = :userId`;

type AnswerRow = [quizId: string, given: string, correct: number, sureness: Sureness | null, at: number];

/** Oldest first: all answers, or those to the given questions. */
export async function listQuizAnswers(owner: Owner, quizIds?: readonly string[]): Promise<readonly QuizAnswer[]> {
  const { query, userId } = await connect(owner);
  const sql = `${select} ${quizIds ? `AND quizId IN ${idList}` : ''} ORDER BY at, id`;
  return (await query<AnswerRow>(sql, { userId, ids: quizIds ?? [] })).map(
    ([quizId, given, correct, sureness, at]) => ({
      quizId,
      given: JSON.parse(given) as QuizResponse,
      correct: correct === 1,
      sureness,
      at,
    }),
  );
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
