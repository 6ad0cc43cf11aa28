// Earlier releases kept a copy of each exercise's code under a key without an owner.
import { codeDraftName, releasedCodeRow } from '#lib/sync/code-draft.ts';
import { localKeys, readLocal, writeLocal } from '../storage/local-store.ts';
import { isTabOutdated } from '../storage/tab-reset.ts';
import { draftsKey } from './local.ts';
import { saveDraftRows } from './store.ts';

/** Turns those copies into drafts, since the server may lack them. */
export function moveReleasedCode(): void {
  if (isTabOutdated()) return;
  const prefix = draftsKey + codeDraftName('');
  for (const key of localKeys(prefix)) {
    const exercise = key.slice(prefix.length);
    const { source, at } = Object(readLocal(key));
    if (typeof source === 'string' && Number.isFinite(at))
      saveDraftRows(codeDraftName(exercise), [releasedCodeRow(exercise, source, Math.round(at))], true);
    writeLocal(key, null);
  }
}
