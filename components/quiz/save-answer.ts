import { save } from '#lib/browser/save.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';

/** Saves an answer, and makes a card of a wrong one. `seed` names the generated history, if the question has one. */
export function saveAnswer(input: WorkInputs['answer'], isRight: boolean, seed?: number): void {
  void save({ kind: 'answer', input });
  if (!isRight) void save({ kind: 'miss', input: { kind: 'quiz', id: input.quizId, seed, isShared: true } });
}
