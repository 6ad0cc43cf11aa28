// Counts a learner's own cards. They may be 20,000, so the database counts them in slices, and other requests get their
// turn in between.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { searchedText, searchFor } from '#lib/cards/deck/search.ts';
import {
  countGroups,
  type DeckView,
  eachText,
  listSlices,
  type OwnGroup,
  type Slice,
} from '#lib/node/store/summaries/own-groups.ts';

/** The cards that were found in one slice. */
export type CountedSlice = { readonly slice: Slice; readonly groups: readonly OwnGroup[] };

const maxCharactersAtOnce = 200_000;

/** Neither database can ignore accents without an extension, so the texts are read. */
async function searched(userId: string, slice: Slice, words: string): Promise<Slice> {
  const hasWords = searchFor(words);
  const ids: string[] = [];
  let read = 0;
  for await (const texts of eachText(userId, slice)) {
    for (const [id, , question, answer, tags] of texts) {
      if (hasWords(searchedText({ question, answer, tags: JSON.parse(tags) }))) ids.push(id);
      read += question.length + answer.length + tags.length;
      if (read < maxCharactersAtOnce) continue;
      read = 0;
      await setImmediate();
    }
  }
  return { ...slice, ids };
}

/** All own cards that have these words, oldest first. */
export async function countParts(view: DeckView, words?: string): Promise<readonly CountedSlice[]> {
  const parts: CountedSlice[] = [];
  for (const whole of await listSlices(view.userId)) {
    const slice = words === undefined ? whole : await searched(view.userId, whole, words);
    parts.push({ slice, groups: await countGroups(view, slice) });
    await setImmediate();
  }
  return parts;
}
