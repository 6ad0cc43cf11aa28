// The pages and rows of the deck's list.
import type { Card } from '../card.ts';
import { plainQuestion } from '../gaps.ts';
import type { DeckCard } from './choice.ts';

/** A page fits five screens of a phone. */
export const cardsPerPage = 20;
const maxRow = 200;

export type ListPage = { readonly start: number; readonly end: number; readonly number: number; readonly last: number };

/** The slug of a lesson, or empty for own cards. */
export const groupOf = ({ card }: DeckCard): string => (card.own ? '' : card.lesson);

/** The places of a page's cards in a list of this length. A page that does not exist gives the nearest one. */
export function pageOf(length: number, wanted: number): ListPage {
  const last = Math.max(1, Math.ceil(length / cardsPerPage));
  const number = Math.min(last, Math.max(1, Math.floor(wanted) || 1));
  return { start: (number - 1) * cardsPerPage, end: number * cardsPerPage, number, last };
}

export function shortQuestion(card: Card): string {
  const question = plainQuestion(card) || '(no text)';
  return card.own && question.length > maxRow ? `${[...question].slice(0, maxRow).join('')}…` : question;
}
