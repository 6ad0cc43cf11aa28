'use client';
// The review with the cards that the server rendered. If those are outdated it fetches them again, and if the server
// does not answer it uses the stored deck.
import { type ReactNode, useEffect, useReducer, useState } from 'react';
import { NewDay } from '#components/plan/new-day.tsx';
import { RoundHead } from '#components/question/round-head.tsx';
import { useHydrated } from '#components/ui/use-hydrated.ts';
import { fetchReview, isOutdated, noteShown } from '#lib/browser/fetch-review.ts';
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { perObject } from '#lib/memo.ts';
import { Session } from './session.tsx';
import { StoredReview } from './stored-review.tsx';

/** `refresh` gets the data again. */
function ReviewScreen({ data, refresh }: { data: ReviewData; refresh: () => void }): ReactNode {
  const { key, ...session } = data;
  return (
    <>
      <NewDay today={data.today} refresh={refresh} />
      {/* Each day has a session of its own. */}
      <Session round={key} key={`${key} ${data.today.end}`} {...session} />
    </>
  );
}

const loading: ReactNode = (
  <>
    <RoundHead name="Cards" />
    <p role="status" className="mt-3 text-sm text-muted">
      Loading your cards…
    </p>
  </>
);

/** As text: React's own way to send thousands of small values keeps other requests waiting for longer. */
type Sent = { readonly json: string };
type Props = { readonly query: string; readonly sent: Sent | undefined };

/** After Back, the same data must be the same object, or it would not count as shown. */
const dataOf = perObject((sent: Sent): ReviewData => JSON.parse(sent.json));

/** Mount it again for each query. */
export function OnlineReview({ query, sent }: Props): ReactNode {
  const rendered = sent && dataOf(sent);
  const isHydrated = useHydrated();
  const [first] = useState(() =>
    typeof window === 'undefined' || !rendered || isOutdated(rendered, isHydrated) ? undefined : rendered,
  );
  const [latest, setLatest] = useState<ReviewData | null | undefined>(first);
  const [refreshes, refresh] = useReducer((count: number) => count + 1, 0);
  useEffect(() => rendered && noteShown(rendered), [rendered]);
  useEffect(() => {
    if (first && refreshes === 0) return;
    let isCurrent = true;
    void fetchReview(query).then((data) => isCurrent && setLatest(data));
    return () => {
      isCurrent = false;
    };
  }, [first, query, refreshes]);
  const data = isHydrated ? latest : rendered;
  if (data === undefined) return loading;
  return data ? <ReviewScreen data={data} refresh={refresh} /> : <StoredReview />;
}
