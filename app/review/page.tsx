import type { Metadata } from 'next';
import { Fragment } from 'react';
import { backingOf } from '#components/cards/backing.ts';
import { StudyHead } from '#components/deck/study-head.tsx';
import { EmptyDeck } from '#components/review/empty-deck.tsx';
import { Session } from '#components/review/session.tsx';
import { NewDay } from '#components/shell/new-day.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { facesOf } from '#lib/node/content/card-faces.ts';
import { recallTable } from '#lib/node/content/cards.ts';
import { allLessons } from '#lib/node/content/lessons.ts';
import { viewer } from '#lib/node/server/viewer.ts';
import { learnerDay } from '#lib/node/server/zone.ts';
import type { Query } from '../query.ts';
import { bringCards } from './actions.ts';
import { studyOf } from './study.ts';

export const metadata: Metadata = { title: 'Review', description: 'The recall cards that are due, one at a time.' };
export const dynamic = 'force-dynamic';

export default async function ReviewPage({ searchParams }: { searchParams: Promise<Query> }) {
  const who = await viewer();
  const now = Date.now();
  const today = await learnerDay(now);
  const deck = who ? await studyOf(who.id, await searchParams, today) : null;
  // Each day has a session of its own.
  const key = `${deck?.key} ${today.end}`;
  return (
    <article className="page">
      <NewDay today={today} />
      <Fragment key={key}>
        <StudyHead
          chosen={deck?.chosen ?? null}
          trouble={deck && deck.inDeck > 0 ? deck.trouble : null}
          cards={deck?.cards.length ?? 0}
        />
        {who && deck && deck.inDeck > 0 ? (
          <Session
            chosen={deck.chosen}
            viewerId={who.id}
            cards={deck.cards}
            nextDue={deck.nextDue}
            now={now}
            today={today}
            backings={Object.fromEntries(deck.cards.map(({ card }) => [card.id, backingOf(card, allLessons())]))}
            faces={facesOf(deck.cards.map(({ card }) => card))}
            lessonTitles={Object.fromEntries(allLessons().map(({ slug, title }) => [slug, title]))}
          />
        ) : (
          <EmptyDeck starter={recallTable().map(({ id }) => id)} bring={bringCards} />
        )}
      </Fragment>
      <PlaceLinks here="/review" />
    </article>
  );
}
