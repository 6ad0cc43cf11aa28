// Deletes own cards with everything that belongs to them.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { isOwnId } from '#lib/cards/card.ts';
import { mediaIn, megabyte } from '#lib/cards/import.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { deleteStates } from '#lib/node/store/card-states.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { deleteMedia, findMediaSizes } from '#lib/node/store/media.ts';
import { deleteNotes } from '#lib/node/store/notes.ts';
import { deleteOwnRows, findMediaInUse, findOwnCards } from '#lib/node/store/own-cards.ts';
import { deleteLogs } from '#lib/node/store/review-log.ts';

export async function deleteCards(tx: Transaction, cardIds: readonly string[]): Promise<void> {
  const ids = cardIds.filter(isOwnId);
  await deleteLogs(tx, ids);
  await deleteStates(tx, ids);
  await deleteNotes(tx, ids.map(aboutCard));
  await deleteOwnRows(tx, ids);
}

/** Deleted bytes are overwritten, which takes time. */
const maxBytesAtOnce = 4 * megabyte;

async function deleteUnusedMedia(userId: string, names: ReadonlySet<string>): Promise<void> {
  const used = await findMediaInUse(userId);
  const unused = [...(await findMediaSizes(userId))].filter(([name]) => names.has(name) && !used.has(name));
  while (unused.length > 0) {
    const batch: string[] = [];
    for (let bytes = 0; bytes < maxBytesAtOnce && unused.length > 0;) {
      const [name, size] = unused.pop()!;
      batch.push(name);
      bytes += size;
    }
    await transact(userId, (tx) => deleteMedia(tx, batch));
    await setImmediate();
  }
}

/** Each batch of ids in a transaction of its own. Then deletes the pictures and sounds that only these cards used. */
export async function deleteOwnCards(userId: string, batches: readonly (readonly string[])[]): Promise<void> {
  const media = new Set<string>();
  for (const ids of batches) {
    await transact(userId, async (tx) => {
      for (const { question, answer } of await findOwnCards(tx, ids)) {
        for (const name of mediaIn({ front: question, back: answer })) media.add(name);
      }
      await deleteCards(tx, ids);
    });
    await setImmediate();
  }
  if (media.size > 0) await deleteUnusedMedia(userId, media);
}
