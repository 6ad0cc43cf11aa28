import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { FetchedReview } from '#components/cards/review/fetched-review.tsx';
import { PlaceLinks } from '#components/shell/place-links.tsx';

export const metadata: Metadata = { title: 'Review', description: 'The recall cards that are due, one at a time.' };

/** Static, because rendering any page for each request costs the server more than choosing the cards does. */
export default function ReviewPage(): ReactNode {
  return (
    <article className="page">
      {/* Keeps the space for a card, so that the links below stay where they are. */}
      <div className="min-h-[40rem]">
        <FetchedReview />
      </div>
      <PlaceLinks here="/review" />
    </article>
  );
}
