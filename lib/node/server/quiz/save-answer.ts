// The server judges each quiz answer itself. That loads the lock engine, which reading the answers does not need.
import 'server-only';
import { placement } from '#content/path.ts';
import type { Day } from '#lib/day.ts';
import { judgeAnswer } from '#lib/node/course/quiz/bank.ts';
import { transact } from '#lib/node/store/database.ts';
import { addQuizAnswer } from '#lib/node/store/quiz-answers.ts';
import { showsKnowledge } from '#lib/quiz/placement.ts';
import { isDontKnow } from '#lib/quiz/quiz.ts';
import { notStated } from '#lib/quiz/sureness.ts';
import type { WorkInputs } from '#lib/sync/operation.ts';
import { closeMistake } from './close-mistake.ts';

type AnswerResult =
  | { readonly kind: 'saved'; readonly correct: boolean }
  | { readonly kind: 'no-such-question' }
  | { readonly kind: 'bad-input'; readonly message: string };

type GivenAnswer = Readonly<WorkInputs['answer']>;
type Fault = Exclude<AnswerResult, { kind: 'saved' }>;

function judge({ quizId, given, sureness }: GivenAnswer): boolean | Fault {
  const judged = judgeAnswer(quizId, given);
  if (judged === 'no-such-question') return { kind: judged };
  if (isDontKnow(given) && (sureness === notStated || placement.some(({ quiz }) => quiz === quizId))) return false;
  return judged === 'no-answer' ? { kind: 'bad-input', message: 'given: not an answer to this question' } : judged;
}

/** Why this answer cannot be saved, or null. Checks only the course, not the database. */
export function answerFault(answer: GivenAnswer): Fault | null {
  const judged = judge(answer);
  return typeof judged === 'boolean' ? null : judged;
}

/** Saves an answer. The client makes the `id`; repeating it changes nothing. */
export async function storeAnswer(userId: string, input: GivenAnswer, now: number): Promise<AnswerResult> {
  const { quizId, given, sureness = null, round = null } = input;
  const correct = judge(input);
  if (typeof correct !== 'boolean') return correct;
  const answer = { quizId, given, correct, sureness, round, at: now };
  const stored = await transact(userId, (tx) => addQuizAnswer(tx, input.id, answer));
  return stored === null ? { kind: 'bad-input', message: 'id: already used' } : { kind: 'saved', correct: stored };
}

/** Also closes the mistake that the answer puts right. A lesson's answer closes none: its page shows the solution. */
export async function saveAnswer(
  userId: string,
  input: GivenAnswer,
  at: number,
  findDay: (at: number) => Promise<Day>,
): Promise<AnswerResult> {
  const result = await storeAnswer(userId, input, at);
  if (result.kind === 'saved' && showsKnowledge({ correct: result.correct, sureness: input.sureness ?? null }))
    await closeMistake(userId, { ...input, at }, await findDay(at));
  return result;
}
