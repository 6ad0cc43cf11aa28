// Deletes own cards with everything that belongs to them.
import 'server-only';
import { isOwnId } from '#lib/cards/card.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { deleteStates } from '#lib/node/store/card-states.ts';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { deleteMedia } from '#lib/node/store/media.ts';
import { deleteNotes } from '#lib/node/store/notes.ts';
import { deleteOwnRows, findMediaInUse } from '#lib/node/store/own-cards.ts';
import { deleteLogs } from '#lib/node/store/review-log.ts';

export async function deleteCards(tx: Transaction, cardIds: readonly string[]): Promise<void> {
  const ids = cardIds.filter(isOwnId);
  await deleteLogs(tx, ids);
  await deleteStates(tx, ids);
  await deleteNotes(tx, ids.map(aboutCard));
  await deleteOwnRows(tx, ids);
}

/** Also deletes the pictures and sounds that only these cards used. */
export function deleteOwnCards(userId: string, cardIds: readonly string[]): Promise<void> {
  return transact(userId, async (tx) => {
    const before = await findMediaInUse(tx);
    await deleteCards(tx, cardIds);
    const after = await findMediaInUse(tx);
    await deleteMedia(
      tx,
      [...before].filter((name) => !after.has(name)),
    );
  });
}
