// Whom the server last named as the user of this browser. Without a network, work is stored for them.
import type { Me } from '#lib/sync/me.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { newId } from './id.ts';
import { readLocal, readText, writeText } from './local-store.ts';
import { makeSignal } from './signal.ts';

export type BrowserUser = {
  readonly id: string;
  /** A visitor counts as a guest. */
  readonly guest: boolean;
  /** This user has taken their place, but other tabs may still show their pages. */
  readonly formerGuest?: string | undefined;
  /** From the server. It opens this guest again if the cookie is lost. */
  readonly proof?: string | undefined;
  /** A declined guest who has the browser back, but not yet their cookie. */
  readonly isReturning?: boolean;
  /** The server is being asked for a returning guest's cookie. */
  readonly awaitsCookie?: boolean;
};

export const userKey = 'fencepost-user';
export const visitor: BrowserUser = { id: visitorId, guest: true };

export function browserUser(): BrowserUser {
  const stored = readLocal(userKey) as BrowserUser | null;
  return typeof stored?.id === 'string' ? stored : visitor;
}

export const userNamedIn = ({ who, viewerId }: Me): BrowserUser =>
  who && viewerId ? { id: viewerId, guest: who.guest } : visitor;

/** Whose work is done on a page that was made for this viewer. A visitor becomes a guest while the page is open. */
export const userOfPage = (viewerId: string): string => (viewerId === visitorId ? browserUser().id : viewerId);

/** This tab has switched to another user. */
export const userChanged = makeSignal();

export const isStoredGuest = ({ id, guest }: BrowserUser): boolean => guest && id !== visitorId;

/**
 * Set from the loss of a guest until the learner closes the notice: true, the id of the account to tell, or
 * `signed-up` if the guest has become an account on another device. `session-ended`: an account's work waits for it.
 */
export const lostGuestKey = 'fencepost-lost-guest';

export const guestKeyName = 'fencepost-guest-key';

/** Names the guest that a visitor becomes, so that two tabs, or a repeat after a lost answer, make only one. */
export function guestKey(): string {
  if (!readText(guestKeyName)) writeText(guestKeyName, newId());
  return readText(guestKeyName) ?? newId();
}
