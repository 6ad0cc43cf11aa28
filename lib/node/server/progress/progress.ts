// The lessons a learner has read, the cards they have kept, and totals.
import 'server-only';
import { mainLessons } from '#content/path.ts';
import { comesWithReading } from '#lib/cards/card.ts';
import type { LocalDay } from '#lib/day.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { dueCount } from '../plan/due-cards.ts';
import { newestAnswers } from '../quiz/quiz-answers.ts';
import { readCourseStates, readLessons, readScores } from '../request/reads.ts';

export const readSlugs = async (userId: string): Promise<readonly string[]> => [...(await readLessons(userId)).keys()];

/**
 * Ids of the course's cards that this learner has kept and not set aside. For the named lessons that they have read,
 * that includes the cards that come with reading, as the lesson page shows.
 */
export async function keptCards(userId: string, ...slugs: readonly string[]): Promise<readonly string[]> {
  const [states, read] = await Promise.all([readCourseStates(userId), readLessons(userId)]);
  const ofRead = slugs.flatMap((slug) => (read.has(slug) ? (lessonBySlug(slug)?.cards ?? []) : []));
  const kept = new Set([
    ...states.keys(),
    ...ofRead.flatMap((card) => (comesWithReading(card, mainLessons) ? card.id : [])),
  ]);
  return [...kept].filter((id) => !states.get(id)?.aside);
}

/** The totals of an account. */
export type AccountTotals = {
  readonly due: number;
  readonly read: number;
  /** Quiz questions with an answer, each counted once. */
  readonly answered: number;
  readonly attempts: number;
};

export async function loadCounts(userId: string, today: LocalDay): Promise<AccountTotals> {
  const [due, read, answers, attempts] = await Promise.all([
    dueCount(userId, today),
    readLessons(userId),
    newestAnswers(userId),
    readScores(userId),
  ]);
  return {
    due,
    read: read.size,
    answered: answers.length,
    attempts: attempts.length,
  };
}
