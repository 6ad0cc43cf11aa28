'use client';
// The review with cards from the server, or from the stored deck if the server does not answer.
import { useSearchParams } from 'next/navigation';
import { type ReactNode, Suspense, useEffect, useReducer, useState } from 'react';
import { PageHeader } from '#components/ui/page-header.tsx';
import { fetchReview } from '#lib/browser/fetch-review.ts';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { ReviewScreen } from './review-screen.tsx';
import { StoredReview } from './stored-review.tsx';

const loading: ReactNode = (
  <>
    <PageHeader title="Review" />
    <p role="status" className="text-sm text-muted">
      Loading your cards…<noscript> The review needs JavaScript.</noscript>
    </p>
  </>
);

function ReviewOfAddress(): ReactNode {
  const query = useSearchParams().toString();
  const [answer, setAnswer] = useState<{ readonly query: string; readonly data: ReviewData | null }>();
  const [refreshes, refresh] = useReducer((count: number) => count + 1, 0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each refresh fetches again
  useEffect(() => {
    let isCurrent = true;
    void fetchReview(query).then((data) => isCurrent && setAnswer({ query, data }));
    return () => {
      isCurrent = false;
    };
  }, [query, refreshes]);
  if (answer?.query !== query) return loading;
  return answer.data ? <ReviewScreen data={answer.data} refresh={refresh} /> : <StoredReview />;
}

export function FetchedReview(): ReactNode {
  return (
    <Suspense fallback={loading}>
      <ReviewOfAddress />
    </Suspense>
  );
}
