// The order and the pages of the deck's list: own cards, newest first, then the course's by lesson.
import type { Card } from '../card.ts';
import { plainQuestion } from '../gaps.ts';
import type { DeckCard } from './choice.ts';
import type { Lesson } from './options.ts';

const cardsPerPage = 50;
const maxRow = 200;

export type ListPage = { readonly cards: readonly DeckCard[]; readonly number: number; readonly last: number };

/** The slug of a lesson, or empty for own cards. */
export const groupOf = ({ card }: DeckCard): string => (card.own ? '' : card.lesson);

/** A page that does not exist gives the nearest one. */
export function pageOf(found: readonly DeckCard[], lessons: readonly Lesson[], wanted: number): ListPage {
  const course = found.filter(({ card }) => !card.own);
  const ordered = [
    ...found.filter(({ card }) => card.own).reverse(),
    ...lessons.flatMap(({ slug }) => course.filter(({ card }) => card.lesson === slug)),
  ];
  const last = Math.max(1, Math.ceil(ordered.length / cardsPerPage));
  const number = Math.min(last, Math.max(1, Math.floor(wanted) || 1));
  return { cards: ordered.slice((number - 1) * cardsPerPage, number * cardsPerPage), number, last };
}

export function shortQuestion(card: Card): string {
  const question = plainQuestion(card) || '(no text)';
  return card.own && question.length > maxRow ? `${[...question].slice(0, maxRow).join('')}…` : question;
}
