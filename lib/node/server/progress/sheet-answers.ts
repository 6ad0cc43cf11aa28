// The answers on a learner's cheat sheet: one for each question that they tried, or whose chapter they read.
import 'server-only';
import { chapters } from '#content/path.ts';
import type { LocalDay } from '#lib/day.ts';
import { neededForCore } from '#lib/node/course/path.ts';
import { questionById } from '#lib/node/course/practice/questions.ts';
import { findAttempts } from '#lib/node/store/attempts.ts';
import { findDepth } from '#lib/node/store/plans.ts';
import { type SheetAnswer, sheetAnswerOf } from '#lib/practice/sheet/sheet-answer.ts';
import { type QuestionStanding, readStandings } from '../plan/standing.ts';
import { passagesTaught } from '../plan/taught.ts';
import { loadPointsPutRight } from './known-since.ts';

/**
 * The last answer in own words, and a template if one came after it. An answer that was left before anything was judged
 * does not replace an earlier one.
 */
function shownAttemptsOf({ scores, last }: QuestionStanding): readonly string[] {
  const spoken = scores.findLastIndex(({ id, isSpoken }) => (last ? id === last.id : isSpoken));
  const template = scores.slice(spoken + 1).findLast(({ isSpoken }) => !isSpoken);
  return [scores[spoken], template].flatMap((score) => score?.id ?? []);
}

/** The chapters' questions come first, in the order of the course. */
export async function loadSheetAnswers(userId: string, day: LocalDay): Promise<readonly SheetAnswer[]> {
  const level = await findDepth(userId);
  const [standings, taught] = await Promise.all([
    readStandings(userId, level, day.zone),
    passagesTaught(userId, level),
  ]);
  const attempts = [...(await findAttempts(userId, standings.flatMap(shownAttemptsOf))).values()];
  const putRight = await loadPointsPutRight(userId, attempts, day);
  const tried = standings.map(({ question }) => question.id);
  const ofChapters = chapters.flatMap(({ lesson, question }) =>
    question && (tried.includes(question) || neededForCore(lesson).every((key) => taught.has(key))) ? question : [],
  );
  return [...new Set([...ofChapters, ...tried])].map((id) => {
    const own = attempts
      .filter(({ questionId }) => questionId === id)
      .map((one) => ({ ...one, putRight: putRight.get(one.id) }));
    return sheetAnswerOf(questionById(id)!, own, level);
  });
}
