// Whom the server last named as the user of this browser. Without a network, work is stored for them.
import { visitorId } from '#lib/sync/operation.ts';
import { readLocal } from './local-store.ts';

/** A visitor counts as a guest. */
export type BrowserUser = { readonly id: string; readonly guest: boolean };

export const USER_KEY = 'fencepost-user';
export const visitor: BrowserUser = { id: visitorId, guest: true };

export function browserUser(): BrowserUser {
  const stored = readLocal(USER_KEY) as BrowserUser | null;
  return typeof stored?.id === 'string' ? stored : visitor;
}
