// Which answers came from memory: in own words, on a later day than a checked answer in own words, and before anything
// on that day had shown the answer. Only such an answer can make its question ready. A template, an earlier try, the
// chapter and the cheat sheet as a step all show it. The site does not record other reading.
import 'server-only';
import { chapters } from '#content/path.ts';
import { dateAt } from '#lib/day.ts';
import type { ListedScore } from '#lib/node/store/attempts.ts';
import type { StoredEvening } from '#lib/node/store/evenings.ts';
import { isScored } from '#lib/practice/verdict/score.ts';
import { readEvenings, readLessons, readScores } from '../request/reads.ts';

/** Steps have no times, so their order tells whether the chapter or the cheat sheet came before the question. */
function wasShownIn({ startedAt, steps }: StoredEvening, { questionId, at }: ListedScore, chapter: string): boolean {
  const first = steps.find((step) => {
    if (step.kind === 'answer') return step.question === questionId;
    return step.outcome !== 'moved' && (step.kind === 'sheet' || (step.kind === 'lesson' && step.slug === chapter));
  });
  return startedAt <= at.getTime() && first !== undefined && first.kind !== 'answer';
}

/** The ids of these attempts. */
export async function unseenAttempts(userId: string, zone: string): Promise<ReadonlySet<string>> {
  const [scores, evenings, lessons] = await Promise.all([
    readScores(userId),
    readEvenings(userId),
    readLessons(userId),
  ]);

  function wasShown(score: ListedScore, date: string): boolean {
    const chapter = chapters.find(({ question }) => question === score.questionId)?.lesson ?? '';
    const read = lessons.get(chapter);
    if (read && read.at <= score.at.getTime() && dateAt(read.at, zone) === date) return true;
    return evenings.some((evening) => evening.date === date && wasShownIn(evening, score, chapter));
  }

  const lastDates = new Map<string, string>();
  const answered = new Set<string>();
  const unseen = new Set<string>();
  for (const score of scores) {
    const date = dateAt(score.at.getTime(), zone);
    const isLaterDay = answered.has(score.questionId) && lastDates.get(score.questionId) !== date;
    if (score.isSpoken && isLaterDay && !wasShown(score, date)) unseen.add(score.id);
    if (score.isSpoken && isScored(score)) answered.add(score.questionId);
    lastDates.set(score.questionId, date);
  }
  return unseen;
}
