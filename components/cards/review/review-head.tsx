'use client';
// The head of a review: which cards these are, and how far the learner is.
import Link from 'next/link';
import { type ReactNode, useEffect } from 'react';
import { type Piece, RoundHead } from '#components/question/round-head.tsx';
import { showProgress } from '#lib/browser/evening.ts';
import { cardsOf, isEssentialId } from '#lib/cards/card.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import {
  cardsDealt,
  cardsLeft,
  type DoneCard,
  placeWords,
  type SessionState,
} from '#lib/cards/review/session-state.ts';

type Props = { readonly page: SessionProps; readonly state: SessionState; readonly firsts: readonly DoneCard[] };

/** A piece keeps its first grade. Cards that were finished on another device come first, without one. */
function piecesOf({ page, state, firsts }: Props): readonly Piece[] {
  const met = firsts.map(({ cardId, grade }): Piece => {
    if (cardId === state.shown) return 'now';
    return grade === null ? 'done' : grade === 1 ? 'wrong' : 'right';
  });
  const unmet = cardsLeft(state, page.now)
    .filter(({ id }) => firsts.every(({ cardId }) => cardId !== id))
    .map((_, at): Piece => (at === 0 && !met.includes('now') ? 'now' : 'open'));
  return [...Array<Piece>(cardsDealt(state).size - met.length - unmet.length).fill('done'), ...met, ...unmet];
}

function aboutOf({ hasEssentials, cards, chosen, lessonTitles }: SessionProps): string | undefined {
  if (!hasEssentials) return lessonTitles[chosen?.lesson ?? ''];
  const hasMistakesFirst = cards.some(({ card, front }) => front && !isEssentialId(card.id));
  return hasMistakesFirst ? 'Mistakes, then the essentials' : 'The essentials';
}

function Choice({ chosen, cards: { length } }: SessionProps): ReactNode {
  if (!chosen) return null;
  const { words, back, lesson, total, ahead } = chosen;
  // The head names the chapter.
  if (lesson && total === length && ahead === 0) return null;
  return (
    <p className="mb-3 text-sm text-muted">
      You chose {words}: {total > length ? `the first ${length} of ${cardsOf(total)}` : cardsOf(length)}
      {ahead === 0 ? '.' : ahead === length ? ', ahead of time.' : `, ${ahead} of them ahead of time.`}{' '}
      {!lesson && (
        <Link href={back} className="whitespace-nowrap">
          Back to the list
        </Link>
      )}
    </p>
  );
}

export function ReviewHead(props: Props): ReactNode {
  const { page, state } = props;
  const total = cardsDealt(state).size;
  const part = state.planned && total > 0 ? 1 - cardsLeft(state, page.now).length / total : 0;
  useEffect(() => showProgress('cards', part), [part]);
  const words = placeWords(page.hasEssentials ? { ...state, done: props.firsts } : state, page.now);
  const place = (
    <p data-card-place="">
      {/* Beside the heading “Cards”, the word would only take room. */}
      {words.startsWith('Card ') && <span className="sr-only">Card </span>}
      {words.replace(/^Card /, '')}
    </p>
  );
  return (
    <>
      <RoundHead name="Cards" about={aboutOf(page)} place={place} pieces={piecesOf(props)} isOver={!state.shown} />
      <Choice {...page} />
      {page.trouble && (
        <p role="alert" className="mb-3">
          {page.trouble} Here is what is due. <Link href="/review/deck">See all cards</Link>
        </p>
      )}
    </>
  );
}
