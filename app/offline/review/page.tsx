import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { StoredReview } from '#components/cards/review/stored-review.tsx';

export const metadata: Metadata = {
  title: 'Cards',
  robots: { index: false },
};

/** The service worker shows this page for /review when the server does not answer. */
export default function OfflineReviewPage(): ReactNode {
  return (
    <article className="page">
      <noscript>Review your cards in a browser that runs JavaScript.</noscript>
      <StoredReview />
    </article>
  );
}
