// The round of a learner who has read nothing. An essential card joins the deck only when it is graded, so opening the
// round stores nothing.
import { State } from 'ts-fsrs';
import type { Day } from '#lib/day.ts';
import { type Card, isEssentialId, isOwnId, isQuestionId } from '../card.ts';
import { isFreshMistake } from '../schedule/mistake.ts';
import type { DeckEntry } from '../schedule/priority.ts';
import { isNew } from '../schedule/queue.ts';
import type { Learner } from '../schedule/review.ts';
import { isGradedToday } from '../schedule/share.ts';
import type { DueCard, Study } from './pick-study.ts';

type Standing = {
  readonly deck: readonly (DeckEntry & { readonly version: number })[];
  readonly learner: Learner;
  readonly hasRead: boolean;
  readonly today: Day;
};

/** A learner who has written, imported or learnt other cards has chosen what to study. A mistake is no such choice. */
const isOtherStudy = ({ card, memory, missedAt }: DeckEntry): boolean =>
  !isEssentialId(card.id) &&
  missedAt === undefined &&
  (isOwnId(card.id) || memory?.state === State.Review || memory?.state === State.Relearning);

/** Adds the essentials to the due cards. Those that are done for today stay in the count. */
export function withEssentials(
  due: Study,
  course: readonly Card[],
  { deck, learner, hasRead, today }: Standing,
): Study {
  const { planned } = learner;
  // A plan takes over as soon as it has cards to ask, or has taught some. Until its evening begins, what a quiz has
  // added today counts as neither.
  const ofToday = new Set(deck.flatMap(({ card, missedAt = 0 }) => (missedAt >= today.start ? card.id : [])));
  const counts = (id: string): boolean => planned?.isBegun === true || !ofToday.has(id);
  const isPlanned =
    planned &&
    (planned.isStopped ||
      planned.cards.some(counts) ||
      deck.some(({ card }) => !isEssentialId(card.id) && counts(card.id)));
  // A link that chooses nothing leads to the usual round.
  const isChosen = due.key !== 'due' && due.trouble === null && (deck.length > 0 || due.cards.length > 0);
  if (hasRead || isPlanned || isChosen) return due;
  const isMetToday = (entry: DueCard): boolean => entry.memory?.state === State.Learning && isGradedToday(entry, today);
  const essentials = course
    .filter(({ id }) => isEssentialId(id))
    .flatMap((card): DueCard | [] => {
      const { memory = null, version = 0, aside, missedAt } = deck.find((one) => one.card.id === card.id) ?? {};
      const entry = { card, memory, version, missedAt };
      const belongs = !aside && (isNew(entry) || isMetToday(entry));
      return due.cards.find((one) => one.card.id === card.id) ?? (belongs ? entry : []);
    });
  const others = due.cards.filter((one) => !essentials.includes(one));
  // Only mistakes share the round. Other due cards keep their own, with the count that led to it.
  if (others.some(({ missedAt }) => missedAt === undefined)) return due;
  const isBegun = essentials.some(isMetToday);
  // A card that was failed in such a round is a mistake now, but a reload must not change its round.
  if (!isBegun && others.some((one) => !isQuestionId(one.card.id) && isGradedToday(one, today))) return due;
  // Essentials that were never begun would make a round of earlier mistakes larger than Progress has forecast.
  const hasMetAny = deck.some(({ card }) => isEssentialId(card.id));
  if (!hasMetAny && others.some((one) => !isFreshMistake(one, today))) return due;
  if (!essentials.some(isNew) || (!isBegun && deck.some(isOtherStudy))) return due;
  // An empty deck has nothing else to choose from.
  const trouble = deck.length > 0 ? due.trouble : null;
  const cards = [...others, ...essentials];
  // A plan deals no card twice in a day, so this round must not promise a repeat either.
  const step = due.planned && { ...due.planned, cards: cards.map(({ card }) => card.id), since: today.start };
  return { ...due, planned: step, trouble, cards, hasEssentials: true };
}
