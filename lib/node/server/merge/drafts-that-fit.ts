// The drafts of a data file come in as far as the learner's limits have room.
import 'server-only';
import { leaveOut } from '#lib/cards/import.ts';
import type { Owner } from '#lib/node/store/database.ts';
import { findDraftUsage } from '#lib/node/store/drafts.ts';
import { findRows, type UserRow } from '#lib/node/store/whole-user/rows.ts';
import { maxDrafts, placePrefix, supersedes } from '#lib/sync/draft.ts';
import { type FileMerge, isWriting } from './merge.ts';

type Row = UserRow<'Draft'>;

/** Each form has its own fields, and the longest is the one that a learner recognises. */
function longestTextIn({ value }: Row): string {
  let longest = '';
  JSON.parse(value ?? 'null', (_, part: unknown) => {
    if (typeof part === 'string' && part.length > longest.length) longest = part;
  });
  return longest;
}

export async function draftsThatFit(owner: Owner, rows: readonly Row[], merge: FileMerge): Promise<readonly Row[]> {
  const stored = await findRows(owner, 'Draft', ['id', rows.map(({ id }) => id)]);
  let { count, characters } = await findDraftUsage(owner);
  // A preview has not stored what it counted so far.
  if (!isWriting(owner)) {
    count += merge.changes.Draft ?? 0;
    characters += merge.draftCharacters ?? 0;
  }
  return rows.filter((row) => {
    const own = stored.find(({ id }) => id === row.id);
    const length = row.value?.length ?? 0;
    if (!supersedes(row, own)) {
      if (row.value !== own?.value && !row.name.startsWith(placePrefix))
        leaveOut(merge.report.omitted, 'Draft that you have since changed, sent or deleted', longestTextIn(row));
      return false;
    }
    if (count >= maxDrafts.count || characters + length > maxDrafts.characters) {
      leaveOut(merge.report.omitted, 'Over the limit for drafts', longestTextIn(row));
      return false;
    }
    count += 1;
    characters += length;
    merge.draftCharacters = (merge.draftCharacters ?? 0) + length;
    return true;
  });
}
