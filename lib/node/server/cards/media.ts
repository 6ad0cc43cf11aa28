// A learner's pictures and sounds.
import 'server-only';
import { readdir, readFile, stat } from 'node:fs/promises';
import { maxMegabytes, megabyte } from '#lib/cards/import.ts';
import { sum } from '#lib/lists.ts';
import { mediaTypeOf } from '#lib/node/reading/media-formats.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { addMedia, deleteMedia, findMedia, findMediaSizes, type MediaRow } from '#lib/node/store/media.ts';
import { findMediaInUse } from '#lib/node/store/own-cards.ts';

export type MediaFile = { readonly type: string; readonly bytes: Uint8Array<ArrayBuffer> };
type MediaPlan = { readonly folder: string; readonly added: readonly string[]; readonly dropped: readonly string[] };

export async function loadMedia(userId: string, name: string): Promise<MediaFile | null> {
  const row = await findMedia(userId, name);
  const type = mediaTypeOf(name);
  return row && type ? { type, bytes: row.bytes } : null;
}

const hasRoom = (sizes: Iterable<number>): boolean => sum([...sizes]) <= maxMegabytes.allMedia * megabyte;

/**
 * Which files of this folder are new; null if they do not fit. If room is short, files that no card shows are dropped.
 */
export async function mediaPlan(userId: string, folder: string): Promise<MediaPlan | null> {
  const names = await readdir(folder);
  const sizes = new Map(await findMediaSizes(userId));
  const added = names.filter((name) => !sizes.has(name));
  for (const name of added) sizes.set(name, (await stat(`${folder}/${name}`)).size);
  if (added.length === 0 || hasRoom(sizes.values())) return { folder, added, dropped: [] };
  const used = new Set([...names, ...(await findMediaInUse(userId))]);
  const dropped = [...sizes.keys()].filter((name) => !used.has(name));
  return hasRoom([...used].map((name) => sizes.get(name) ?? 0)) ? { folder, added, dropped } : null;
}

/** A card may have begun to show one of them since the plan was made. */
async function deleteUnused(tx: Transaction, names: readonly string[]): Promise<void> {
  const used = new Set(await findMediaInUse(tx));
  const unused = names.filter((name) => !used.has(name));
  await deleteMedia(tx, unused);
}

/** Stores one file. False if it does not fit, even without the files that no card shows. */
export function storeFile(userId: string, file: MediaRow): Promise<boolean> {
  return transact(userId, async (tx) => {
    const sizes = new Map([...(await findMediaSizes(tx)), [file.name, file.bytes.length]]);
    if (!hasRoom(sizes.values())) {
      const used = new Set([file.name, ...(await findMediaInUse(tx))]);
      if (!hasRoom([...used].map((name) => sizes.get(name) ?? 0))) return false;
      await deleteMedia(
        tx,
        [...sizes.keys()].filter((name) => !used.has(name)),
      );
    }
    await addMedia(tx, file);
    return true;
  });
}

/**
 * Stores a few files in each transaction, so that other saves get their turn. False if another import took the room.
 */
export async function storeMedia(userId: string, { folder, added, dropped }: MediaPlan): Promise<boolean> {
  if (dropped.length > 0) await transact(userId, (tx) => deleteUnused(tx, dropped));
  const left = [...added];
  while (left.length > 0) {
    const files: MediaRow[] = [];
    while (left.length > 0 && files.length < 100 && sum(files.map(({ bytes }) => bytes.length)) < megabyte) {
      const name = left.shift()!;
      files.push({ name, bytes: await readFile(`${folder}/${name}`) });
    }
    const fits = await transact(userId, async (tx) => {
      const sizes = new Map([
        ...(await findMediaSizes(tx)),
        ...files.map(({ name, bytes }) => [name, bytes.length] as const),
      ]);
      if (!hasRoom(sizes.values())) return false;
      for (const file of files) await addMedia(tx, file);
      return true;
    });
    if (!fits) return false;
  }
  return true;
}
