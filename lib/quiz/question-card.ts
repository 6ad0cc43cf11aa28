// The card of a missed question. The queue and the scheduler treat it as any other card, but a review asks it with its
// options and judges the answer. Its plain sides serve lists, and the pages of earlier releases.
import type { Card } from '#lib/cards/card.ts';
import type { RoundQuestion } from './round-state.ts';

export type MissedQuestion = RoundQuestion & {
  /** What its page told before the question. */
  readonly situation?: string | undefined;
  /** For a blank of the template: its place in the answer. It quotes the right words of earlier blanks. */
  readonly blankNumber?: number;
  /** It is a question of the quiz, so its answers count there too. */
  readonly isInQuiz?: true;
};

export type QuestionCard = Card & { readonly asks: MissedQuestion };

export const isQuestionCard = (card: Card): card is QuestionCard => 'asks' in card;
