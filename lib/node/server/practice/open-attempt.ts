// Opens a stored attempt as an interview, whichever release stored it.
import 'server-only';
import { rubricOf } from '#lib/node/course/practice/rubrics.ts';
import type { Attempt } from '#lib/node/store/attempts.ts';
import { type Interview, turnOf } from '#lib/practice/interview/interview.ts';
import { nothingHeard } from '#lib/practice/interview/moves.ts';
import { inCurrentFormat } from '#lib/practice/interview/stored-format.ts';
import type { Level } from '#lib/practice/rubric.ts';
import { attemptHrefOf } from '#lib/practice/sheet/own-text.ts';

/** `level` is for an attempt that has none stored. A former template gets an interview for its waiting moves. */
export function openInterview(
  { interview, questionId, paragraph, ticked }: Pick<Attempt, 'interview' | 'questionId' | 'paragraph' | 'ticked'>,
  level: Level,
): Interview {
  if (interview) return { ...interview, level: interview.level ?? level };
  const corrections = Object.fromEntries(rubricOf(questionId).points.map(({ id }, at) => [id, ticked.includes(at)]));
  const answer = { ...turnOf(paragraph, nothingHeard), corrections };
  return {
    ...inCurrentFormat({ version: 0, stage: 'design', seed: 0, answer, followUps: [], rounds: [], cards: [] }),
    level,
  };
}

/** Of an answer in the learner's own words, outside a mock. `attempts` has the newest first. */
export function latestAnswerHrefOf(attempts: readonly Attempt[]): string | undefined {
  const latest = attempts.find(({ isSpoken, interview }) => isSpoken && !interview?.mock);
  return latest && attemptHrefOf(latest.questionId, latest);
}
