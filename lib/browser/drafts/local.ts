// This browser's copy of the drafts. Each row has a key of its own, so tabs cannot overwrite each other. The key names
// the owner, so the drafts of an account whose session has ended wait unseen until it signs in again.
import { draftIdOf, type NamedDraft, supersedes } from '#lib/sync/draft.ts';
import { newId } from '../storage/id.ts';
import { localKeys, readLocal, removeKeys, writeLocal } from '../storage/local-store.ts';

/** Signing out deletes all that is under it. */
export const draftsKey = 'fencepost.draft.';

const keyOf = (owner: string, id: string): string => `${draftsKey}@${owner} ${id}`;

/** `seconds` is the field's clock, which runs on after the last change. It stays in this browser. */
export type LocalDraft = NamedDraft & { readonly seconds?: number };

function rowAt(key: string): LocalDraft | undefined {
  const row = Object(readLocal(key));
  const hasTexts = [row.name, row.writer, row.value === null ? '' : row.value].every((one) => typeof one === 'string');
  return hasTexts && Number.isInteger(row.at) ? row : undefined;
}

export const localRows = (owner: string, prefix = ''): readonly LocalDraft[] =>
  localKeys(keyOf(owner, prefix)).flatMap((key) => rowAt(key) ?? []);

export function mergeLocal(owner: string, rows: readonly LocalDraft[]): void {
  for (const row of rows) {
    const key = keyOf(owner, draftIdOf(row));
    if (supersedes(row, rowAt(key))) writeLocal(key, row);
  }
}

export function removeLocal(owner: string, rows: readonly NamedDraft[]): void {
  for (const row of rows) writeLocal(keyOf(owner, draftIdOf(row)), null);
}

/** Never brings back a draft that another tab has changed or deleted. */
export function keepSeconds(owner: string, row: NamedDraft, seconds: number): void {
  const key = keyOf(owner, draftIdOf(row));
  const stored = rowAt(key);
  if (stored?.at === row.at && stored.value !== null) writeLocal(key, { ...stored, seconds });
}

const oldWriterKey = 'fencepost-draft-writer';

/** One for the browser, or a tab of an earlier release would make a new draft with each key. */
function oldWriter(): string {
  if (typeof readLocal(oldWriterKey) !== 'string') writeLocal(oldWriterKey, newId());
  return String(readLocal(oldWriterKey));
}

/** Earlier releases stored one value for each name, with no owner. Removes these, and returns them as rows. */
export function takeOldDrafts(at: number): readonly NamedDraft[] {
  return localKeys(draftsKey).flatMap((key) => {
    const name = key.slice(draftsKey.length);
    if (/^(@|note\.|code\.)/.test(name)) return [];
    const value = readLocal(key);
    writeLocal(key, null);
    return value === null ? [] : { name, writer: oldWriter(), at, value: JSON.stringify(value) };
  });
}

export const hasDrafts = (): boolean => localKeys(draftsKey).length > 0;
export const dropDrafts = (namesFrom = ''): void => removeKeys(draftsKey + namesFrom);
