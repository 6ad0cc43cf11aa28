// Saves drafts, within their limits. A draft is never deleted to make room for another.
import 'server-only';
import * as z from 'zod';
import { type Transaction, transact } from '#lib/node/store/database.ts';
import { deleteOldestTombstones, findDrafts, findDraftUsage, saveDrafts } from '#lib/node/store/drafts.ts';
import { draftIdOf, maxDraftLength, maxDrafts, type NamedDraft, supersedes } from '#lib/sync/draft.ts';
import { draftFields } from '#lib/sync/draft-schema.ts';
import { mirroringCode } from '../code/released-code.ts';
import { action } from '../session/action.ts';

type DraftResult = { readonly kind: 'saved' | 'drafts-full' };

function sizeOf(drafts: readonly NamedDraft[]): { readonly count: number; readonly characters: number } {
  const values = drafts.flatMap(({ value }) => value ?? []);
  return { count: values.length, characters: values.reduce((sum, { length }) => sum + length, 0) };
}

/** All or none, so a text that is refused does not delete the one before it. */
export async function storeDrafts(tx: Transaction, drafts: readonly NamedDraft[]): Promise<DraftResult> {
  const stored = await findDrafts(tx, drafts.map(draftIdOf));
  const merged = new Map(stored.map((one) => [draftIdOf(one), one]));
  for (const one of drafts) if (supersedes(one, merged.get(draftIdOf(one)))) merged.set(draftIdOf(one), one);
  const changed = [...merged.values()].filter((one) => !stored.includes(one));
  if (changed.length === 0) return { kind: 'saved' };
  const usage = await findDraftUsage(tx);
  for (const limit of ['count', 'characters'] as const) {
    const growth = sizeOf([...merged.values()])[limit] - sizeOf(stored)[limit];
    if (growth > 0 && usage[limit] + growth > maxDrafts[limit]) return { kind: 'drafts-full' };
  }
  if (usage.tombstones > maxDrafts.tombstones)
    await deleteOldestTombstones(tx, usage.tombstones - maxDrafts.tombstones);
  await saveDrafts(tx, changed);
  return { kind: 'saved' };
}

const { name, ...row } = draftFields;

export const saveDraft = action(
  z.strictObject({ name, rows: z.array(z.object(row)).min(1).max(maxDrafts.count) }),
  (viewer, input) => {
    const drafts = input.rows.map((one) => ({ ...one, name: input.name }));
    return transact(viewer.id, (tx) => mirroringCode(tx, input.name, () => storeDrafts(tx, drafts)));
  },
  ({ rows }) => (rows.some(({ value }) => value && value.length > maxDraftLength) ? { kind: 'too-long' } : null),
);
