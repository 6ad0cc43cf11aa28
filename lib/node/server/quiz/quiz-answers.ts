// Answers to quiz questions. All are stored, and the newest counts.
import 'server-only';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import type { Predicted } from '#lib/quiz/calibration.ts';
import type { Given } from '#lib/quiz/quiz.ts';

type KeptAnswer = { readonly quizId: string; readonly given: Given; readonly correct: boolean };

/** The newest answer to each question, or only to the given questions. */
export async function newestAnswers(userId: string, quizIds?: readonly string[]): Promise<readonly KeptAnswer[]> {
  const answers = (await listQuizAnswers(userId, quizIds)).toReversed();
  const seen = new Set<string>();
  const newest = answers.filter(({ quizId }) => !seen.has(quizId) && seen.add(quizId));
  return newest.map(({ quizId, given, correct }) => ({ quizId, given, correct }));
}

/** Answers with a stated certainty, oldest first. */
export async function answersWithSureness(userId: string): Promise<readonly Predicted[]> {
  return (await listQuizAnswers(userId)).flatMap(({ quizId: key, sureness, correct, at }) =>
    sureness === null ? [] : { key, sureness, correct, at },
  );
}
