import type { Metadata } from 'next';
import { Fragment } from 'react';
import { StudyHead } from '#components/deck/study-head.tsx';
import { EmptyDeck } from '#components/review/empty-deck.tsx';
import type { SessionProps } from '#components/review/session-props.ts';
import { NewDay } from '#components/shell/new-day.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { recallTable } from '#lib/node/content/cards.ts';
import { viewer } from '#lib/node/server/viewer.ts';
import { learnerDay } from '#lib/node/server/zone.ts';
import type { LocalDay } from '#lib/study/day.ts';
import type { Query } from '../query.ts';
import { bringCards } from './actions.ts';
import { extrasOf } from './card-extras.ts';
import { PackedSession } from './packed-session.tsx';
import type { Study } from './pick-study.ts';
import { studyOf } from './study.ts';

export const metadata: Metadata = { title: 'Review', description: 'The recall cards that are due, one at a time.' };
export const dynamic = 'force-dynamic';

async function sessionOf(viewerId: string, study: Study, now: number, today: LocalDay): Promise<SessionProps> {
  const { cards, chosen, nextDue, sharedOver, more } = study;
  return { viewerId, cards, chosen, nextDue, sharedOver, more, now, today, ...(await extrasOf(viewerId, cards)) };
}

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
          <PackedSession json={JSON.stringify(await sessionOf(who.id, deck, now, today))} />
        ) : (
          <EmptyDeck starter={recallTable().map(({ id }) => id)} bring={bringCards} />
        )}
      </Fragment>
      <PlaceLinks here="/review" />
    </article>
  );
}
