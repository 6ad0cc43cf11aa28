import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { ReviewScreen } from '#components/cards/review/review-screen.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import { reviewData } from '#lib/node/server/cards/review/review-data.ts';
import type { Query } from '#lib/query.ts';

export const metadata: Metadata = { title: 'Review', description: 'The recall cards that you chose, one at a time.' };
export const dynamic = 'force-dynamic';

/** Serves /review when its query chooses cards (see next.config.mjs), so that the HTML of a link says what it chose. */
export default async function ChosenReviewPage({ searchParams }: { searchParams: Promise<Query> }): Promise<ReactNode> {
  return (
    <article className="page">
      <ReviewScreen data={await reviewData(await searchParams)} />
      <PlaceLinks here="/review" />
    </article>
  );
}
