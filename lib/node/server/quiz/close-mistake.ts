// A missed question that is right in a round on a later day counts as “Good” for its card. That closes the mistake by
// the log's own rule, also for a learner who never opens their cards.
import 'server-only';
import { missedAtOf } from '#lib/cards/schedule/mistake.ts';
import type { Day } from '#lib/day.ts';
import { transact } from '#lib/node/store/database.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import { findLogsWithMisses } from '#lib/node/store/review-log.ts';
import type { QuizResponse } from '#lib/quiz/quiz.ts';
import { appendEventIn } from '../cards/reviews.ts';
import { cardsOfQuestion } from './question-card.ts';

type RightAnswer = { readonly id: string; readonly quizId: string; readonly given: QuizResponse; readonly at: number };

/** `day` is the learner's day at the time of the answer. Repeating it changes nothing. */
export async function closeMistake(userId: string, { id, quizId, given, at }: RightAnswer, day: Day): Promise<void> {
  if ((await listQuizAnswers(userId, [quizId])).every(({ correct }) => correct)) return;
  const cardIds = cardsOfQuestion(quizId, [given].flat()[0]);
  await transact(userId, async (tx) => {
    const logs = await findLogsWithMisses(tx, cardIds);
    const open = cardIds.filter((one) => (missedAtOf(one, logs.get(one) ?? [], day) ?? day.start) < day.start);
    const good = { kind: 'grade', grade: 3, seenVersion: 'any', waited: true } as const;
    for (const cardId of open) await appendEventIn(tx, { ...good, id: `${id} ${cardId}`, cardId }, at);
  });
}
