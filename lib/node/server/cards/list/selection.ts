// The cards of a session that the learner chose. Only the first few of each part of the session are loaded.
import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { isOwnId } from '#lib/cards/card.ts';
import {
  type CardChoice,
  canBeAsked,
  chosenCards,
  maxChosen,
  maxSpread,
  sessionParts,
} from '#lib/cards/deck/choice.ts';
import { fitsDrill, type Selection } from '#lib/cards/review/pick-study.ts';
import { withMistake } from '#lib/cards/schedule/mistake.ts';
import type { Day } from '#lib/day.ts';
import { type CardStatus, findStates, listOwnNearDue, unstarted } from '#lib/node/store/card-states.ts';
import { findFacts } from '#lib/node/store/own-cards.ts';
import { type DeckView, type Listed, listInGroups } from '#lib/node/store/summaries/own-groups.ts';
import type { CountedSlice } from './counted.ts';
import { countOf, type FoundCards, findCards, listBetween, loadOwn, partsWith } from './found.ts';

async function listSoonest(view: DeckView, parts: readonly CountedSlice[]): Promise<readonly Listed[]> {
  let soonest: readonly Listed[] = [];
  for (const { slice, groups } of parts) {
    const listed = await listInGroups(view, slice, groups, { order: 'soonest', take: maxSpread });
    soonest = [...soonest, ...listed].sort((one, two) => one[2]! - two[2]!).slice(0, maxSpread);
    await setImmediate();
  }
  return soonest;
}

/** The own cards that a session may begin with. */
async function shortlist({ view, own }: FoundCards): Promise<readonly string[]> {
  const ids: string[] = [];
  for (const wanted of sessionParts) {
    // Learning cards that were known today come after the new ones, so those are always listed.
    if (ids.length >= maxChosen && wanted.includes('later')) break;
    const parts = partsWith(own, ({ standing }) => wanted.includes(standing));
    const listed = wanted.includes('new')
      ? await listBetween(view, parts, 'oldest', { end: maxSpread })
      : await listSoonest(view, parts);
    ids.push(...listed.map(([id]) => id));
  }
  return ids;
}

export async function loadSelection(
  userId: string,
  choice: CardChoice,
  today: Day,
  drilled: readonly string[] = [],
): Promise<Selection> {
  const found = await findCards(userId, choice, today, undefined, drilled);
  const ids = await shortlist(found);
  // One more than a session has, so that one of them is not in it.
  const next = await listOwnNearDue(userId, today.end, maxChosen + 1);
  const states = await findStates(userId, [...ids, ...next]);
  const own = [...(await findFacts(userId, ids))].map(([id, card]) => ({
    card,
    ...withMistake(states.get(id) ?? unstarted, found.view.mistakes.get(id), today),
  }));
  const course = found.course.filter((item) => !item.aside && fitsDrill(item, drilled, today));
  const chosen = chosenCards([...own, ...course], today);
  const withTexts = await loadOwn(found.view, chosen.map(({ card }) => card.id).filter(isOwnId));
  const byId = new Map([...withTexts, ...course].map((item) => [item.card.id, item]));
  return {
    picked: chosen.flatMap(({ card, ahead }) => (byId.has(card.id) ? { ...byId.get(card.id)!, ahead } : [])),
    total: countOf(found.own.flatMap(({ groups }) => groups.filter(canBeAsked))) + course.length,
    upcoming: new Map<string, Pick<CardStatus, 'memory' | 'aside'>>([
      ...states,
      ...found.wholeCourse.map((item) => [item.card.id, item] as const),
    ]),
  };
}
