// What happens to the browser's data when its user changes.
import type { GuestReply } from '#lib/sync/me.ts';
import { forgetCopy } from './deck-copy.ts';
import { dropDrafts, hasDrafts } from './drafts/local.ts';
import { moveOldDrafts, takeOverDrafts } from './drafts/store.ts';
import { leaveEvening } from './evening.ts';
import { forgetLessonGrades } from './lesson-grades.ts';
import { forgetMedia } from './offline/media.ts';
import { answered, ownedBy, unsent } from './outbox/operation-store.ts';
import { outbox } from './outbox/outbox.ts';
import {
  type BrowserUser,
  browserUser,
  guestKeyName,
  isStoredGuest,
  keepsWork,
  lostGuestKey,
  userKey,
  visitor,
} from './storage/browser-user.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';
import { undoKey } from './storage/review-storage.ts';

/** An account's unsent operations stay until it signs in again. */
async function forget({ id, guest }: BrowserUser): Promise<void> {
  writeLocal(undoKey(id), null);
  answered.remove(ownedBy(id, answered));
  if (!guest) {
    leaveEvening();
    forgetLessonGrades();
  }
  await Promise.all([forgetCopy(), forgetMedia()]);
}

/** A guest's unsent work goes with them into the account, as their saved work does on the server. */
export async function switchUser(next: BrowserUser): Promise<void> {
  // What an older release left has to be in the outbox before it changes hands.
  outbox.waiting();
  moveOldDrafts();
  const former = browserUser();
  const isSame = former.id === next.id;
  const stillFormer = (isSame || former.guest) && former.formerGuest !== next.id ? former.formerGuest : undefined;
  const formerGuest = !isSame && isStoredGuest(former) ? former.id : stillFormer;
  const proof = isSame && next.guest ? former.proof : undefined;
  writeLocal(userKey, next.id === visitor.id && !formerGuest ? null : { ...next, formerGuest, proof });
  // While a guest signs in, another tab can take them for lost.
  if (!next.guest && readLocal(lostGuestKey) !== next.id) writeLocal(lostGuestKey, null);
  if (next.id !== visitor.id) {
    writeLocal(guestKeyName, null);
    for (const store of [answered, unsent]) store.transfer(visitor.id, next.id);
  }
  if (isSame) return;
  takeOverDrafts(former.guest ? [former.id] : []);
  if (!keepsWork(next.id, former)) dropDrafts('code.');
  if (former.id === visitor.id) return writeLocal(undoKey(visitor.id), null);
  if (former.guest) unsent.transfer(former.id, next.id);
  await forget(former);
}

/** Leaves nothing of the user's work to the browser's next user. */
export async function forgetSignedOut(): Promise<void> {
  dropDrafts();
  // A guest's work would go to the browser's next user. An account's does not.
  if (isStoredGuest(browserUser())) await switchUser({ id: browserUser().id, guest: false });
  await switchUser(visitor);
}

/** Has the server open the guest's session again if it is lost, and stores their proof. */
export async function findGuest({ id, proof }: BrowserUser): Promise<GuestReply['kind'] | 'unanswered'> {
  const body = JSON.stringify({ id, proof });
  const reply = await fetch('/api/guest', { method: 'POST', body, signal: AbortSignal.timeout(10_000) })
    .then((response): Promise<GuestReply> | null => (response.ok ? response.json() : null))
    .catch(() => null);
  const user = browserUser();
  if (reply?.kind === 'found' && user.id === id && user.guest) writeLocal(userKey, { ...user, proof: reply.proof });
  return reply?.kind ?? 'unanswered';
}

/**
 * Switches to the user whom the server has named, unless that would leave this browser's guest behind. Resolves to
 * false if it has not switched. `askAgain` is called if the server now knows another user than `named`.
 */
export async function followServer(named: BrowserUser, askAgain: () => void, signedOutId?: string): Promise<boolean> {
  const known = browserUser();
  if (known.id === signedOutId) {
    const mayShowDraft = hasDrafts();
    await forgetSignedOut();
    if (known.guest) writeLocal(lostGuestKey, true);
    if (mayShowDraft) window.location.reload();
  } else if (isStoredGuest(known) && known.id !== named.id) {
    const kind = await findGuest(known);
    if (kind === 'lost') writeLocal(lostGuestKey, true);
    else if (kind === 'left-behind' && !named.guest) writeLocal(lostGuestKey, named.id);
    else if (kind === 'signed-up') {
      // An account's work must not go to the browser's next user.
      await switchUser({ id: known.id, guest: false });
      writeLocal(lostGuestKey, kind);
    }
    // Switching would drop the proof, which may be the only way to the guest's work.
    else if (kind === 'unanswered' && known.proof) return false;
    else if (kind === 'found' || named.guest) {
      if (kind !== 'unanswered') askAgain();
      return false;
    }
  }
  await switchUser(named);
  void outbox.flush();
  if (isStoredGuest(named) && !browserUser().proof) void findGuest(named);
  return true;
}
