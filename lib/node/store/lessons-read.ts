// The table LessonRead: when a learner read each lesson.
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

const select = `SELECT slug, ${inMs('at')} FROM LessonRead WHERE userId = :userId ORDER BY at`;

/** The times by slug, oldest first. */
export async function findLessonsRead(owner: Owner): Promise<ReadonlyMap<string, number>> {
  const { query, userId } = await connect(owner);
  return new Map(await query<[string, number]>(select, { userId }));
}

export async function saveLessonRead({ prisma, userId }: Transaction, slug: string, time: number): Promise<void> {
  const at = new Date(time);
  await prisma.lessonRead.upsert({
    where: { userId_slug: { userId, slug } },
    create: { userId, slug, at },
    update: { at },
  });
}
