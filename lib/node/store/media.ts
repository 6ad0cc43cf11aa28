// The table Media: a learner's pictures and sounds.
import { connect, type Owner, type Transaction } from './database.ts';
import { inChunks } from './sql.ts';

export type MediaRow = { readonly name: string; readonly bytes: Uint8Array<ArrayBuffer> };

export async function findMedia(owner: Owner, name: string): Promise<MediaRow | null> {
  const { prisma, userId } = await connect(owner);
  return prisma.media.findUnique({ where: { userId_name: { userId, name } }, omit: { userId: true } });
}

/** In bytes, by name. Prisma could only measure a file by loading it. */
export async function findMediaSizes(owner: Owner): Promise<ReadonlyMap<string, number>> {
  const { query, userId } = await connect(owner);
  return new Map(
    await query<[string, number]>('SELECT name, length(bytes) FROM Media WHERE userId = :userId', { userId }),
  );
}

/** Read one at a time, because together they may be large. */
export async function* eachMediaFile(userId: string): AsyncGenerator<MediaRow> {
  for (const name of (await findMediaSizes(userId)).keys()) {
    const file = await findMedia(userId, name);
    if (file) yield file;
  }
}

/** A name is a hash of the bytes, so a file that is there stays. */
export async function addMedia({ prisma, userId }: Transaction, { name, bytes }: MediaRow): Promise<void> {
  const where = { userId_name: { userId, name } };
  await prisma.media.upsert({ where, create: { userId, name, bytes }, update: {}, select: { name: true } });
}

export async function deleteMedia({ prisma, userId }: Transaction, names: readonly string[]): Promise<void> {
  for (const some of inChunks(names)) await prisma.media.deleteMany({ where: { userId, name: { in: some } } });
}
