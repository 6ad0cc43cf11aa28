// What happens to the browser's data when its user changes.

import { moveUnsentNotes } from '#components/notes/unsent-notes.ts';
import { forgetMedia } from '#components/offline/media.ts';
import { undoKey } from '#components/review/session-storage.ts';
import { forgetSession } from '#components/tonight/session-store.ts';
import { type BrowserUser, browserUser, USER_KEY, visitor } from './browser-user.ts';
import { forgetCopy } from './deck-copy.ts';
import { localKeys, writeLocal } from './local-store.ts';
import { answeredOf, type OperationStore, unsentOf } from './operation-store.ts';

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
