// Gives each chapter that ends tonight a question of an earlier chapter. Nothing is stored: only the answers from
// before the evening count, so a reload finds the same question, also after it was answered.
import 'server-only';
import { defaultDepth } from '#lib/cards/depth.ts';
import { earlierQuestionOf } from '#lib/node/course/quiz/earlier.ts';
import { withColours } from '#lib/node/course/quiz/shown-quiz.ts';
import { listQuizAnswers } from '#lib/node/store/quiz-answers.ts';
import type { ShownEvening, ShownStep } from '#lib/plan/shown.ts';
import { closingQuiz } from '#lib/plan/types.ts';
import type { StepWithEarlier } from '#lib/quiz/earlier-question.ts';
import { readEvenings, readSettings } from '../request/reads.ts';
import { passagesRead } from './taught.ts';

const asksQuestions = ({ passages }: ShownStep): boolean => passages?.includes(closingQuiz) ?? false;

export async function withEarlierQuestions(
  userId: string,
  evening: ShownEvening,
  startedAt: number,
): Promise<ShownEvening> {
  if (!evening.steps.some((step) => step.state === 'open' && asksQuestions(step))) return evening;
  const level = (await readSettings(userId))?.level ?? defaultDepth;
  const read = await passagesRead(userId, level, await readEvenings(userId));
  const asked = new Set((await listQuizAnswers(userId)).flatMap(({ quizId, at }) => (at < startedAt ? quizId : [])));
  const steps: StepWithEarlier[] = [];
  for (const step of evening.steps) {
    const earlier = asksQuestions(step) && earlierQuestionOf(step.id, { level, read, asked });
    if (earlier) asked.add(earlier.quiz.id);
    steps.push(earlier ? { ...step, earlier: { ...earlier, quiz: await withColours(earlier.quiz) } } : step);
  }
  return { ...evening, steps };
}
