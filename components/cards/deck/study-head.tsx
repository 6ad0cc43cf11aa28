'use client';
// The header of a review. If the learner chose the cards, it describes the choice and links back to the deck. It keeps
// its first values, since the server may render the page again during the review, when fewer cards match.
import Link from 'next/link';
import { useState } from 'react';
import { cardsOf } from '#lib/cards/card.ts';
import type { ChosenStudy } from '#lib/cards/review/pick-study.ts';
import { CardsHead } from '../cards-head.tsx';

type Props = { readonly chosen: ChosenStudy | null; readonly trouble: string | null; readonly cards: number };

export function StudyHead(props: Props) {
  const [{ chosen, trouble, cards }] = useState(props);
  if (!chosen) {
    return (
      <>
        <CardsHead mode="/review" />
        {trouble && (
          <p role="alert" className="border-b border-line py-3">
            {trouble} Here is what is due. <Link href="/review/deck">Choose from your deck</Link>
          </p>
        )}
      </>
    );
  }
  const { words, back, lesson, total, ahead } = chosen;
  return (
    <>
      <CardsHead mode="/review" lesson={lesson} />
      <p className="mt-3 text-muted">
        You chose {words}: {total > cards ? `the first ${cardsOf(cards)}` : cardsOf(cards)}
        {ahead === 0 ? '.' : ahead === cards ? ', ahead of time.' : `, ${ahead} of them ahead of time.`}{' '}
        {!lesson && <Link href={back}>Back to your deck</Link>}
      </p>
    </>
  );
}
