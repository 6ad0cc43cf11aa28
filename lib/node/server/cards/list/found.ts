// Finds the cards of a choice in a learner's deck. Own cards may be 20,000, so the database counts them in slices, and
// other requests get their turn in between.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { type Choice, type DeckCard, forgottenDays, matching, passes, traitsOf } from '#lib/cards/deck/choice.ts';
import { searchedText, searchFor } from '#lib/cards/deck/search.ts';
import { addToTally, type Group, type Tally } from '#lib/cards/deck/tally.ts';
import type { Day } from '#lib/day.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import { findOwnCards } from '#lib/node/store/own-cards.ts';
import { findForgotten } from '#lib/node/store/review-log.ts';
import type { Listed, OwnGroup, Slice, View } from '#lib/node/store/summaries/own-groups.ts';
import { countGroups, eachText, listInGroups, listSlices } from '#lib/node/store/summaries/own-groups.ts';
import { courseDeck } from '../../plan/candidates.ts';
import { sharedRead } from '../../request/shared-read.ts';

/** The cards that were found in one slice. */
export type Part = { readonly slice: Slice; readonly groups: readonly OwnGroup[] };

export type Found = {
  readonly view: View;
  /** Oldest first. */
  readonly own: readonly Part[];
  readonly course: readonly DeckCard[];
  /** Also those that were not found. */
  readonly wholeCourse: readonly DeckCard[];
};

export const countOf = (groups: readonly Group[]): number => groups.reduce((sum, { count }) => sum + count, 0);

/** The parts that have such cards, with only those. */
export function partsWith(parts: readonly Part[], isWanted: (group: Group) => boolean): readonly Part[] {
  return parts
    .map(({ slice, groups }) => ({ slice, groups: groups.filter(isWanted) }))
    .filter(({ groups }) => groups.length > 0);
}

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

const readView = sharedRead(async (userId: string, today: Day): Promise<View> => {
  const forgotten = await findForgotten(userId, today.end - forgottenDays * 86_400_000);
  return { userId, today, forgotten: [...forgotten] };
});

/** All own cards that have these words. Only the first page after a change of the deck has to count them. */
const readParts = sharedRead(async (userId: string, today: Day, words: string | undefined): Promise<Part[]> => {
  const [view, parts] = [await readView(userId, today), [] as Part[]];
  for (const whole of await listSlices(userId)) {
    const slice = words === undefined ? whole : await searched(userId, whole, words);
    parts.push({ slice, groups: await countGroups(view, slice) });
    await setImmediate();
  }
  return parts;
});

async function findOwn({ userId, today }: View, choice: Choice, tally?: Tally): Promise<readonly Part[]> {
  const parts = await readParts(userId, today, choice.words);
  if (tally) {
    const all = choice.words === undefined ? parts : await readParts(userId, today, undefined);
    for await (const { groups } of givingWay(all)) addToTally(tally, groups, [], choice);
    for await (const { groups } of givingWay(parts)) addToTally(tally, [], groups, choice);
  }
  return partsWith(parts, (group) => passes(group, choice));
}

/** Also adds the whole deck to `tally`. */
export async function findCards(userId: string, choice: Choice, today: Day, tally?: Tally): Promise<Found> {
  const view = await readView(userId, today);
  const forgotten = new Set(view.forgotten);
  const wholeCourse = (await courseDeck(userId, [])).map((item) => ({
    ...item,
    forgotten: forgotten.has(item.card.id),
  }));
  const withWords = matching(wholeCourse, { words: choice.words }, today);
  const groupOf = (item: DeckCard): Group => Object.assign(traitsOf(item, today), { count: 1 });
  if (tally) addToTally(tally, wholeCourse.map(groupOf), withWords.map(groupOf), choice);
  return {
    view,
    own: choice.of === 'course' && !tally ? [] : await findOwn(view, choice, tally),
    course: matching(withWords, { ...choice, words: undefined }, today),
    wholeCourse,
  };
}

/** The cards of these parts from place `start` up to `end`. Only the slices that hold them are read. */
export async function listBetween(
  view: View,
  parts: readonly Part[],
  order: 'oldest' | 'newest',
  { start = 0, end = Number.POSITIVE_INFINITY }: { readonly start?: number; readonly end?: number } = {},
): Promise<readonly Listed[]> {
  const listed: Listed[] = [];
  let before = 0;
  for (const { slice, groups } of order === 'oldest' ? parts : parts.toReversed()) {
    const skip = Math.max(0, start - before);
    const take = Math.min(countOf(groups), end - before) - skip;
    before += countOf(groups);
    if (take <= 0) continue;
    listed.push(...(await listInGroups(view, slice, groups, { order, take, skip })));
    await setImmediate();
  }
  return listed;
}

/** In the order of the ids, and without cards that were deleted meanwhile. */
export async function loadOwn({ userId, forgotten }: View, ids: readonly string[]): Promise<readonly DeckCard[]> {
  const cards = new Map((await findOwnCards(userId, ids)).map((card) => [card.id, card]));
  const states = await findStates(userId, ids);
  return ids.flatMap((id) => {
    const card = cards.get(id);
    return card ? { card, ...(states.get(id) ?? unstarted), forgotten: forgotten.includes(id) } : [];
  });
}
