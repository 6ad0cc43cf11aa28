// What a learner can take after a review. The link names its cards, so it deals as many as it promised, whatever the
// plan does meanwhile, and a reload adds none.
import type { Day } from '#lib/day.ts';
import { isBeyond } from '../depth.ts';
import { type DeckEntry, highestFirst } from '../schedule/priority.ts';
import { isDue } from '../schedule/queue.ts';
import {
  asDealt,
  cardsPerMore,
  isUnsettled,
  type Learner,
  type Review,
  reviewOf,
  withoutFreshQuestions,
  withoutGivenAway,
} from '../schedule/review.ts';
import { isGradedToday, shareOf } from '../schedule/share.ts';
import { onePerNote } from '../schedule/siblings.ts';

type WithCard = Pick<DeckEntry, 'card'>;

const idsOf = (entries: readonly WithCard[]): readonly string[] => entries.map(({ card }) => card.id);

/** Any card can be taken until it is known today. */
function canBeTaken(entry: DeckEntry, today: Day): boolean {
  const { memory, aside } = entry;
  if (aside) return false;
  return !memory || !isGradedToday(entry, today) || (isDue(memory, today) && isUnsettled(entry, today));
}

/**
 * The ids of the cards to offer after the `dealt` ones: those that wait, then unseen ones of the `course`, and then
 * those that are due soonest. Null if every card was known today.
 */
export function moreOf(
  deck: readonly DeckEntry[],
  course: readonly DeckEntry['card'][],
  learner: Learner,
  today: Day,
  dealt: readonly WithCard[],
): readonly string[] | null {
  const inDeck = new Set(idsOf(deck));
  // The core cards of all chapters come before their extras, and those before the reference.
  const unseen = highestFirst(
    course.filter(({ id, depth }) => !inDeck.has(id) && !isBeyond(depth, learner.level)),
    ({ lesson, core }) => (learner.path.includes(lesson) ? 2 : 0) + (core ? 1 : 0),
  ).map((card) => ({ card, memory: null }));
  const ahead = highestFirst(
    deck.filter(({ memory }) => memory && !isDue(memory, today)),
    ({ memory }) => -memory!.due,
  );
  const taken = new Set(idsOf(dealt));
  const { waiting } = shareOf(withoutFreshQuestions(deck, learner, today), learner, learner.minutes, today);
  const open = [...waiting, ...unseen, ...ahead].filter(
    (entry) => !taken.has(entry.card.id) && canBeTaken(entry, today),
  );
  const seen = [...dealt, ...deck.filter((entry) => isGradedToday(entry, today))];
  const offered = onePerNote(withoutGivenAway(open, seen, learner.planned, today), seen);
  return offered.length > 0 ? idsOf(offered.slice(0, cardsPerMore)) : null;
}

export const moreAddress = (ids: readonly string[]): string => `/review?more=${ids.map(encodeURIComponent).join()}`;

/** The ids in `?more=`. */
export function moreIn(value: unknown): readonly string[] {
  if (typeof value !== 'string' || !/^[ -~]+$/.test(value) || /^\d+$/.test(value)) return [];
  return [...new Set(value.split(',', cardsPerMore))];
}

const maxAddedByTotal = 20;

/** Released links have a number in `?more=`: today's cards, and waiting ones until the day has that many. */
export function moreUpTo(value: unknown, deck: readonly DeckEntry[], learner: Learner, today: Day): readonly string[] {
  if (!/^\d{1,5}$/.test(String(value))) return [];
  const dealt = idsOf(reviewOf(deck, learner, today).cards);
  const counted = new Set([...dealt, ...idsOf(deck.filter((entry) => isGradedToday(entry, today)))]);
  const room = Math.max(0, Math.min(maxAddedByTotal, Number(value) - counted.size));
  const waiting = idsOf(shareOf(deck, learner, learner.minutes, today).waiting);
  return [...dealt, ...waiting.filter((id) => !counted.has(id)).slice(0, room)];
}

/** The review of the cards that a link names. `deck` includes the unseen ones among them. */
export function reviewOfMore<E extends DeckEntry>(
  deck: readonly E[],
  learner: Learner,
  today: Day,
  ids: readonly string[],
): Review<E> {
  const named = ids.flatMap((id) => deck.find((entry) => entry.card.id === id && canBeTaken(entry, today)) ?? []);
  const { cards, nextDue, sharedOver } = reviewOf(
    deck.filter((entry) => !named.includes(entry)),
    learner,
    today,
  );
  return {
    cards: named.map((entry) => asDealt(entry, today)),
    nextDue: cards.length > 0 ? today.start : nextDue,
    sharedOver,
  };
}
