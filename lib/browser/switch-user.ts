// Follows the browser's user from visitor to guest to account, and takes their work along.
import type { GuestReply, Me } from '#lib/sync/me.ts';
import { takeOverDrafts } from './drafts/store.ts';
import {
  claimUnowned,
  declineGuest,
  dropDraftsOf,
  findGuest,
  forgetCopies,
  forgetPerson,
  forgetSignedOut,
  hasGuestProgress,
  leaveAccount,
  mergedKey,
  noteDeclined,
  noteSessionEnd,
} from './hand-over.ts';
import { answered, unsent } from './outbox/operation-store.ts';
import { outbox } from './outbox/outbox.ts';
import {
  type BrowserUser,
  browserUser,
  guestKeyName,
  isStoredGuest,
  lostGuestKey,
  userChanged,
  userKey,
  visitor,
} from './storage/browser-user.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';
import { storedSteps, storeSteps, undoKey } from './storage/review-storage.ts';
import { isTabOutdated, reloadIfOutdated, resetTabs } from './storage/tab-reset.ts';

/** For each former guest of this browser, the user who has their work. An open page may still write under that id. */
const mergedGuests = (): Readonly<Record<string, string>> => ({ ...(readLocal(mergedKey) as object | null) });

const guestsOf = (userId: string): readonly string[] =>
  Object.entries(mergedGuests()).flatMap(([id, owner]) => (owner === userId ? id : []));

function noteMerge(guestId: string, userId: string): void {
  const moved = [guestId, ...guestsOf(guestId)].map((id) => [id, userId]);
  writeLocal(mergedKey, { ...mergedGuests(), ...Object.fromEntries(moved), [userId]: undefined });
}

let hasFollowed = false;

/** Such a form has nobody's work, and a reload would lose the address that is being typed. */
const isFreshForm = (): boolean => !hasFollowed && /^\/(sign-in|sign-up|reset-password)$/.test(location.pathname);

/** A guest's unsent work goes with them into the account, as their saved work does on the server. */
export async function switchUser(next: BrowserUser): Promise<void> {
  claimUnowned();
  const former = browserUser();
  const isSame = former.id === next.id;
  if (!isSame && !former.guest) return leaveAccount(next, isFreshForm());
  const stillFormer = former.formerGuest !== next.id ? former.formerGuest : undefined;
  const formerGuest = !isSame && isStoredGuest(former) ? former.id : stillFormer;
  const proof = next.proof ?? (isSame && next.guest ? former.proof : undefined);
  writeLocal(userKey, next.id === visitor.id && !formerGuest ? null : { ...next, formerGuest, proof });
  // While a guest signs in, another tab can take them for lost.
  if (!next.guest && readLocal(lostGuestKey) !== next.id) writeLocal(lostGuestKey, null);
  if (next.id !== visitor.id) {
    writeLocal(guestKeyName, null);
    for (const store of [answered, unsent]) store.transfer(visitor.id, next.id);
    if (!isSame && isStoredGuest(former)) noteMerge(former.id, next.id);
    for (const id of guestsOf(next.id)) unsent.transfer(id, next.id);
  }
  if (isSame) return;
  takeOverDrafts(former.id);
  // A visitor may have had no progress to ask about, so the account can be another person's.
  const cleared = former.id === visitor.id && !next.guest ? forgetPerson(next.id) : undefined;
  userChanged.emit();
  if (!next.guest) resetTabs({ exceptThis: true });
  if (former.id === visitor.id) {
    // The first grade of a round makes the guest, and still belongs to that round.
    const steps = storedSteps(visitor.id);
    if (next.guest && steps.length > 0) storeSteps(next.id, [], steps);
    writeLocal(undoKey(visitor.id), null);
    return cleared;
  }
  unsent.transfer(former.id, next.id);
  await forgetCopies(former.id);
}

/** Asks what has become of this browser's guest, and hands their work to the user who has the rest of it. */
async function followGuest(known: BrowserUser): Promise<GuestReply['kind'] | 'unanswered'> {
  const reply = await findGuest(known);
  if (!reply) return 'unanswered';
  const { kind, next, isSignedOut } = reply;
  // Another tab was quicker.
  if (browserUser().id !== known.id || isTabOutdated()) return kind;
  if (kind === 'found' && next) await switchUser({ ...next, guest: true });
  if (kind === 'found' && known.isReturning) {
    // The server was slow, so every tab has loaded without the cookie and shows a visitor's page.
    writeLocal(userKey, { ...browserUser(), isReturning: undefined });
    resetTabs();
    reloadIfOutdated();
  }
  // An account's work must not go to the browser's next user.
  if (kind === 'signed-up') await switchUser({ id: next?.id ?? known.id, guest: false });
  if (kind === 'lost' || kind === 'signed-up') writeLocal(lostGuestKey, kind === 'lost' || kind);
  if (isSignedOut) await forgetSignedOut();
  return kind;
}

/**
 * Switches to the user whom the server has named, unless that would leave this browser's guest behind. Resolves to
 * false if it has not switched. `askAgain` is called if the page may show another user than the server now knows.
 */
export async function followServer(
  named: BrowserUser,
  askAgain: () => void,
  { signedOutId, isDeleted, hasDeclinedGuest, declinedGuest }: Partial<Me> = {},
): Promise<boolean> {
  // What the server told this tab may be from before the reset.
  if (isTabOutdated()) return false;
  const known = browserUser();
  if (hasDeclinedGuest && hasGuestProgress()) await declineGuest(named);
  else if (isStoredGuest(known) && known.id !== named.id) {
    const kind = await followGuest(known);
    // Switching would drop the proof, which may be the only way to the guest's work.
    if (kind === 'unanswered' && (known.proof || named.guest)) return false;
    if (kind === 'left-behind' && !named.guest) writeLocal(lostGuestKey, named.id);
    else if (kind === 'found' || (named.guest && (kind === 'signed-in' || kind === 'left-behind'))) {
      askAgain();
      if (browserUser().id !== named.id) return false;
    }
  } else if (known.id === signedOutId) {
    if (!isDeleted) noteSessionEnd();
    await forgetSignedOut({ keepsUnsent: !isDeleted });
  }
  // This browser was told to sign in, and has kept that user's drafts since.
  else if (signedOutId) dropDraftsOf(mergedGuests()[signedOutId] ?? signedOutId, !isDeleted);
  if (!isTabOutdated()) await switchUser(named);
  hasFollowed = true;
  if (isTabOutdated()) return false;
  if (declinedGuest) noteDeclined({ ...declinedGuest, guest: true });
  void outbox.flush();
  // A proof of an earlier release lacks the device's id before the dot.
  if (isStoredGuest(named) && !browserUser().proof?.includes('.')) void findGuest(named);
  return true;
}

/** First opens a guest whose cookie is lost. Rejects if the server does not answer that. */
export async function sendWaitingWork(): Promise<void> {
  const user = browserUser();
  if (isStoredGuest(user) && (await followGuest(user)) === 'unanswered') throw new Error('/api/guest did not answer');
  await outbox.flush();
}
