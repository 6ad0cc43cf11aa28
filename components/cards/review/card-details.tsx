// What belongs to an answer: the lesson and sources, the learner's note, and the card's own page.
import type { ReactNode } from 'react';
import { Anchor } from '#components/ui/anchor.tsx';
import type { Card } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { aboutCard } from '#lib/cards/note.ts';
import type { SessionProps } from '#lib/cards/review/session-props.ts';
import type { SessionCard } from '#lib/cards/review/session-state.ts';
import { CardBacking } from '../card-backing.tsx';
import { NoteField } from '../note-field.tsx';

/** An own card may have neither. */
export function addressesOf(card: Card, page: SessionProps): Record<'lesson' | 'demo', string | undefined> {
  return {
    lesson: page.lessonTitles[card.lesson] && `/lessons/${card.lesson}${card.heading ? `#${card.heading}` : ''}`,
    demo: card.demo && `/demos/${card.demo}`,
  };
}

type Props = { readonly shown: SessionCard; readonly page: SessionProps };

/** Its button comes after it in the page. */
const takeFocus = (details: HTMLElement | null): void => details?.focus();

export function CardDetails({ shown, page }: Props): ReactNode {
  const { id, card } = shown;
  const backing = page.backings[id];
  const title = page.lessonTitles[card.lesson];
  const { lesson, demo } = addressesOf(card, page);
  // An undo can bring back a card whose note this page does not have. An empty field would overwrite that note.
  const knowsNote = page.cards.some((one) => one.card.id === id);
  return (
    <div ref={takeFocus} tabIndex={-1} className="mt-4 border-t border-line pt-3 outline-none">
      {lesson && (
        <p className="text-sm text-muted">
          {card.practice ? 'You missed this in an answer. See' : 'From'} <Anchor href={lesson}>{title}</Anchor>
          {demo && (
            <>
              , shown in <Anchor href={demo}>this demo</Anchor>
            </>
          )}
        </p>
      )}
      {backing && <CardBacking {...backing} />}
      <div className="flex flex-wrap items-center gap-x-5">
        {knowsNote && (
          <NoteField about={aboutCard(id)} text={page.notes?.[aboutCard(id)] ?? ''} viewerId={page.viewerId} />
        )}
        <Anchor href={cardAddress(id)} className="inline-flex min-h-11 items-center text-sm text-muted hover:text-ink">
          {card.own ? 'Edit this card' : 'History of this card'}
        </Anchor>
      </div>
    </div>
  );
}
