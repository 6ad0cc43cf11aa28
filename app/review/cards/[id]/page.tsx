// One card, of the course or the learner's own: its text, its note and its history.
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import type { ReactNode } from 'react';
import { CardText } from '#components/cards/card-text.tsx';
import { DeckTools } from '#components/cards/deck/deck-links.tsx';
import { DeleteButton } from '#components/cards/editor/delete-button.tsx';
import { NoteField } from '#components/cards/note-field.tsx';
import { OwnText } from '#components/cards/own-text.tsx';
import { CardHistory } from '#components/cards/stats/card-history.tsx';
import { Picture } from '#components/diagram/picture.tsx';
import { AnswerPicture } from '#components/question/answer-picture.tsx';
import { Anchor } from '#components/ui/anchor.tsx';
import { buttonClass } from '#components/ui/button.tsx';
import { PageHeader } from '#components/ui/page-header.tsx';
import type { Card } from '#lib/cards/card.ts';
import { isQuestionId } from '#lib/cards/card.ts';
import { cardAddress } from '#lib/cards/card-address.ts';
import { aboutCard } from '#lib/cards/note.ts';
import { isRetiredCard } from '#lib/node/course/cards.ts';
import { lessonBySlug } from '#lib/node/course/lessons.ts';
import { writtenOut } from '#lib/node/course/misses/miss-text.ts';
import { findCard } from '#lib/node/server/cards/cards.ts';
import { listAddress } from '#lib/node/server/cards/review/address.ts';
import { backingsOf } from '#lib/node/server/cards/review/card-extras.ts';
import { cardHistory } from '#lib/node/server/cards/stats/history.ts';
import { textOfCard } from '#lib/node/server/cards/texts.ts';
import { viewer } from '#lib/node/server/session/viewer.ts';
import { learnerDay } from '#lib/node/server/session/zone.ts';
import { findStates } from '#lib/node/store/card-states.ts';
import { findNotes } from '#lib/node/store/notes.ts';
import type { Query } from '#lib/query.ts';
import { visitorId } from '#lib/sync/operation.ts';
import { deleteCard } from '../actions.ts';

export const metadata: Metadata = { title: 'Card', description: 'One card, with your note and its history.' };
export const dynamic = 'force-dynamic';

type Props = { readonly params: Promise<{ id: string }>; readonly searchParams: Promise<Query> };

export default async function CardPage({ params, searchParams }: Props): Promise<ReactNode> {
  const [who, { id }, { beside }] = await Promise.all([viewer(), params, searchParams]);
  const viewerId = who?.id ?? visitorId;
  const about = aboutCard(id);
  const now = Date.now();
  const card = await findCard(viewerId, id);
  if (!card) notFound();
  const [notes, history, states, stored, today, other] = await Promise.all([
    findNotes(viewerId, [about]),
    cardHistory(viewerId, id),
    findStates(viewerId, [id]),
    textOfCard(viewerId, id),
    learnerDay(now),
    typeof beside === 'string' ? findCard(viewerId, beside) : undefined,
  ]);
  // The server renders the Markdown, so the browser does not load the library.
  const written = writtenOut(card);
  const lesson = lessonBySlug(card.lesson);
  const Text = written.own ? OwnText : CardText;
  return (
    <article className="page page-left">
      <DeckTools />
      <PageHeader title={card.own ? 'Your card' : 'Card'}>{lesson && <p>From “{lesson.title}”</p>}</PageHeader>
      {card.own && other?.own && (
        <p role="status" className="mb-5 border-l-2 border-ink pl-3">
          Another edit was saved first, so this one is now a second card. Compare it with{' '}
          <Anchor href={cardAddress(other.id)}>the first card</Anchor>, and delete the one that you do not need.
        </p>
      )}
      <div className="raised-sheet [--paper:var(--sheet)]">
        <section aria-label="Question" className={isQuestionId(id) ? 'font-serif text-lg/snug' : 'question-title'}>
          <Text card={written} side="question" />
        </section>
        <section aria-label="Answer" className="card-answer">
          <Text card={written} side="answer" />
          {card.diagram && <Picture drawing={card.diagram.answer} className="mt-4" />}
        </section>
        <AnswerPicture picture={backingsOf([card])[id]?.picture} isShown />
      </div>
      <Links card={card} />
      <NoteField viewerId={viewerId} about={about} text={notes[about] ?? ''} />
      <CardHistory cardId={id} history={history} memory={states.get(id)?.memory} today={today} now={now} />
      {stored && (
        <DeleteButton count={stored.ids.length} remove={deleteCard.bind(null, { viewerId, cardId: id })}>
          {stored.ids.length > 1 ? `Delete all ${stored.ids.length} cards of this text` : 'Delete this card'}
        </DeleteButton>
      )}
    </article>
  );
}

function Links({ card }: { card: Card }): ReactNode {
  const lesson = lessonBySlug(card.lesson);
  const anchor = isRetiredCard(card.id) || isQuestionId(card.id) ? card.heading : card.id;
  return (
    <p className="mt-3 flex flex-wrap items-center gap-x-5 text-sm">
      {card.own && (
        <Anchor href={`${cardAddress(card.id)}/edit`} className={buttonClass('quiet')}>
          Edit
        </Anchor>
      )}
      {lesson && (
        <a href={`/lessons/${lesson.slug}${card.own || card.practice || !anchor ? '' : `#${anchor}`}`} className="py-3">
          Read about this
        </a>
      )}
      {(card.own ? card.tags : []).map((tag) => (
        <Anchor key={tag} href={`${listAddress({ tag })}#found`} className="py-3 text-muted wrap-anywhere">
          #{tag}
        </Anchor>
      ))}
    </p>
  );
}
