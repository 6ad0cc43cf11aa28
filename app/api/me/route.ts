import { z } from 'zod';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { changedLessons } from '#lib/node/server/lessons/reading.ts';
import { dueCount } from '#lib/node/server/plan/due-cards.ts';
import { keptCards, readSlugs } from '#lib/node/server/progress/progress.ts';
import { newestAnswers } from '#lib/node/server/quiz/quiz-answers.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { listExerciseResults } from '#lib/node/store/exercise-work.ts';
import { listLevelsWon } from '#lib/node/store/level-results.ts';
import { findSettings } from '#lib/node/store/plans.ts';

export const dynamic = 'force-dynamic';

const query = z.object({ lesson: z.string().max(80).optional() });
const headers = { 'Cache-Control': 'private, no-store' };

/**
 * What static pages need to know about the viewer, and the server's time. `?lesson=slug` adds that lesson's answers.
 * Never makes a guest.
 */
export async function GET(request: Request) {
  const asked = query.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!asked.success) return Response.json({ kind: 'bad-input' }, { status: 400, headers });
  const who = await viewer();
  const now = Date.now();
  if (!who) {
    const nothing = { due: 0, read: [], changed: {}, kept: [], answers: [], levels: [], exercises: [] };
    return Response.json({ now, who: null, ...nothing }, { headers });
  }
  const lesson = asked.data.lesson === undefined ? undefined : lessonBySlug(asked.data.lesson);
  const [due, read, changed, kept, answers, levels, exercises, settings] = await Promise.all([
    learnerDay(now).then((today) => dueCount(who.id, today)),
    readSlugs(who.id),
    changedLessons(who.id),
    keptCards(who.id, lesson?.slug),
    lesson
      ? newestAnswers(
          who.id,
          lesson.quizzes.map((quiz) => quiz.id),
        )
      : [],
    listLevelsWon(who.id),
    listExerciseResults(who.id),
    findSettings(who.id),
  ]);
  const name = who.name ?? who.email;
  const own = { due, read, changed, kept, answers, levels, exercises, depth: settings?.level };
  // Read the clock last, because the browser compares it with its own when the response arrives.
  return Response.json({ now: Date.now(), viewerId: who.id, who: { name, guest: who.guest }, ...own }, { headers });
}
