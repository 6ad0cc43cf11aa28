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
  readonly round: string | null;
  readonly at: number;
};

/** Raw SQL, since a learner can have 10,000 answers, and Prisma blocks other requests while it maps them. */
const select = `SELECT quizId, given, correct, sureness, round, ${inMs('at')} FROM QuizAnswer WHERE userId = :userId`;

type AnswerRow = [quizId: string, given: string, correct: number, Sureness | null, round: string | null, at: number];

/** Oldest first: all answers, or those to the given questions. */
export async function listQuizAnswers(owner: Owner, quizIds?: readonly string[]): Promise<readonly QuizAnswer[]> {
  const { query, userId } = await connect(owner);
  const sql = `${select} ${quizIds ? `AND quizId IN ${idList}` : ''} ORDER BY at, id`;
  return (await query<AnswerRow>(sql, { userId, ids: quizIds ?? [] })).map(
    ([quizId, given, correct, sureness, round, at]) => ({
      quizId,
      given: JSON.parse(given) as QuizResponse,
      correct: correct === 1,
      sureness,
      round,
      at,
    }),
  );
}

/**
 * Adding an id again changes nothing. Returns the answer's verdict, or null if the id belongs to another answer. Of two
 * answers in one round the first stays, unless only the second is wrong: that one has opened a mistake.
 */
export async function addQuizAnswer(
  { prisma, userId }: Transaction,
  id: string,
  answer: QuizAnswer,
): Promise<boolean | null> {
  const { quizId, round, correct } = answer;
  const first = round && (await prisma.quizAnswer.findFirst({ where: { userId, quizId, round } }));
  if (first && (correct || !first.correct)) return correct;
  const create = { ...answer, id, userId, given: JSON.stringify(answer.given), at: new Date(answer.at) };
  const stored = await prisma.quizAnswer.upsert({ where: { id }, create, update: {} });
  if (stored.userId !== userId || stored.quizId !== quizId) return null;
  if (first && first.id !== id) await prisma.quizAnswer.delete({ where: { id: first.id } });
  return stored.correct;
}
