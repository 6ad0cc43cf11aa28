'use client';
// The card on the screen.

import Link from 'next/link';
import type { Ref } from 'react';
import { CardBacking } from '#components/cards/card-backing.tsx';
import { cardKindWords } from '#components/cards/card-kind.ts';
import { TypedAnswer } from '#components/cards/typed-answer.tsx';
import { Button } from '#components/ui/button.tsx';
import { InlineCode } from '#components/ui/inline-code.tsx';
import { Kbd } from '#components/ui/kbd.tsx';
import { GradeBar } from './grade-bar.tsx';

import type { SessionProps } from './session-props.ts';
import { TypedVerdict } from './typed-verdict.tsx';
import type { Review } from './use-session.ts';

type Props = Pick<SessionProps, 'backings' | 'lessonTitles'> & {
  review: Review;
  heading: Ref<HTMLHeadingElement>;
  shown: string | null;
};

export function ReviewCard({ review, backings, lessonTitles, heading, shown }: Props) {
  const { state, current, typed, now, grade, reveal } = review;
  if (!current) return null;
  const backing = backings[current.id];
  return (
    <section aria-label="Card" className="mt-4 flex min-h-[22rem] flex-col border-t border-ink pt-6">
      <h2
        ref={heading}
        tabIndex={-1}
        className="font-serif text-[1.625rem] leading-snug font-[560] text-balance outline-none"
      >
        <InlineCode text={current.card.question} />
      </h2>
      {(current.card.kind !== 'question' || current.card.depth !== 'mid') && (
        <p className="mt-2 text-sm text-muted">{cardKindWords(current.card)}</p>
      )}
      {current.front && (
        <p className="mt-2 text-sm text-muted">
          This card comes first because you were certain about a prediction in its lesson and got it wrong.
        </p>
      )}
      <div aria-live="polite" className="mt-6 min-h-28">
        {state.revealed && (
          <>
            <TypedVerdict card={current.card} typed={typed} />
            <p className="font-serif text-xl leading-relaxed">
              <InlineCode text={current.card.answer} />
            </p>
            <p className="mt-4 text-sm text-muted">
              {current.card.practice ? 'You missed this in an answer. See' : 'From'}{' '}
              <Link href={`/lessons/${current.card.lesson}${current.card.heading ? `#${current.card.heading}` : ''}`}>
                {lessonTitles[current.card.lesson]}
              </Link>
              {current.card.demo && (
                <>
                  , shown in <Link href={`/demos/${current.card.demo}`}>this demo</Link>
                </>
              )}
            </p>
            {backing && <CardBacking {...backing} />}
          </>
        )}
      </div>
      <div className="mt-auto pt-6">
        {state.revealed ? (
          <GradeBar cardId={current.id} memory={current.memory} now={now} today={state.today} grade={grade} />
        ) : current.card.value !== undefined ? (
          <TypedAnswer key={shown} card={current.card} commit={reveal} />
        ) : (
          <Button variant="primary" onClick={() => reveal()} className="w-full sm:w-auto">
            Show answer <Kbd>space</Kbd>
          </Button>
        )}
      </div>
    </section>
  );
}
