// What happens to the browser's data when its user changes.
import { forgetCopy } from './deck-copy.ts';
import { forgetSession } from './evening.ts';
import { forgetMedia } from './offline/media.ts';
import { answeredOf, type OperationStore, unsentOf } from './outbox/operation-store.ts';
import { moveUnsentNotes } from './outbox/unsent-notes.ts';
import { type BrowserUser, browserUser, USER_KEY, visitor } from './storage/browser-user.ts';
import { localKeys, writeLocal } from './storage/local-store.ts';
import { undoKey } from './storage/review-storage.ts';

function move(storeOf: (viewerId: string) => OperationStore, fromId: string, toId: string): void {
  const changes = storeOf(fromId).load();
  storeOf(toId).add(changes);
  storeOf(fromId).remove(changes);
}

/** An account's unsent operations stay until it signs in again. They hold ids and times, but no text. */
async function forget({ id, guest }: BrowserUser): Promise<void> {
  for (const key of [undoKey(id), ...localKeys(`fencepost-answered-${id}`)]) writeLocal(key, null);
  if (!guest) forgetSession();
  await Promise.all([forgetCopy(), forgetMedia()]);
}

/** A guest's unsent work goes with them into the account, as their saved work does on the server. */
export async function switchUser(next: BrowserUser): Promise<void> {
  const former = browserUser();
  writeLocal(USER_KEY, next.id === visitor.id ? null : next);
  if (next.id !== visitor.id) {
    for (const storeOf of [answeredOf, unsentOf]) move(storeOf, visitor.id, next.id);
  }
  if (former.id === next.id) return;
  if (former.id === visitor.id) return writeLocal(undoKey(visitor.id), null);
  if (former.guest) {
    move(unsentOf, former.id, next.id);
    moveUnsentNotes(former.id, next.id);
  }
  await forget(former);
}
