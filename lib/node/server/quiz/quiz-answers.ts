// Answers to quiz questions. All are stored, and the newest counts.
import 'server-only';
import { placement } from '#content/path.ts';
import { uniqueBy } from '#lib/lists.ts';
import type { Predicted } from '#lib/quiz/calibration.ts';
import { isPlacementPass, mayBeFromPlacement, showsKnowledge } from '#lib/quiz/placement.ts';
import type { QuizResponse } from '#lib/quiz/quiz.ts';
import { readQuizAnswers } from '../request/reads.ts';

type KeptAnswer = { readonly quizId: string; readonly given: QuizResponse; readonly correct: boolean };

/**
 * The newest answer to each question, or only to the given questions. What the learner did not know in the placement
 * test is left out, so that its lesson asks it again.
 */
export async function newestAnswers(userId: string, quizIds?: readonly string[]): Promise<readonly KeptAnswer[]> {
  const all = await readQuizAnswers(userId, quizIds);
  const first = placement.flatMap(({ quiz }) => all.find(({ quizId }) => quizId === quiz) ?? []);
  const untaught = first.filter((one) => mayBeFromPlacement(one) && !showsKnowledge(one));
  const answers = all.filter((one) => !isPlacementPass(one) && !untaught.includes(one)).toReversed();
  return uniqueBy(answers, ({ quizId }) => quizId).map(({ quizId, given, correct }) => ({ quizId, given, correct }));
}

/** Answers that were asked for their certainty, oldest first. */
export async function answersWithSureness(userId: string): Promise<readonly Predicted[]> {
  return (await readQuizAnswers(userId)).flatMap(({ quizId: key, sureness, correct, at }) =>
    sureness === null ? [] : { key, sureness, correct, at },
  );
}
