// GET /api/me: what static pages need to know about the viewer, and the server's time.

import * as z from 'zod';
import { lessonBySlug, quizzesOf } from '#lib/node/course/lessons.ts';
import { heldProof } from '#lib/node/server/account/guest-proof.ts';
import { jsonRoute } from '#lib/node/server/http/json-route.ts';
import { changedLessons } from '#lib/node/server/lessons/reading.ts';
import { dueCount } from '#lib/node/server/plan/due-cards.ts';
import { keptCards, readSlugs } from '#lib/node/server/progress/progress.ts';
import { newestAnswers } from '#lib/node/server/quiz/quiz-answers.ts';
import { readExerciseResults, readPuzzlesWon, readSettings } from '#lib/node/server/request/reads.ts';
import { hasDeclinedGuest, session } from '#lib/node/server/session/session.ts';
import { wasSignedOut } from '#lib/node/server/session/sign-outs.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findProfile } from '#lib/node/store/users.ts';
import { findSurvivor } from '#lib/node/store/whole-user/departures.ts';

const query = z.object({ lesson: z.string().max(80).optional() });
const noMarks = { due: 0, read: [], changed: {}, kept: [], answers: [], levels: [], exercises: [] };

/** `?lesson=slug` adds that lesson's answers. Never makes a guest. */
export const GET = jsonRoute(async (request) => {
  const asked = query.safeParse(Object.fromEntries(new URL(request.url).searchParams));
  if (!asked.success) return Response.json({ kind: 'bad-input' }, { status: 400 });
  const who = await viewer();
  const now = Date.now();
  if (!who) {
    const ended = await session();
    const signedOutId = ended && (await wasSignedOut(ended, now)) ? ended.userId : undefined;
    const isDeleted = signedOutId && !(await findProfile(await findSurvivor(signedOutId)));
    return { now, who: null, signedOutId, isDeleted, ...noMarks };
  }
  const lesson = asked.data.lesson === undefined ? undefined : lessonBySlug(asked.data.lesson);
  const [due, read, changed, kept, answers, won, exercises, settings] = await Promise.all([
    learnerDay(now).then((today) => dueCount(who.id, today)),
    readSlugs(who.id),
    changedLessons(who.id),
    keptCards(who.id, lesson?.slug),
    lesson
      ? newestAnswers(
          who.id,
          quizzesOf(lesson).map((quiz) => quiz.id),
        )
      : [],
    readPuzzlesWon(who.id),
    readExerciseResults(who.id),
    readSettings(who.id),
  ]);
  const name = who.name ?? who.email;
  const levels = won.map(({ puzzle, best }) => ({ level: puzzle, best }));
  const own = { due, read, changed, kept, answers, levels, exercises, depth: settings?.level };
  const declined = (await hasDeclinedGuest()) && { hasDeclinedGuest: true, declinedGuest: await heldProof() };
  // Read the clock last, because the browser compares it with its own when the response arrives.
  return { now: Date.now(), viewerId: who.id, who: { name, guest: who.guest }, ...declined, ...own };
});
