// What happens when the browser passes to another person: an account leaves, or one signs in and declines the guest's
// progress. Unsent work stays under its owner's id, where nobody else sees or sends it, and every tab is reset.
// storage/clear.ts lists all that stays.
import type { GuestReply } from '#lib/sync/me.ts';
import { isPlace } from '#lib/sync/operation.ts';
import { localRows, mergeLocal, removeLocal } from './drafts/local.ts';
import { moveReleasedCode } from './drafts/released-code.ts';
import { liveDrafts, moveOldDrafts } from './drafts/store.ts';
import { leaveEvening } from './evening.ts';
import { dropRefusedNotes, requeueRefusedNotes } from './notes.ts';
import { fetchJson } from './offline/fetch-json.ts';
import { answered, ownedBy, unsent } from './outbox/operation-store.ts';
import { outbox } from './outbox/outbox.ts';
import {
  type BrowserUser,
  browserUser,
  isStoredGuest,
  lostGuestKey,
  userKey,
  visitor,
} from './storage/browser-user.ts';
import { clearCopies, clearSettings } from './storage/clear.ts';
import { readLocal, writeLocal } from './storage/local-store.ts';
import { forgetSteps } from './storage/review-storage.ts';
import { isTabOutdated, leaveFor, maxReturnMs, reloadIfOutdated, resetTabs } from './storage/tab-reset.ts';

/** The guests whose progress an account has declined. The last one gets the browser back when nobody is signed in. */
const declinedKey = 'fencepost-declined-guests';
/** Owns a declined visitor's work meanwhile, since work under the visitor's own id goes to any user. */
const absentVisitorId = 'absent-visitor';

export const mergedKey = 'fencepost-merged-guests';

const declinedGuests = (): readonly BrowserUser[] =>
  [readLocal(declinedKey)].flat().filter((one): one is BrowserUser => typeof Object(one).id === 'string');

export const noteDeclined = (guest: BrowserUser): void =>
  writeLocal(declinedKey, [...declinedGuests().filter(({ id }) => id !== guest.id), guest]);

/** Also a visitor's drafts, which the server does not know. */
export function hasGuestProgress(): boolean {
  claimUnowned();
  const user = browserUser();
  return isStoredGuest(user) || (user.guest && ownedBy(user.id, unsent).length + liveDrafts('').length > 0);
}

function moveWork(from: string, to: string): void {
  const rows = localRows(from);
  mergeLocal(to, rows);
  removeLocal(from, rows);
  unsent.transfer(from, to);
}

function takeDeclinedGuest(): BrowserUser {
  const guests = declinedGuests();
  const last = guests.at(-1) ?? visitor;
  writeLocal(declinedKey, guests.length > 1 ? guests.slice(0, -1) : null);
  if (last.id === visitor.id) moveWork(absentVisitorId, visitor.id);
  return { ...last, isReturning: true, awaitsCookie: isStoredGuest(last) };
}

/** Deletes what the server can give the user again. */
export async function forgetCopies(userId: string): Promise<void> {
  forgetSteps(userId);
  answered.remove(ownedBy(userId, answered));
  await clearCopies();
}

/** Clears the settings at once, and resolves when the copies are gone too. Work without an owner goes to this one. */
export function forgetPerson(owner: string): Promise<void> {
  claimUnowned();
  requeueRefusedNotes(owner);
  leaveEvening();
  clearSettings();
  return clearCopies();
}

/** What is stored without an owner gets one, before the browser's user changes. */
export function claimUnowned(): void {
  outbox.waiting();
  moveOldDrafts();
  moveReleasedCode();
}

function isWriting(): boolean {
  const field = document.activeElement as HTMLTextAreaElement | null;
  return Boolean(field?.isContentEditable || (field?.nodeName === 'TEXTAREA' && field.value));
}

/** Has the server open the guest's session again if it is lost, and stores their proof. Null without an answer. */
export async function findGuest({ id, proof }: BrowserUser, timeoutMs = 10_000): Promise<GuestReply | null> {
  const body = JSON.stringify({ id, proof });
  const reply = await fetchJson<GuestReply>('/api/guest', {
    method: 'POST',
    body,
    signal: AbortSignal.timeout(timeoutMs),
  });
  const user = browserUser();
  if (reply?.kind === 'found' && user.id === id && user.guest) writeLocal(userKey, { ...user, proof: reply.proof });
  return reply;
}

/** The tabs wait for the cookie before they load again. */
async function reopenGuest(guest: BrowserUser): Promise<void> {
  document.body.hidden = true;
  const reply = await findGuest(guest, maxReturnMs);
  const isReturning = reply?.kind !== 'found' || reply.next !== undefined;
  if (browserUser().id !== guest.id) return;
  // A tab that was opened meanwhile shows a visitor's page.
  if (!isReturning) resetTabs();
  writeLocal(userKey, { ...browserUser(), isReturning, awaitsCookie: undefined });
}

async function passTo(next: BrowserUser, former: BrowserUser, keepsThisTab = false): Promise<void> {
  const wasWriting = isWriting();
  const cleared = forgetPerson(former.id);
  const user = next.id === visitor.id ? takeDeclinedGuest() : next;
  writeLocal(userKey, user.id === visitor.id ? null : user);
  resetTabs({ exceptThis: keepsThisTab && user.id === next.id });
  await Promise.all([cleared, user.awaitsCookie && reopenGuest(user)]);
  // After a reload, the rest of the sentence would go into the next person's draft.
  if (wasWriting) leaveFor('/sign-in');
  else reloadIfOutdated();
}

/** For an account whose session has ended without a press in this browser. */
export function noteSessionEnd(): void {
  const hasUnsent = !ownedBy(browserUser().id, unsent).every(isPlace);
  if ((hasUnsent || isWriting()) && !readLocal(lostGuestKey)) writeLocal(lostGuestKey, 'session-ended');
}

/** For an account whose session has ended without a sign-out, or has made way for another user's. */
export function leaveAccount(next: BrowserUser, keepsThisTab = false): Promise<void> {
  if (next.guest) noteSessionEnd();
  else writeLocal(lostGuestKey, null);
  return passTo(next, browserUser(), keepsThisTab);
}

/** For an account that has signed in, and has said that the progress in this browser is somebody else's. */
export function declineGuest(account: BrowserUser): Promise<void> {
  const guest = browserUser();
  noteDeclined(guest);
  writeLocal(lostGuestKey, null);
  requeueRefusedNotes(guest.id);
  if (guest.id === visitor.id) moveWork(visitor.id, absentVisitorId);
  return passTo(account, guest);
}

/** An account keeps its unsent drafts, which exist nowhere else. */
export function dropDraftsOf(userId: string, keepsUnsent: boolean): void {
  removeLocal(userId, localRows(userId));
  if (keepsUnsent) return;
  unsent.remove(ownedBy(userId, unsent).filter(({ kind }) => kind === 'draft' || kind === 'code-draft'));
}

/** Does nothing if another tab was quicker, since the browser may have a guest again. */
export async function forgetSignedOut({ keepsUnsent = !browserUser().guest } = {}): Promise<void> {
  if (isTabOutdated()) return;
  claimUnowned();
  const user = browserUser();
  dropDraftsOf(user.id, keepsUnsent);
  if (!keepsUnsent) dropRefusedNotes();
  // This browser has not learnt who was signed in, so it could never hand the work back to them.
  if (user.id === visitor.id) unsent.remove(ownedBy(visitor.id, unsent));
  writeLocal(mergedKey, null);
  return passTo(visitor, user);
}

/** Also deletes the user's unsent work. That of other people stays. */
export async function forgetDeleted(): Promise<void> {
  if (isTabOutdated()) return;
  claimUnowned();
  unsent.remove(ownedBy(browserUser().id, unsent));
  writeLocal(lostGuestKey, null);
  return forgetSignedOut({ keepsUnsent: false });
}
