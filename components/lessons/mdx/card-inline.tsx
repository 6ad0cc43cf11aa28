// A recall card in a lesson, beside the paragraph that answers it. Reading a lesson puts its cards into the deck;
// “Keep” puts one of the extra cards at its end there earlier.
import type { ReactNode } from 'react';
import { InlineCode } from '#components/ui/inline-code.tsx';
import type { Card } from '#lib/cards/card.ts';
import { cardKindWords } from '#lib/cards/card-kind.ts';
import { CardFrame, Keep } from './card-controls.tsx';
import { GradedAnswer } from './graded-answer.tsx';

/** `children` go under the answer. */
export type CardProps = { readonly card: Card; readonly isGraded?: boolean; readonly children?: ReactNode };

export function CardInline({ card, isGraded = false, children }: CardProps): ReactNode {
  const sides = (
    <>
      <summary className="block cursor-pointer [&::-webkit-details-marker]:hidden">
        <span className="mb-1 block text-sm text-muted">{cardKindWords(card)}</span>
        <span className="question-title block">
          <InlineCode text={card.question} />
        </span>
        <span
          aria-hidden="true"
          data-whole-lesson=""
          className="mt-2 block text-sm font-[560] text-accent group-open:hidden print:hidden"
        >
          Show answer
        </span>
      </summary>
      <p tabIndex={-1} className="card-answer">
        <InlineCode text={card.answer} />
      </p>
    </>
  );
  return (
    <CardFrame
      id={card.id}
      role="group"
      aria-label={`Recall card: ${card.question}`}
      className="recall-card raised-sheet grid scroll-mt-4 grid-cols-[minmax(0,1fr)_auto] sm:px-6 sm:py-5 font-sans text-base leading-normal"
    >
      {isGraded ? (
        <GradedAnswer cardId={card.id} more={children}>
          {sides}
        </GradedAnswer>
      ) : (
        <details className="group">
          {sides}
          {children}
        </details>
      )}
      {!card.core && <Keep id={card.id} lesson={card.lesson} question={card.question} />}
    </CardFrame>
  );
}
