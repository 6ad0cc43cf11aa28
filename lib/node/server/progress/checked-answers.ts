// A learner's answers to one question, in own words and with their first checks complete.
import 'server-only';
import type { Depth } from '#lib/cards/card.ts';
import { findAttempt, type ListedScore } from '#lib/node/store/attempts.ts';
import type { Interview } from '#lib/practice/interview/interview.ts';
import { isScored } from '#lib/practice/interview/score.ts';

/**
 * `scores` are oldest first, and the answers newest first. They are loaded one by one, since the latest is mostly
 * enough. `level` is for an attempt that has stored none.
 */
export async function* checkedAnswers(
  userId: string,
  scores: readonly ListedScore[],
  level: Depth,
): AsyncGenerator<{ readonly id: string; readonly interview: Interview }> {
  for (const { id, questionId } of scores.filter((score) => score.isSpoken && isScored(score)).toReversed()) {
    const stored = (await findAttempt(userId, questionId, id))?.interview;
    if (stored) yield { id, interview: { level, ...stored } };
  }
}
