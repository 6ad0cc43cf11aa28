// Some cards have several faces: the same rule with other numbers in question and answer. The number of reviews chooses
// the face. So a reload shows the same one, an undo brings back the one that was graded, and the next repetition has
// another.
import type { Card } from './card.ts';

export type CardFace = Pick<Card, 'question' | 'answer' | 'value' | 'tolerance' | 'unit'>;

/** Faces by card id. A card that always asks the same has none. */
export type Faces = Readonly<Record<string, readonly CardFace[]>>;

/** The card as the learner sees it after this many reviews, undone ones left out. */
export function cardAsked(card: Card, faces: readonly CardFace[] = [], reviews: number): Card {
  const face = faces[reviews % faces.length];
  return face ? { ...card, ...face } : card;
}
