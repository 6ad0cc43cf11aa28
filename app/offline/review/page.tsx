import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { OtherCards } from '#components/cards/review/chapter-chooser.tsx';
import { StoredReview } from '#components/cards/review/stored-review.tsx';
import { lessonTitles } from '#lib/node/course/lessons.ts';

export const metadata: Metadata = {
  title: 'Cards',
  robots: { index: false },
};

/** The service worker shows this page for /review when the server does not answer. */
export default function OfflineReviewPage(): ReactNode {
  return (
    <article className="page page-round">
      <noscript>Review your cards in a browser that runs JavaScript.</noscript>
      <StoredReview />
      <OtherCards titles={lessonTitles()} />
    </article>
  );
}
