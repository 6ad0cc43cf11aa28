// The table LessonRead: when a learner read each lesson.
import { type Depth, depths } from '#lib/cards/card.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

/** An older row has no level. */
type LessonRead = { readonly at: number; readonly level: Depth | undefined };

/** By slug, oldest first. */
export async function findLessonsRead(owner: Owner): Promise<ReadonlyMap<string, LessonRead>> {
  const { query, userId } = await connect(owner);
  const sql = `SELECT slug, ${inMs('at')}, level FROM LessonRead WHERE userId = :userId ORDER BY at`;
  const rows = await query<[string, number, string | null]>(sql, { userId });
  return new Map(rows.map(([slug, at, level]) => [slug, { at, level: depths.find((depth) => depth === level) }]));
}

export async function saveLessonRead(
  { prisma, userId }: Transaction,
  slug: string,
  time: number,
  level: Depth,
): Promise<void> {
  const row = { at: new Date(time), level };
  await prisma.lessonRead.upsert({
    where: { userId_slug: { userId, slug } },
    create: { userId, slug, ...row },
    update: row,
  });
}
