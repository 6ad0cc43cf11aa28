// Fetches the cards of a review in the browser.
import type { ReviewData } from '#lib/cards/review/session-props.ts';
import { addsCards } from '#lib/sync/operation.ts';
import { takeEarlyRequest, timeoutMs } from './early-request.ts';
import { outbox } from './outbox/outbox.ts';

const maxFlushWaitMs = 3_000;

/** Null if the server does not answer. */
export async function fetchReview(query: string): Promise<ReviewData | null> {
  const early = takeEarlyRequest();
  // The server chooses the cards without this work until it has heard of it.
  const isBehind = outbox.waiting().some((one) => one.kind === 'undo' || addsCards(one));
  if (isBehind) await Promise.race([outbox.flush(), new Promise((resolve) => setTimeout(resolve, maxFlushWaitMs))]);
  else if (early && query === '') return early;
  return fetch(`/api/study?${query}`, { signal: AbortSignal.timeout(timeoutMs) })
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);
}
