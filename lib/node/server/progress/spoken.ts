// How a learner's last spoken answers went, at the level that they prepare for.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { depthNames } from '#lib/cards/depth.ts';
import { allQuestions, questionById } from '#lib/node/course/practice/questions.ts';
import { findMockBefore, listAttempts } from '#lib/node/store/attempts.ts';
import { verdictOf } from '#lib/practice/interview/verdict.ts';
import { describeVerdict } from '#lib/practice/interview/wording.ts';
import { levelReached } from '#lib/practice/mock/report.ts';
import { meetsBar } from '../plan/answer-strength.ts';

export type Spoken = {
  readonly questions: ReadonlyMap<string, { readonly canAnswer: boolean; readonly state: string }>;
  /** A sentence on the last mock interview that was finished; empty before the first. */
  readonly mock: string;
};

export async function loadSpoken(userId: string, level: Depth): Promise<Spoken> {
  const questions = new Map<string, { canAnswer: boolean; state: string }>();
  for (const question of allQuestions()) {
    const [attempt] = await listAttempts(userId, question.id, 1);
    if (!attempt) continue;
    const verdict = attempt.isSpoken && attempt.interview && verdictOf(question, { ...attempt.interview, level });
    const state = !verdict
      ? 'not aloud yet'
      : verdict.isMet
        ? `needed ${verdict.prompts} prompts`
        : describeVerdict(verdict);
    questions.set(question.id, { canAnswer: meetsBar(attempt, level), state });
  }
  const mock = await findMockBefore(userId, new Date());
  const rubric = mock && questionById(mock.questionId);
  if (!rubric || mock.interview?.stage !== 'end') return { questions, mock: '' };
  const reached = levelReached(rubric, { level, ...mock.interview });
  return {
    questions,
    mock: `Your last mock reached ${reached ? `${depthNames[reached].toLowerCase()} level` : 'no level yet'}.`,
  };
}
