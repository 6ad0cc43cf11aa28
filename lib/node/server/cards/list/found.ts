// Finds the cards of a choice in a learner's deck, without loading those that are not shown.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { type CardChoice, type DeckCard, matching, passes, traitsOf } from '#lib/cards/deck/choice.ts';
import { addToTally, type CardGroup, type Tally } from '#lib/cards/deck/tally.ts';
import type { Day } from '#lib/day.ts';
import { givingWay } from '#lib/node/give-way.ts';
import { findStates, unstarted } from '#lib/node/store/card-states.ts';
import { findOwnCards } from '#lib/node/store/own-cards.ts';
import { inChunks } from '#lib/node/store/sql.ts';
import { type DeckView, type Listed, listInGroups } from '#lib/node/store/summaries/own-groups.ts';
import { courseDeck } from '../../plan/candidates.ts';
import { asDeckCard, loadView } from '../deck.ts';
import { type CountedSlice, countParts } from './counted.ts';

export type FoundCards = {
  readonly view: DeckView;
  /** Oldest first. */
  readonly own: readonly CountedSlice[];
  readonly course: readonly DeckCard[];
  /** Also those that were not found. */
  readonly wholeCourse: readonly DeckCard[];
};

export const countOf = (groups: readonly CardGroup[]): number => groups.reduce((sum, { count }) => sum + count, 0);

/** The parts that have such cards, with only those. */
export function partsWith(
  parts: readonly CountedSlice[],
  isWanted: (group: CardGroup) => boolean,
): readonly CountedSlice[] {
  return parts
    .map(({ slice, groups }) => ({ slice, groups: groups.filter(isWanted) }))
    .filter(({ groups }) => groups.length > 0);
}

/** Most slices have the same groups, so those are added up first. In portions, since each card may be a group. */
function summed(parts: readonly CountedSlice[]): readonly (readonly CardGroup[])[] {
  const sums = new Map<string, CardGroup & { count: number }>();
  for (const { groups } of parts) {
    for (const group of groups) {
      const sum = sums.get(group.key);
      if (sum) sum.count += group.count;
      else sums.set(group.key, { ...group });
    }
  }
  return inChunks([...sums.values()]);
}

async function findOwn(view: DeckView, choice: CardChoice, tally?: Tally): Promise<readonly CountedSlice[]> {
  const parts = await countParts(view, choice.words);
  if (tally) {
    const all = choice.words === undefined ? parts : await countParts(view);
    for await (const groups of givingWay(summed(all))) addToTally(tally, groups, [], choice);
    for await (const groups of givingWay(summed(parts))) addToTally(tally, [], groups, choice);
  }
  return partsWith(parts, (group) => passes(group, choice));
}

/** Also adds the whole deck to `tally`. The `drilled` cards count as part of the deck. */
export async function findCards(
  userId: string,
  choice: CardChoice,
  today: Day,
  tally?: Tally,
  drilled: readonly string[] = [],
): Promise<FoundCards> {
  const view = await loadView(userId, today);
  const wholeCourse = (await courseDeck(userId, drilled)).map((item) => asDeckCard(item, view));
  const withWords = matching(wholeCourse, { words: choice.words }, today);
  const groupOf = (item: DeckCard): CardGroup => Object.assign(traitsOf(item, today), { count: 1 });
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
  view: DeckView,
  parts: readonly CountedSlice[],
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
export async function loadOwn(view: DeckView, ids: readonly string[]): Promise<readonly DeckCard[]> {
  const cards = new Map((await findOwnCards(view.userId, ids)).map((card) => [card.id, card]));
  const states = await findStates(view.userId, ids);
  return ids.flatMap((id) => {
    const card = cards.get(id);
    return card ? asDeckCard({ card, ...(states.get(id) ?? unstarted) }, view) : [];
  });
}
