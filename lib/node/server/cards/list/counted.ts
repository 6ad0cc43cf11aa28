// Counts a learner's own cards. They may be 20,000, so the database counts them in slices, and other requests get their
// turn in between. The counts are kept for the day, and after a save only the slices with changed cards are read again.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { forgottenDays } from '#lib/cards/deck/choice.ts';
import { searchedText, searchFor } from '#lib/cards/deck/search.ts';
import type { Day } from '#lib/day.ts';
import { type CardPlace, findPlaces } from '#lib/node/store/own-cards.ts';
import { findForgotten } from '#lib/node/store/review-log.ts';
import type { CardChange } from '#lib/node/store/revisions.ts';
import type { OwnGroup, Slice, View } from '#lib/node/store/summaries/own-groups.ts';
import { countGroups, eachText, listSlices, sliceAt } from '#lib/node/store/summaries/own-groups.ts';
import { keptRead } from '../../request/kept-read.ts';

/** The cards that were found in one slice. */
export type Part = { readonly slice: Slice; readonly groups: readonly OwnGroup[] };

const forgottenSince = (today: Day): number => today.end - forgottenDays * 86_400_000;

async function loadView(userId: string, today: Day): Promise<View> {
  return { userId, today, forgotten: [...(await findForgotten(userId, forgottenSince(today)))] };
}

export const readView = keptRead(loadView, async (view, changes, userId, today) => {
  const changed = new Set(changes.map(({ cardId }) => cardId));
  const forgotten = await findForgotten(userId, forgottenSince(today), [...changed]);
  return { ...view, forgotten: [...view.forgotten.filter((id) => !changed.has(id)), ...forgotten] };
});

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

/** Without `within`, the whole deck. */
async function countParts(userId: string, today: Day, words: string | undefined, within?: Slice): Promise<Part[]> {
  const [view, parts] = [await readView(userId, today), [] as Part[]];
  for (const whole of await listSlices(userId, within)) {
    const slice = words === undefined ? whole : await searched(userId, whole, words);
    parts.push({ slice, groups: await countGroups(view, slice) });
    await setImmediate();
  }
  return parts;
}

async function recount(
  before: readonly Part[],
  changes: readonly CardChange[],
  userId: string,
  today: Day,
  words: string | undefined,
): Promise<Part[]> {
  const deleted = changes.filter((change): change is CardPlace => change.createdAt !== undefined);
  const places = [
    ...deleted,
    ...(await findPlaces(
      userId,
      changes.map(({ cardId }) => cardId),
    )),
  ];
  const slices = before.map(({ slice }) => slice);
  const stale = new Set(places.map((place) => sliceAt(slices, place)));
  const parts: Part[] = [];
  for (const part of before)
    parts.push(...(stale.has(part.slice) ? await countParts(userId, today, words, part.slice) : [part]));
  return parts;
}

/** All own cards that have these words, oldest first. */
export const readParts = keptRead<[today: Day, words: string | undefined], readonly Part[]>(countParts, recount);
