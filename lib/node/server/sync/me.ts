// What static pages need to know about the viewer.
import 'server-only';
import * as z from 'zod';
import { lessonBySlug, quizzesOf } from '#lib/node/course/lessons.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { findSurvivor } from '#lib/node/store/whole-user/departures.ts';
import type { Me } from '#lib/sync/me.ts';
import { heldProof } from '../account/guest-proof.ts';
import { changedLessons } from '../lessons/reading.ts';
import { dueCount } from '../plan/due-cards.ts';
import { keptCards, readSlugs } from '../progress/progress.ts';
import { newestAnswers } from '../quiz/quiz-answers.ts';
import { readExerciseResults, readPuzzlesWon, readSettings } from '../request/reads.ts';
import { hasDeclinedGuest, session } from '../session/session.ts';
import { wasSignedOut } from '../session/sign-outs.ts';
import type { Viewer } from '../session/viewer.ts';
import { learnerDay } from '../session/zone.ts';

/** `lesson` adds that lesson's answers, or those of several with commas between them. */
export const meQuery = z.object({
  lesson: z
    .string()
    .max(1000)
    .transform((slugs) => slugs.split(','))
    .pipe(z.array(z.string().max(80)))
    .optional(),
});

const noMarks = { due: 0, read: [], changed: {}, kept: [], answers: [], levels: [], exercises: [] };

export async function loadMe(who: Viewer | null, asked: z.output<typeof meQuery>): Promise<Me> {
  const now = Date.now();
  if (!who) {
    const ended = await session();
    if (!ended || !(await wasSignedOut(ended, now))) return { who: null, ...noMarks };
    const isDeleted = !(await findProfile(await findSurvivor(ended.userId)));
    return { who: null, signedOutId: ended.userId, isDeleted, ...noMarks };
  }
  const lessons = [...new Set(asked.lesson)].flatMap((slug) => lessonBySlug(slug) ?? []);
  const quizIds = lessons.flatMap(quizzesOf).map(({ id }) => id);
  const [due, read, changed, kept, answers, won, exercises, settings] = await Promise.all([
    learnerDay(now).then((today) => dueCount(who.id, today)),
    readSlugs(who.id),
    changedLessons(who.id),
    keptCards(who.id, ...lessons.map(({ slug }) => slug)),
    quizIds.length > 0 ? newestAnswers(who.id, quizIds) : [],
    readPuzzlesWon(who.id),
    readExerciseResults(who.id),
    readSettings(who.id),
  ]);
  const name = who.name ?? who.email;
  const levels = won.map(({ puzzle, best }) => ({ level: puzzle, best }));
  const own = { due, read, changed, kept, answers, levels, exercises, ...(settings && { depth: settings.level }) };
  const declined = (await hasDeclinedGuest()) && { hasDeclinedGuest: true, declinedGuest: await heldProof() };
  return { viewerId: who.id, who: { name, guest: who.guest }, ...declined, ...own };
}
