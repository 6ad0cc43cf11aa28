// What Cards asks next. The server and the offline pages count with this, so every screen shows the same number.
import type { LocalDay } from '#lib/day.ts';
import type { Card } from '../card.ts';
import { isGradedToday } from '../schedule/share.ts';
import type { Study } from './pick-study.ts';
import { cardsDealt, cardsLeft, startSession } from './session-state.ts';

export type NextCards = {
  /** The cards that Cards will still ask now. 0 if it has only essentials that were never met: they are an offer. */
  readonly left: number;
  /** The essentials in the round that are not among the learner's cards yet. */
  readonly unmet: number;
  readonly first: Card | null;
  /** How many open mistakes lead the round. */
  readonly mistakesFirst: number;
  /** In the round of the essentials: the first grade of each card that was answered, and the size of the round. */
  readonly essentials: { readonly grades: readonly ('knew' | 'missed')[]; readonly total: number } | null;
};

export function nextCardsOf(round: Study, now: number, today: LocalDay): NextCards {
  const state = startSession(round.cards, now, today, {}, null, round.planned);
  const left = cardsLeft(state, now);
  const firstOther = left.findIndex(({ front }) => !front);
  // A mistake stays open all day, so it tells that the card was missed, even if its repeat was known.
  const grades = state.cards
    .filter((card) => isGradedToday(card, today) && !card.front && !card.last)
    .map(({ missedAt }) => (missedAt === undefined ? 'knew' : 'missed'));
  const unmet = round.hasEssentials ? round.cards.filter(({ version }) => version === 0).length : 0;
  return {
    left: unmet === round.cards.length ? 0 : left.length,
    unmet,
    first: left[0]?.card ?? null,
    mistakesFirst: firstOther < 0 ? left.length : firstOther,
    essentials: round.hasEssentials ? { grades, total: cardsDealt(state).size } : null,
  };
}
