'use client';
// The card on the screen. The grades take the place of “Show answer” in the thumb's bar, so the second half of a double
// press is dropped.
import { type ReactNode, useEffect, useId, useRef } from 'react';
import { Picture } from '#components/diagram/picture.tsx';
import { Button } from '#components/ui/button.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { pressOnce } from '#components/ui/press-once.ts';
import { Actions, mainButtonClass } from '#components/ui/screen.tsx';
import { Verdict } from '#components/ui/verdict.tsx';
import type { Card } from '#lib/cards/card.ts';
import { cardKindWords } from '#lib/cards/card-kind.ts';
import { plainAnswer } from '#lib/cards/gaps.ts';
import { isTypedWrong, type SessionCard, type SessionState } from '#lib/cards/review/session-state.ts';
import { CardText } from '../card-text.tsx';
import { TwoGrades } from '../two-grades.tsx';
import { TypedAnswer } from '../typed-answer.tsx';
import type { ReviewSession } from './use-session.ts';

/** Compares the number typed on a card with the right one. Shows nothing if none was typed. */
function TypedVerdict({ card, state }: { card: Card; state: SessionState }): ReactNode {
  const { typed } = state;
  if (typed === null || card.value === undefined) return null;
  return (
    <p className="mb-2 text-muted">
      <Verdict right={!isTypedWrong(state)} /> Your answer: {typed}
      {card.unit ? ` ${card.unit}` : ''}.
    </p>
  );
}

/** A question with more characters than this is set as text, not as a headline. */
const maxHeadline = 280;

/** In a long text, the gap can be far from the button that fills it. */
function showGap(marks: readonly Element[]): void {
  const barTop = document.querySelector('[data-bottom-bar]')?.getBoundingClientRect().top ?? innerHeight;
  const isInView = ({ top, bottom }: DOMRect): boolean => top >= 0 && bottom <= Math.min(barTop, innerHeight);
  if (!marks.some((mark) => isInView(mark.getBoundingClientRect()))) marks[0]?.scrollIntoView({ block: 'nearest' });
}

type QuestionProps = {
  readonly id: string;
  readonly shown: SessionCard;
  readonly takesFocus: boolean;
  readonly isFilled: boolean;
};

function Question({ id, shown, takesFocus, isFilled }: QuestionProps): ReactNode {
  const { card, missedAt } = shown;
  const heading = useRef<HTMLDivElement>(null);
  // So that a screen reader reads the card and the keyboard starts there.
  useEffect(() => {
    if (!takesFocus || !heading.current) return;
    heading.current.focus();
    // After a long card, the middle of the next long one can be on the screen.
    if (heading.current.getBoundingClientRect().top < 0) heading.current.scrollIntoView();
  }, [takesFocus]);
  useEffect(() => {
    if (isFilled) showGap([...(heading.current?.querySelectorAll('mark, .gap') ?? [])]);
  }, [isFilled]);
  // An own card has paragraphs and code blocks, which <h2> may not contain.
  const Heading = card.own ? 'div' : 'h2';
  const isLong = card.diagram || card.question.length > maxHeadline;
  const size = isLong ? 'text-xl' : 'text-[1.625rem] font-[560] text-balance';
  return (
    <>
      <Heading
        id={id}
        ref={heading}
        role="heading"
        aria-level={2}
        tabIndex={-1}
        className={`scroll-mt-24 font-serif leading-snug outline-none ${size}`}
      >
        <CardText card={card} side={isFilled ? 'filled' : 'question'} />
      </Heading>
      {(card.diagram || card.kind !== 'question' || card.depth !== 'mid') && (
        <p className="mt-2 text-sm text-muted">{cardKindWords(card)}</p>
      )}
      {missedAt !== undefined && <p className="mt-2 text-sm text-muted">You missed this idea before.</p>}
    </>
  );
}

/** Under a diagram or a long question, the grades would cover the answer on a phone. */
const bringIntoView = (answer: HTMLElement | null): void => answer?.scrollIntoView({ block: 'nearest' });

type Props = { readonly shown: SessionCard; readonly review: ReviewSession; readonly children: ReactNode };

/** Mount it again for each question, so that the focus moves. `children` show between the answer and the grades. */
export function ReviewCard({ shown, review, children }: Props): ReactNode {
  const { state, grade, reveal } = review;
  const { card } = shown;
  const questionId = useId();
  const hasActed = Object.keys(state.sent).length > 0;
  const formId = useId();
  const isTyped = card.value !== undefined;
  const hasGap = Boolean(card.own?.gap);
  return (
    <section aria-label="Card" className="touch-manipulation pt-3" {...pressOnce}>
      <div className="min-h-56">
        <Question id={questionId} shown={shown} takesFocus={hasActed} isFilled={hasGap && state.revealed} />
        {card.diagram && <Picture drawing={card.diagram[state.revealed ? 'answer' : 'question']} className="mt-3" />}
        <div className="mt-6">
          <div aria-live="polite">
            {state.revealed && (
              <>
                <TypedVerdict card={card} state={state} />
                {hasGap && <p className="sr-only">{plainAnswer({ ...card, answer: '' })}</p>}
                {card.own && !hasGap && <div ref={bringIntoView} className="scroll-mb-20" />}
                <div ref={card.diagram && bringIntoView} className="font-serif text-xl leading-relaxed">
                  <CardText card={card} side="back" />
                </div>
              </>
            )}
          </div>
          {isTyped && !state.revealed && (
            <TypedAnswer id={formId} card={card} questionId={questionId} commit={reveal} />
          )}
        </div>
      </div>
      {state.revealed && children}
      <Actions>
        {state.revealed ? (
          <TwoGrades grade={grade} isWrong={isTypedWrong(state)} />
        ) : (
          <Button
            variant="primary"
            {...(isTyped ? { type: 'submit', form: formId } : { onClick: () => reveal(null) })}
            className={`${mainButtonClass} h-14 w-full`}
          >
            Show answer <Kbd>{isTyped ? 'enter' : 'space'}</Kbd>
          </Button>
        )}
      </Actions>
    </section>
  );
}
