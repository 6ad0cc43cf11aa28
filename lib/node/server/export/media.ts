import 'server-only';
import type { MediaFile } from '#lib/node/anki/write/package.ts';
import type { Database } from '../db.ts';

/** A learner's pictures and sounds, read one at a time, because together they may be large. */
export async function* eachMediaFile(db: Database, userId: string): AsyncGenerator<MediaFile> {
  for (const { name } of await db.media.findMany({ where: { userId }, select: { name: true } })) {
    yield* await db.media.findMany({ where: { userId, name }, omit: { userId: true } });
  }
}
