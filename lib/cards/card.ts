// A recall card as the authors write it. Its text is in git; the learner's memory of it is in the database, under the
// card's permanent id.
import type { Drawing } from '../diagram/diagram.ts';

/**
 * Ways to ask: a question, a gap to fill, a number to type, a sum whose numbers change, which lock is meant, what comes
 * next in a run, a command to recall.
 */
export const cardKinds = ['question', 'cloze', 'number', 'sum', 'which', 'next', 'command'] as const;
export type CardKind = (typeof cardKinds)[number];

/** The readers for whom a passage, card or question is meant: each depth contains those before it. */
export const depths = ['mid', 'senior', 'staff'] as const;
export type Depth = (typeof depths)[number];

export type Card = {
  readonly id: string;
  readonly kind: CardKind;
  readonly question: string;
  readonly answer: string;
  /** What it teaches, as a statement that makes sense alone. Own and retired cards have none. */
  readonly remember?: string | undefined;
  /** Keys of content/sources.ts. */
  readonly cites: readonly string[];
  readonly depth: Depth;
  /** Shown in place in its lesson, and not in the fold at the end. */
  readonly core?: true | undefined;
  readonly tags: readonly string[];
  /** Cards that are easily confused share the name of their contrast set. */
  readonly contrast?: string | undefined;
  /** The demo that shows it. */
  readonly demo?: string | undefined;
  /** Shown with the answer: a key of content/answer-pictures.ts. */
  readonly picture?: string | undefined;
  /** A diagram to complete, already drawn: with its blanks, and with them filled in. */
  readonly diagram?: { readonly id: string; readonly question: Drawing; readonly answer: Drawing } | undefined;
  /** For kind `sum`: the numeric drill that makes question and answer. `q` and `a` are the course's own example. */
  readonly sum?: string | undefined;
  /** For kinds `number` and `sum`: the expected number, the accepted difference, and the unit. */
  readonly value?: number | undefined;
  readonly tolerance?: number | undefined;
  readonly unit?: string | undefined;
  /** Empty for a learner's own card that belongs to no lesson. */
  readonly lesson: string;
  /** The anchor of the heading above the card; null before the first heading. */
  readonly heading: string | null;
  /** For the card of a missed point: its practice question. `lesson` teaches the point, but does not show the card. */
  readonly practice?: string | undefined;
  /** For a learner's own card, whose question and answer are Markdown: the number of the gap that is asked, or 0. */
  readonly own?: { readonly gap: number } | undefined;
  /** The same for own cards that give each other away: the gaps of one text, or a card and its reverse. */
  readonly siblingKey?: string | undefined;
  /** For a missed question or a long own card: how much longer it takes than an ordinary one. */
  readonly extraSeconds?: number | undefined;
};

/** Whether reading its lesson adds the card to a deck. The extras at the end of a chapter join only when asked for. */
export const comesWithReading = ({ core, lesson }: Card, chapters: readonly string[]): boolean =>
  core === true || !chapters.includes(lesson);

/** No id of the course has an underscore. */
export const ownPrefix = 'own_';
export const isOwnId = (id: string): boolean => id.startsWith(ownPrefix);

/** A card that asks a missed question with its options, and that the site judges (lib/quiz/question-card.ts). */
export const questionPrefix = 'missed-';
export const isQuestionId = (id: string): boolean => id.startsWith(questionPrefix);

export const cardsOf = (count: number): string => (count === 1 ? '1 card' : `${count} cards`);

/** The recall table, with which a newcomer begins. */
export const isEssentialId = (id: string): boolean => id.startsWith('recall-');
