// The table LessonRead: when a learner read each lesson.
import { type Depth, depths } from '#lib/cards/card.ts';
import { connect, type Owner, type Transaction } from './database.ts';
import { inMs } from './sql.ts';

const select = `SELECT slug, ${inMs('at')} FROM LessonRead WHERE userId = :userId ORDER BY at`;

/** The times by slug, oldest first. */
export async function findLessonsRead(owner: Owner): Promise<ReadonlyMap<string, number>> {
  const { query, userId } = await connect(owner);
  return new Map(await query<[string, number]>(select, { userId }));
}

const selectLevels = 'SELECT slug, level FROM LessonRead WHERE userId = :userId';

/** The level at which each lesson was read. An older row has none. */
export async function findLevelsRead(owner: Owner): Promise<ReadonlyMap<string, Depth | undefined>> {
  const { query, userId } = await connect(owner);
  const rows = await query<[string, string | null]>(selectLevels, { userId });
  return new Map(rows.map(([slug, level]) => [slug, depths.find((depth) => depth === level)]));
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
