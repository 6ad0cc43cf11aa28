// This browser's copies of drafts and results in code, for a reload without a network. They belong to its user, and
// are deleted when that user leaves.
import { type BrowserUser, browserUser, visitor } from './browser-user.ts';
import { draftKey } from './draft.ts';
import { readLocal, removeKeys, writeLocal } from './local-store.ts';

const prefix = draftKey('code.');

/** A visitor keeps their work on becoming a guest or signing in, and so does a guest who signs in. */
export const keepsCodeWork = (viewerId: string, former: BrowserUser = browserUser()): boolean =>
  former.id === viewerId || former.id === visitor.id || (former.guest && viewerId !== visitor.id);

export const readCodeWork = (name: string): unknown => readLocal(`${prefix}${name}`);
export const writeCodeWork = (name: string, value: unknown): void => writeLocal(`${prefix}${name}`, value);
export const dropCodeWork = (): void => removeKeys(prefix);
