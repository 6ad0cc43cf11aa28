// The answers that open a learner's cheat sheet: the latest that they kept for each question.
import 'server-only';
import { chapters } from '#content/path.ts';
import type { Depth } from '#lib/cards/card.ts';
import { allQuestions, type CourseQuestion, questionById } from '#lib/node/course/practice/questions.ts';
import type { ListedScore } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { type KeptAnswer, keptAnswerOf } from '#lib/practice/interview/kept.ts';
import { readScores } from '../request/reads.ts';
import { checkedAnswers } from './checked-answers.ts';

export type SheetAnswer = { readonly title: string; readonly href: string; readonly kept: KeptAnswer };

/** Editing an answer reopens its checks. Without a finished one it stays on the sheet, marked as not checked. */
async function latestKept(
  userId: string,
  question: CourseQuestion,
  scores: readonly ListedScore[],
  level: Depth,
): Promise<SheetAnswer | null> {
  let edited: SheetAnswer | null = null;
  for await (const { id, interview } of checkedAnswers(userId, scores, level)) {
    const kept = keptAnswerOf(question, { ...interview, stage: 'end' });
    const answer = kept && {
      title: question.title,
      href: `/practice/${interview.mock ? 'mock' : question.id}/${id}`,
      kept,
    };
    if (answer && interview.stage === 'end') return answer;
    edited ??= answer;
  }
  return edited;
}

/** The chapters' questions come first, in the order of the course. */
export async function loadKeptAnswers(userId: string): Promise<readonly SheetAnswer[]> {
  const [scores, level] = await Promise.all([readScores(userId), findDepth(userId)]);
  const ids = new Set([...chapters.map(({ question }) => question), ...allQuestions().map(({ id }) => id)]);
  const answers: SheetAnswer[] = [];
  for (const id of ids) {
    const answer = await latestKept(
      userId,
      questionById(id)!,
      scores.filter(({ questionId }) => questionId === id),
      level,
    );
    if (answer) answers.push(answer);
  }
  return answers;
}
