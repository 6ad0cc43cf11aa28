// How strong a learner's answers to the practice questions were, for the level that they prepare for.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { isBeyond } from '#lib/cards/depth.ts';
import { dateAt } from '#lib/day.ts';
import { isOnPath } from '#lib/node/course/path.ts';
import { allQuestions, minutesToAnswer } from '#lib/node/course/practice/questions.ts';
import { listScores } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { weaknessOf } from '#lib/plan/question-choice.ts';
import type { PracticeQuestion, Said, Strength } from '#lib/plan/types.ts';
import type { Score } from '#lib/practice/interview/score.ts';
import type { Rubric } from '#lib/practice/rubric.ts';

export function strengthOf({ points }: Rubric, { ticked, mistakes }: Score, level: Depth): Strength {
  const weights = points.map((point) => (isBeyond(point.level, level) ? 0 : point.weight));
  const expected = weights.reduce((sum, weight) => sum + weight, 0);
  const said = ticked.reduce((sum, at) => sum + (weights[at] ?? 0), 0);
  return { share: said / Math.max(1, expected), hasMistake: (mistakes ?? 0) > 0 };
}

/** `answers` are oldest first. */
function lastOf(answers: readonly Said[]): Said | null {
  const last = answers.at(-1);
  const weak = answers.slice(answers.findLastIndex((answer) => !weaknessOf(answer)) + 1);
  return last ? { ...last, weakDays: new Set(weak.map(({ on }) => on)).size } : null;
}

/** Every question with the learner's last answer, for the planner. */
export async function practiceQuestions(userId: string, zone: string): Promise<readonly PracticeQuestion[]> {
  const [level, rows] = await Promise.all([findDepth(userId), listScores(userId)]);
  return allQuestions().map((question) => {
    const answers = rows
      .filter(({ questionId }) => questionId === question.id)
      .map((row) => ({ on: dateAt(row.at.getTime(), zone), ...strengthOf(question, row, level) }));
    return { id: question.id, minutes: minutesToAnswer(question), extra: !isOnPath(question), said: lastOf(answers) };
  });
}
