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
      <summary className="grid cursor-pointer list-none grid-cols-[1.125rem_1fr] [&::-webkit-details-marker]:hidden">
        <span
          aria-hidden="true"
          data-whole-lesson=""
          className="self-start justify-self-start leading-6 text-muted group-open:rotate-90"
        >
          ›
        </span>
        <span>
          <span data-whole-lesson="" className="block text-[0.8125rem] leading-6 text-muted">
            {cardKindWords(card)}
          </span>
          <span className="font-[520]">
            <InlineCode text={card.question} />
          </span>
        </span>
      </summary>
      <p tabIndex={-1} className="mt-2 pl-[1.125rem] outline-none">
        <InlineCode text={card.answer} />
      </p>
    </>
  );
  return (
    <CardFrame
      id={card.id}
      role="group"
      aria-label={`Recall card: ${card.question}`}
      className="recall-card scroll-mt-4 grid grid-cols-[1fr_auto] border-y border-line py-3 font-sans text-base leading-normal"
    >
      {isGraded ? (
        <GradedAnswer cardId={card.id} more={children}>
          {sides}
        </GradedAnswer>
      ) : (
        <details className="group">
          {sides}
          <div className="pl-[1.125rem]">{children}</div>
        </details>
      )}
      {!card.core && <Keep id={card.id} lesson={card.lesson} question={card.question} />}
    </CardFrame>
  );
}
