// Whom the server last named as the user of this browser. Without a network, work is stored for them.
import { visitorId } from '#lib/sync/operation.ts';
import { newId } from './id.ts';
import { readLocal, readText, writeText } from './local-store.ts';

/** A visitor counts as a guest. `formerGuest` was merged into this user, but other tabs may still show their pages. */
export type BrowserUser = { readonly id: string; readonly guest: boolean; readonly formerGuest?: string | undefined };

export const userKey = 'fencepost-user';
export const visitor: BrowserUser = { id: visitorId, guest: true };

export function browserUser(): BrowserUser {
  const stored = readLocal(userKey) as BrowserUser | null;
  return typeof stored?.id === 'string' ? stored : visitor;
}

export const guestKeyName = 'fencepost-guest-key';

/** Names the guest that a visitor becomes, so that two tabs, or a repeat after a lost answer, make only one. */
export function guestKey(): string {
  if (!readText(guestKeyName)) writeText(guestKeyName, newId());
  return readText(guestKeyName) ?? newId();
}
