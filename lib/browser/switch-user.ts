// What happens to the browser's data when its user changes.

import { forgetCopy } from './deck-copy.ts';
import { leaveEvening } from './evening.ts';
import { forgetMedia } from './offline/media.ts';
import { answered, ownedBy, unsent } from './outbox/operation-store.ts';
import { outbox } from './outbox/outbox.ts';
import { type BrowserUser, browserUser, guestKeyName, userKey, visitor } from './storage/browser-user.ts';
import { dropCodeWork, keepsCodeWork } from './storage/code-work.ts';
import { writeLocal } from './storage/local-store.ts';
import { undoKey } from './storage/review-storage.ts';

/** An account's unsent operations stay until it signs in again. */
async function forget({ id, guest }: BrowserUser): Promise<void> {
  writeLocal(undoKey(id), null);
  answered.remove(ownedBy(id, answered));
  if (!guest) leaveEvening();
  await Promise.all([forgetCopy(), forgetMedia()]);
}

/** A guest's unsent work goes with them into the account, as their saved work does on the server. */
export async function switchUser(next: BrowserUser): Promise<void> {
  // What an older release left has to be in the outbox before it changes hands.
  outbox.waiting();
  const former = browserUser();
  const isMerged = former.guest && ![visitor.id, next.id].includes(former.id);
  const formerGuest = isMerged ? former.id : former.id === next.id ? former.formerGuest : undefined;
  writeLocal(userKey, next.id === visitor.id ? null : { ...next, formerGuest });
  if (next.id !== visitor.id) {
    writeLocal(guestKeyName, null);
    for (const store of [answered, unsent]) store.transfer(visitor.id, next.id);
  }
  if (former.id === next.id) return;
  if (!keepsCodeWork(next.id, former)) dropCodeWork();
  if (former.id === visitor.id) return writeLocal(undoKey(visitor.id), null);
  if (former.guest) unsent.transfer(former.id, next.id);
  await forget(former);
}
