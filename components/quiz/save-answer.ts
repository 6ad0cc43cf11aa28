import { save } from '#lib/browser/save.ts';
import { isDontKnow } from '#lib/quiz/quiz.ts';
import { notStated } from '#lib/quiz/sureness.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';

/** Without a sureness, “I don’t know” would count as an answer of the placement test. */
export function logAnswer(input: WorkInputs['answer']): void {
  void save({ kind: 'answer', input: isDontKnow(input.given) ? { ...input, sureness: notStated } : input });
}

/** Saves an answer, and makes a card of a miss. `seed` names the generated history, if the question has one. */
export function saveAnswer(input: WorkInputs['answer'], isRight: boolean, seed?: number): void {
  logAnswer(input);
  if (!isRight) void save({ kind: 'miss', input: { kind: 'quiz', id: input.quizId, seed, isShared: true } });
}
