// What the rules for merging share. Rows come from a guest who signs in or from a data file, a slice at a time. Merging
// the same rows again changes nothing, so a merge that was stopped can simply be repeated.
import 'server-only';
import type { ImportChoices, ImportReport } from '#lib/cards/import.ts';
import type { Weights } from '#lib/cards/schedule/schedule.ts';
import type { Owner, Transaction } from '#lib/node/store/database.ts';
import type { TitledTable } from '#lib/table-titles.ts';
import type { LeaveOut } from './rules/rule.ts';

export type CardChange = 'added' | 'updated' | 'unchanged';

export type Merge = {
  /** Whether quotas apply. They do not for a guest, who would lose work that the site has accepted. */
  readonly hasQuotas: boolean;
  /** The weights with which the incoming states were computed. */
  weights: Weights;
  /** How many rows were added or changed. Of the log, only grades count. */
  readonly changes: Partial<Record<TitledTable, number>>;
  /** The length of the drafts that were let in. */
  draftCharacters?: number;
  readonly cards: Map<string, CardChange>;
  readonly omit: LeaveOut;
};

export type FileMerge = Merge & Pick<ImportChoices, 'sameQuestion'> & { readonly report: ImportReport };

export function newMerge(hasQuotas: boolean, omit: LeaveOut): Merge {
  return { hasQuotas, weights: null, changes: {}, cards: new Map(), omit };
}

/** With a user's id in place of a transaction, a merge is a preview: it counts, and writes nothing. */
export const isWriting = (owner: Owner): owner is Transaction => typeof owner !== 'string';

export function countChanges({ changes }: Merge, table: TitledTable, count: number): void {
  changes[table] = (changes[table] ?? 0) + count;
}
