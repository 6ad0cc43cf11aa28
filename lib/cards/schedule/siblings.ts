// Cards of one note, such as the gaps of a text or a card and its reverse. Each shows the answer to the others, so a
// grade soon after a sibling says nothing about memory.

import { groupBy, uniqueBy } from '#lib/lists.ts';
import { type DeckEntry, highestFirst } from './priority.ts';

type WithCard = Pick<DeckEntry, 'card'>;

export const noteOf = ({ card }: WithCard): string => (card.siblingKey ? `note ${card.siblingKey}` : card.id);

/** The first card of each note. If a note has cards among the `graded`, only one of those can stay. */
export function onePerNote<E extends WithCard>(cards: readonly E[], graded: readonly WithCard[]): readonly E[] {
  const gradedIds = new Set(graded.map(({ card }) => card.id));
  const gradedNotes = new Set(graded.map(noteOf));
  const mayStay = (entry: E): boolean => !gradedNotes.has(noteOf(entry)) || gradedIds.has(entry.card.id);
  return uniqueBy(cards.filter(mayStay), noteOf);
}

/** Spaces the cards of each note evenly over the list. Cards without siblings keep their order. */
export function spreadApart<E extends WithCard>(cards: readonly E[]): readonly E[] {
  const notes = [...groupBy(cards, noteOf).values()];
  const placed = [...groupBy(notes, (note) => note.length).values()].flatMap((sameSize) =>
    sameSize.flatMap((note, rank) =>
      note.map((entry, at) => ({ entry, place: (at + (rank + 0.5) / sameSize.length) / note.length })),
    ),
  );
  return highestFirst(placed, ({ place }) => -place).map(({ entry }) => entry);
}
