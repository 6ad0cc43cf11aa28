// When a learner read each lesson, and which corrections came later. Reading again changes the date only if the lesson was corrected in
// between, so that each correction is shown once.
import 'server-only';
import { allLessons, lessonBySlug } from '#lib/node/course/lessons.ts';
import { lastRevised, revisedSince } from '#lib/node/course/revised.ts';
import { database, type Transaction } from '../db.ts';

/** Saves that this learner read the lesson at this time. */
export async function storeReading(db: Transaction, userId: string, slug: string, at: Date): Promise<void> {
  await db.lessonRead.upsert({
    where: { userId_slug: { userId, slug } },
    create: { userId, slug, at },
    update: {},
  });
  const lesson = lessonBySlug(slug);
  const revised = lesson ? lastRevised(lesson) : null;
  if (revised === null || at < revised) return;
  await db.lessonRead.updateMany({ where: { userId, slug, at: { lt: revised } }, data: { at } });
}

/** The lessons corrected since this learner read them, in the order of the course, each with the number of new corrections. */
export async function changedLessons(userId: string): Promise<Readonly<Record<string, number>>> {
  const db = await database();
  const rows = await db.lessonRead.findMany({ where: { userId }, select: { slug: true, at: true } });
  const readAt = new Map(rows.map(({ slug, at }) => [slug, at]));
  const counted = allLessons().map((lesson) => {
    const at = readAt.get(lesson.slug);
    return [lesson.slug, at ? revisedSince(lesson, at) : 0] as const;
  });
  return Object.fromEntries(counted.filter(([, count]) => count > 0));
}
