// Earlier releases kept a copy of each exercise's code under a key without an owner.
import { codeDraftName, releasedCodeRow } from '#lib/sync/code-draft.ts';
import { draftsKey } from '../drafts/local.ts';
import { saveDraftRows } from '../drafts/store.ts';
import { readLocal, writeLocal } from '../storage/local-store.ts';

/** Turns that copy into a draft, since the server may lack it. */
export function moveReleasedCode(exercise: string): void {
  const name = codeDraftName(exercise);
  const { source, at } = Object(readLocal(draftsKey + name));
  if (typeof source === 'string' && Number.isFinite(at))
    saveDraftRows(name, [releasedCodeRow(exercise, source, Math.round(at))], true);
  writeLocal(draftsKey + name, null);
}
