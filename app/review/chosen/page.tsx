import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { PlaceLinks } from '#components/shell/place-links.tsx';
import type { Query } from '../../query.ts';
import { reviewData } from '../review-data.ts';
import { ReviewScreen } from '../review-screen.tsx';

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
