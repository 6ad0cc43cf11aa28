// A learner's pictures and sounds.
import 'server-only';
import { readdir, readFile, stat } from 'node:fs/promises';
import { largest, mediaAddress, mediaIn, megabyte } from '#lib/cards/import.ts';
import { mediaTypeOf } from '#lib/node/anki/media-formats.ts';
import { database, type Transaction } from '../db.ts';

export type MediaFile = { readonly type: string; readonly bytes: Uint8Array<ArrayBuffer> };
type MediaPlan = { readonly folder: string; readonly added: readonly string[]; readonly dropped: readonly string[] };

export async function mediaOf(userId: string, name: string): Promise<MediaFile | null> {
  const [db, type] = [await database(), mediaTypeOf(name)];
  const row = await db.media.findUnique({ where: { userId_name: { userId, name } } });
  return row && type ? { type, bytes: row.bytes } : null;
}

export async function mediaInUse(db: Transaction, userId: string): Promise<ReadonlySet<string>> {
  const where = { userId, OR: [{ front: { contains: mediaAddress } }, { back: { contains: mediaAddress } }] };
  return new Set((await db.ownCard.findMany({ where, select: { front: true, back: true } })).flatMap(mediaIn));
}

/** Which files of this folder are new; null if they do not fit. If room is short, files that no card shows any more are dropped. */
export async function mediaPlan(userId: string, folder: string): Promise<MediaPlan | null> {
  const [db, names] = [await database(), await readdir(folder)];
  const rows = await db.$queryRaw<{ name: string; size: bigint }[]>`
    SELECT name, length(bytes) AS size FROM Media WHERE userId = ${userId}`;
  const sizes = new Map(rows.map(({ name, size }) => [name, Number(size)]));
  const added = names.filter((name) => !sizes.has(name));
  for (const name of added) sizes.set(name, (await stat(`${folder}/${name}`)).size);
  const hasRoom = (kept: Iterable<string>): boolean =>
    [...kept].reduce((sum, name) => sum + (sizes.get(name) ?? 0), 0) <= largest.allMedia * megabyte;
  if (added.length === 0 || hasRoom(sizes.keys())) return { folder, added, dropped: [] };
  const used = new Set([...names, ...(await mediaInUse(db, userId))]);
  return hasRoom(used) ? { folder, added, dropped: [...sizes.keys()].filter((name) => !used.has(name)) } : null;
}

export async function storeMedia(userId: string, { folder, added, dropped }: MediaPlan): Promise<void> {
  const db = await database();
  await db.$executeRaw`
    DELETE FROM Media WHERE userId = ${userId} AND name IN (SELECT value FROM json_each(${JSON.stringify(dropped)}))`;
  for (const name of added) {
    const bytes = await readFile(`${folder}/${name}`);
    await db.$executeRaw`INSERT OR IGNORE INTO Media (userId, name, bytes) VALUES (${userId}, ${name}, ${bytes})`;
  }
}
