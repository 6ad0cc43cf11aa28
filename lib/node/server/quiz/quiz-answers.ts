// Answers to quiz questions. The server judges each answer itself, stores all, and counts the newest.
import 'server-only';
import { quizById } from '#lib/node/course/cards.ts';
import { transact } from '#lib/node/store/database.ts';
import { addQuizAnswer, listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import type { Predicted, Sureness } from '#lib/quiz/calibration.ts';
import type { Judge } from '#lib/quiz/quiz.ts';
import { fitsQuestion, type Given, isCorrect } from '#lib/quiz/quiz.ts';

type AnswerResult =
  | { readonly kind: 'saved'; readonly correct: boolean }
  | { readonly kind: 'no-such-question' }
  | { readonly kind: 'bad-input'; readonly message: string };

type KeptAnswer = { readonly quizId: string; readonly given: Given; readonly correct: boolean };

type GivenAnswer = {
  readonly id: string;
  readonly quizId: string;
  readonly given: Given;
  /** How certain the learner was, if the question asked. */
  readonly sureness?: Sureness | undefined;
};

const judgeByText: Judge = (quizId, given) => {
  const quiz = quizById(quizId);
  if (!quiz) return 'no-such-question';
  if (quiz.kind === 'trace' || !fitsQuestion(quiz, given)) return 'no-answer';
  return isCorrect(quiz, given);
};

/** Why this answer cannot be saved, or null. Checks only the course, not the database. */
export function answerFault(
  { quizId, given }: GivenAnswer,
  judge = judgeByText,
): Exclude<AnswerResult, { kind: 'saved' }> | null {
  const judged = judge(quizId, given);
  if (judged === 'no-such-question') return { kind: 'no-such-question' };
  return judged === 'no-answer' ? { kind: 'bad-input', message: 'given: not an answer to this question' } : null;
}

/** Saves an answer. The client makes the `id`; repeating it changes nothing. */
export async function storeAnswer(
  userId: string,
  input: GivenAnswer,
  now: number,
  judge = judgeByText,
): Promise<AnswerResult> {
  const { quizId } = input;
  const correct = judge(quizId, input.given);
  if (typeof correct !== 'boolean') return answerFault(input, () => correct) ?? { kind: 'no-such-question' };
  const answer = { quizId, given: input.given, correct, sureness: input.sureness ?? null, at: now };
  const stored = await transact(userId, (tx) => addQuizAnswer(tx, input.id, answer));
  return stored === null ? { kind: 'bad-input', message: 'id: already used' } : { kind: 'saved', correct: stored };
}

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
