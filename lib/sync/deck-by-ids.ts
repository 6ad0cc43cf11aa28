// Five sixths of a copy of the deck are the course. A browser that has the same course takes them from its old copy.
// The browser renews its copy after most saves, and would otherwise download the whole course each time.
import type { Backing } from '#lib/cards/backing.ts';
import type { Card } from '#lib/cards/card.ts';
import type { StoredCard, StoredDeck } from './stored-deck.ts';

type Copy = Pick<StoredDeck, 'deck' | 'others'> & { readonly backings: Readonly<Record<string, Backing>> };

/** An answer of /api/deck in which an id stands for each card of the course. */
export type DeckByIds = Pick<Copy, 'backings'> & {
  readonly deck: readonly (Omit<StoredCard, 'card'> & { readonly card: Card | string })[];
  readonly others: readonly string[];
};

export function withCourseOf<Old extends Copy>(old: Old, sent: DeckByIds): Old {
  const cards = new Map([...old.deck.map(({ card }) => card), ...old.others].map((card) => [card.id, card]));
  const backings = { ...sent.backings };
  function cardOf(id: string): Card {
    backings[id] = old.backings[id]!;
    return cards.get(id)!;
  }
  const deck = sent.deck.map(({ card, ...state }) => ({
    ...state,
    card: typeof card === 'string' ? cardOf(card) : card,
  }));
  return { ...old, ...sent, deck, others: sent.others.map(cardOf), backings };
}
