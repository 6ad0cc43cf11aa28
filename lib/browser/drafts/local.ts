// This browser's copy of the drafts. Each row has a key of its own, so tabs cannot overwrite each other. The key names
// the owner, so the drafts of an account whose session has ended wait unseen until it signs in again.
import { draftIdOf, type NamedDraft, supersedes } from '#lib/sync/draft.ts';
import { newId } from '../storage/id.ts';
import { localKeys, readLocal, writeLocal } from '../storage/local-store.ts';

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

const keystroke = { characters: 10, ms: 60_000 };

/** An open tab of an earlier release must not make a draft with each key. Any larger change may be another text. */
function oldWriter(owner: string, name: string, at: number, value: string): string {
  const isKeystroke = (row: NamedDraft): boolean =>
    at - row.at < keystroke.ms && Math.abs(value.length - (row.value?.length ?? 0)) < keystroke.characters;
  return localRows(owner, draftIdOf({ name, writer: 'old-' })).find(isKeystroke)?.writer ?? `old-${newId()}`;
}

/** Earlier releases stored one value for each name, with no owner. Removes these, and returns them as rows. */
export function takeOldDrafts(owner: string, at: number): readonly NamedDraft[] {
  return localKeys(draftsKey).flatMap((key) => {
    const name = key.slice(draftsKey.length);
    if (/^(@|note\.|code\.)/.test(name)) return [];
    const value = JSON.stringify(readLocal(key));
    writeLocal(key, null);
    return value === 'null' ? [] : { name, writer: oldWriter(owner, name, at, value), at, value };
  });
}
